package org.gavel.node.runtime.storage;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The content of {@code node.json}.
 *
 * @param lastUsed is null in the files of the earliest versions
 * @param fingerprint is null in format 1, and in format 2 on a file system without stable inodes
 * @param secured whether the node last ran with a passphrase, which is unknown and false before format 4
 */
record NodeFile(
        long format,
        String uid,
        long incarnation,
        long home,
        FolderLocation lastUsed,
        Fingerprint fingerprint,
        boolean secured) {
    static final String NAME = "node.json";
    /**
     * Format 2 adds the fingerprint and the checkpoint beside the file, and format 3 a fingerprint for every file
     * system. Format 4 adds {@code secured}. A file without a number has format 1.
     */
    static final int FORMAT = 4;

    private static final int MARK_CHARS_MAX = 200;
    private static final int PATH_CHARS_MAX = 10_000;
    private static final Gson GSON = new Gson();

    /**
     * Reads the file of a data folder, and returns nothing if it is missing, empty or garbled.
     *
     * @throws NodeDataDirectory.RefusedException if a later version wrote it
     */
    static Optional<NodeFile> read(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonFields in = JsonFields.ofFile(SavedJson.parse(SavedText.read(file)), "its text");
            long format = in.numberOr("format", 1L);
            if (format > FORMAT) {
                throw new NodeDataDirectory.RefusedException(
                        NodeDataDirectory.RefusedException.Reason.NEWER_FORMAT,
                        SystemText.name(file) + " was written by a later version of Gavel (its format is " + format
                                + ", and this version reads up to " + FORMAT + "); use that version");
            }
            NodeFile stored = new NodeFile(
                    format,
                    in.uid("uid").toString(),
                    in.number("incarnation"),
                    in.numberOr("home", 0L),
                    lastUsed(in),
                    in.has("fingerprint") ? Fingerprint.read(in.object("fingerprint", "fingerprint")) : null,
                    in.flagOr("secured", false));
            return stored.incarnation > 0 && !in.uid("uid").isNobody() ? Optional.of(stored) : Optional.empty();
        } catch (MalformedException | CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static FolderLocation lastUsed(JsonFields in) throws MalformedException {
        if (!in.has("lastUsed")) {
            return null;
        }
        JsonFields used = in.object("lastUsed", "lastUsed");
        return new FolderLocation(
                used.textOr("machine", MARK_CHARS_MAX, ""),
                used.text("path", PATH_CHARS_MAX),
                used.numberOr("madeUs", 0L));
    }

    void write(Path folder) throws IOException {
        AtomicFile.write(folder.resolve(NAME), GSON.toJson(this) + "\n");
    }

    /** Returns whether both machines are known, and differ. */
    boolean isOfAnotherMachineThan(String machine) {
        return lastUsed != null && lastUsed.isOnAnotherMachineThan(machine);
    }
}
