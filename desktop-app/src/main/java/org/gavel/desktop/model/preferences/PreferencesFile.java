package org.gavel.desktop.model.preferences;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Preferences as JSON in the person's configuration folder. A file that cannot be read is told once, put aside under another name, and the defaults
 * take its place: a window must open.
 */
public final class PreferencesFile implements PreferencesStore {
    public static final String NAME = "window.json";
    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

    private final Path file;
    private final Preferences defaults;
    private final Consumer<String> complain;

    /** @param complain told what could not be read or written, as a sentence */
    public PreferencesFile(Path file, Preferences defaults, Consumer<String> complain) {
        this.file = file;
        this.defaults = defaults;
        this.complain = complain;
    }

    @Override
    public Preferences load() {
        try {
            return sane(GSON.fromJson(chosen(SavedJson.parse(SavedText.read(file))), Preferences.class));
        } catch (NoSuchFileException e) {
            return defaults;
        } catch (IOException e) {
            // Where the folder itself is out of reach there is no file to put aside; saving reports the folder.
            return Files.exists(file) ? unreadable(FileTrouble.reason(e)) : defaults;
        } catch (MalformedException | JsonParseException e) {
            return unreadable(e.getMessage());
        }
    }

    /** The defaults, and over them what the file says, each of the default's kind. */
    private JsonObject chosen(JsonElement read) throws MalformedException {
        JsonFields fields = JsonFields.ofFile(read, "its content");
        JsonObject all = GSON.toJsonTree(defaults).getAsJsonObject();
        for (String name : fields.names()) {
            JsonPrimitive known = all.get(name) instanceof JsonPrimitive one ? one : null;
            if (!fields.has(name)) {
                continue;
            }
            if (known == null) {
                all.add(name, fields.raw(name));
            } else if (known.isBoolean()) {
                all.addProperty(name, fields.flagOr(name, false));
            } else if (known.isNumber()) {
                all.addProperty(name, fields.number(name));
            } else {
                all.addProperty(name, fields.text(name, Integer.MAX_VALUE));
            }
        }
        return all;
    }

    private Preferences unreadable(String why) {
        complain.accept("The preferences in " + file + " cannot be read (" + why + "). The defaults are used instead.");
        putAside();
        return defaults;
    }

    /** What a hand may have written wrong gets its default. */
    private Preferences sane(Preferences read) {
        String bind = read.bind() == null || read.bind().isBlank() ? defaults.bind() : read.bind().strip();
        String name = read.name() == null || read.name().isBlank() ? defaults.name() : read.name();
        int port = read.port() < 1 || read.port() > PreferencesModel.PORT_MAX ? defaults.port() : read.port();
        return read.withNetwork(bind, port).withName(name).withFontPx(read.fontPx());
    }

    private void putAside() {
        try {
            FileNames.rename(file, file.resolveSibling(NAME + ".unreadable"), Fsync.SYSTEM);
        } catch (IOException e) {
            complain.accept(file + " could not be moved aside (" + FileTrouble.reason(e) + ")");
        }
    }

    @Override
    public void save(Preferences preferences) {
        try {
            if (!file.isAbsolute()) {
                throw new IOException("this user has no home folder");
            }
            Files.createDirectories(file.getParent());
            AtomicFile.write(file, GSON.toJson(preferences) + "\n");
        } catch (IOException e) {
            complain.accept("The preferences were not saved: " + file + " cannot be written (" + FileTrouble.reason(e) + ")");
        }
    }

    @Override
    public Optional<Path> folder() {
        return Optional.ofNullable(file.getParent()).filter(Path::isAbsolute);
    }
}
