package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.files.AtomicFile;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.wire.Trust;

/**
 * Holds a doubt until {@code node.log} does. A node destroys the evidence when it opens a doubtful folder, so without
 * this file a crash at that moment would leave a folder that looks trusted.
 */
record DoubtMarker(Path file) {
    static DoubtMarker in(Path folder) {
        return new DoubtMarker(folder.resolve("doubt"));
    }

    /** Returns {@link Trust#TRUSTED} only if there is no marker. */
    Trust read() throws IOException {
        if (!Files.isRegularFile(file)) {
            return Trust.TRUSTED;
        }
        String word = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        return word.equals(Trust.CONFIRMED.word()) ? Trust.CONFIRMED : Trust.DOUBTFUL;
    }

    void write(Trust trust) throws IOException {
        AtomicFile.write(file, trust.word() + "\n");
    }

    /** Deletes the marker durably, because one that came back would raise the doubt again. */
    void delete(Fsync disk) throws IOException {
        if (Files.isRegularFile(file) && FileNames.delete(file)) {
            FileNames.force(file.resolveSibling(NodeFile.NAME), disk);
        }
    }
}
