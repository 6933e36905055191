package org.gavel.node.credentials;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.MalformedException;

/** The bidders kept on this machine: a name and a lasting uid each, in {@code identities.json} of the person's configuration directory. */
public final class IdentityFile {
    /** Names kept; further ones are refused. */
    static final int IDENTITIES_MAX = 1_024;

    private final Path file;

    public IdentityFile(Path file) {
        this.file = file;
    }

    public static IdentityFile ofPerson(Map<String, String> environment, Computer.Platform platform, String home) {
        return new IdentityFile(directory(environment, platform, home).resolve("identities.json"));
    }

    /** Where this operating system keeps a person's settings. */
    public static Path directory(Map<String, String> environment, Computer.Platform platform, String home) {
        return directory(environment, platform, home, "APPDATA", "XDG_CONFIG_HOME", ".config");
    }

    /**
     * Where it keeps something else of a person's.
     *
     * @param windows the variable that names the place there
     * @param xdg     the one that names it on other systems but macOS
     * @param usual   below the home, where that one is not set
     */
    public static Path directory(Map<String, String> environment, Computer.Platform platform, String home, String windows, String xdg, String usual) {
        if (platform == Computer.Platform.WINDOWS) {
            return SystemText.path(environment.getOrDefault(windows, home)).resolve("gavel");
        }
        if (platform == Computer.Platform.MACOS) {
            return SystemText.path(home).resolve("Library").resolve("Application Support").resolve("gavel");
        }
        String named = environment.getOrDefault(xdg, "");
        return (named.startsWith("/") || new File(named).isAbsolute() ? SystemText.path(named) : SystemText.path(home).resolve(usual)).resolve("gavel");
    }

    /** Who is meant without {@code --as}: the name under which the person is known to this machine, if it will do. */
    public static String defaultName() {
        String user = SystemText.user();
        try {
            return Names.parse(user.length() <= Names.CHARS_MAX ? user : user.substring(0, Names.CHARS_MAX));
        } catch (IllegalArgumentException e) {
            return "bidder";
        }
    }

    /**
     * The uid of whoever has this name, however it is spelt; drawn and kept when the name is new. Where two spellings were kept as two bidders, the very one that
     * was typed is meant. Two processes that ask at once get the same.
     */
    public Uid uidOf(String typed) {
        return rename(typed, typed);
    }

    /**
     * The uid of a person who wants another name: the same one as before, under both names from then on. A name that another bidder of this machine has leads to that
     * bidder.
     */
    public Uid rename(String from, String to) {
        return known(to).orElseGet(() -> alone(names -> {
            String known = spelling(names, to);
            if (known != null) {
                return uid(known, names.get(known));
            }
            String before = spelling(names, from);
            return keep(names, to, before == null ? new Uid(new SecureRandom().nextLong() | 1) : uid(before, names.get(before)));
        }));
    }

    /** Looks a name up without writing anything. The file is replaced atomically, so reading needs no lock. */
    public Optional<Uid> known(String typed) {
        try {
            TreeMap<String, String> names = file.isAbsolute() ? read() : new TreeMap<>();
            return Optional.ofNullable(spelling(names, typed)).map(name -> uid(name, names.get(name)));
        } catch (IOException e) {
            throw inaccessible(e);
        }
    }

    /** Work on the kept names that no other process changes meanwhile. */
    private interface Work {
        Uid on(TreeMap<String, String> names) throws IOException;
    }

    private Uid alone(Work work) {
        try {
            if (!file.isAbsolute()) {
                throw new IOException("this user has no home folder");
            }
            Files.createDirectories(file.getParent());
            try (FileChannel lockFile = FileChannel.open(file.resolveSibling("identities.lock"), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
                    FileLock lock = lockFile.lock()) {
                if (!lock.isValid()) {
                    throw new IOException("the lock was lost");
                }
                return work.on(read());
            }
        } catch (IOException e) {
            throw inaccessible(e);
        }
    }

    private IdentityException inaccessible(IOException e) {
        return new IdentityException("the identities in " + SystemText.name(file) + " cannot be read or written ("
                + FileTrouble.reason(e) + "); fix the folder's permissions, or point XDG_CONFIG_HOME elsewhere", e);
    }

    /** Under which of the kept names this one is known; null: under none. */
    private static String spelling(TreeMap<String, String> names, String typed) {
        if (names.containsKey(typed)) {
            return typed;
        }
        String name = Names.parse(typed);
        return names.containsKey(name) ? name : Names.find(name, names.keySet(), Stream::of).stream().findFirst().orElse(null);
    }

    private Uid keep(TreeMap<String, String> names, String typed, Uid uid) throws IOException {
        if (names.size() >= IDENTITIES_MAX) {
            throw new IdentityException(SystemText.name(file) + " already holds " + IDENTITIES_MAX + " names; remove some");
        }
        names.put(Names.parse(typed), uid.toString());
        AtomicFile.write(file, new GsonBuilder().setPrettyPrinting().create().toJson(names) + "\n");
        return uid;
    }

    private TreeMap<String, String> read() throws IOException {
        TreeMap<String, String> names = new TreeMap<>();
        if (!Files.exists(file)) {
            return names;
        }
        try {
            JsonElement root = SavedJson.parse(SavedText.read(file));
            if (!root.isJsonObject()) {
                throw new MalformedException("it is not a JSON object of names and IDs");
            }
            for (Map.Entry<String, JsonElement> one : root.getAsJsonObject().entrySet()) {
                names.put(one.getKey(), one.getValue().isJsonPrimitive() ? one.getValue().getAsString() : "");
            }
            return names;
        } catch (MalformedException e) {
            throw new IdentityException(damaged(e.getMessage()), e);
        } catch (CharacterCodingException e) {
            throw new IdentityException(damaged(FileTrouble.reason(e)), e);
        }
    }

    private String damaged(String cause) {
        return SystemText.name(file) + " is damaged (" + cause + "); repair it or move it away";
    }

    private Uid uid(String name, String hex) {
        try {
            Uid uid = Uid.parseHex(hex);
            if (!uid.isNobody()) {
                return uid;
            }
        } catch (NumberFormatException e) {
            throw new IdentityException(damaged("the ID of '" + name + "' is not 16 hex digits"), e);
        }
        throw new IdentityException(damaged("the ID of '" + name + "' is zero"));
    }
}
