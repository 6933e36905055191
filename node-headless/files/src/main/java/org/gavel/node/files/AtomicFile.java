package org.gavel.node.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;

/**
 * Replaces a file atomically, so that a crash leaves either the old or the new text. A symbolic link to the file is
 * preserved.
 */
public final class AtomicFile {
    /** Writes the content of a file that may be too large for the memory. */
    public interface Content {
        /** Writes the content, without closing the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    private AtomicFile() {}

    public static void write(Path named, String text) throws IOException {
        write(named, text, Fsync.SYSTEM);
    }

    static void write(Path named, String text, Fsync disk) throws IOException {
        Path file = target(named);
        Path temporary =
                Files.createTempFile(file.getParent(), file.getFileName().toString(), ".new");
        replace(file, temporary, out -> out.write(text.getBytes(StandardCharsets.UTF_8)), disk);
    }

    /** Writes a file that a user has asked for. Only its owner can read it, whatever an earlier file allowed. */
    public static void writeDocument(Path named, byte[] content) throws IOException {
        Path file = writableTarget(named);
        replace(file, PrivateFiles.create(UnfinishedFiles.beside(file)), out -> out.write(content), Fsync.SYSTEM);
    }

    /**
     * Does the same for content that takes long to produce. Any failure leaves the old file. The unfinished one is
     * removed when the program is interrupted, or after a crash by the next such write in its folder.
     */
    public static void writeDocument(Path named, Content content) throws IOException {
        Path file = writableTarget(named);
        replace(file, PrivateFiles.create(removableBeside(file)), content, Fsync.SYSTEM);
    }

    /**
     * Writes a file that anybody may see, such as a poster. It keeps its permissions, or gets those of any new file.
     */
    public static void writePublicDocument(Path named, Content content) throws IOException {
        Path file = writableTarget(named);
        Path temporary = Files.createFile(removableBeside(file));
        try {
            if (Files.exists(file)) {
                Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(file));
            }
        } catch (UnsupportedOperationException | IOException e) {
            // Windows and memory sticks have no such permissions.
        }
        replace(file, temporary, content, Fsync.SYSTEM);
    }

    private static Path removableBeside(Path file) {
        Path temporary = UnfinishedFiles.beside(file);
        UnfinishedFiles.removeAbandoned(temporary.getParent());
        temporary.toFile().deleteOnExit();
        return temporary;
    }

    private static Path writableTarget(Path named) throws IOException {
        Path file = target(named);
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        return file;
    }

    private static Path target(Path named) throws IOException {
        return Files.exists(named) ? named.toRealPath() : named.toAbsolutePath();
    }

    private static void replace(Path file, Path temporary, Content content, Fsync disk) throws IOException {
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                UnfinishedFiles.claim(channel);
                content.writeTo(Channels.newOutputStream(channel));
                disk.force(temporary, channel, true);
            }
            FileNames.rename(temporary, file, disk);
        } finally {
            FileNames.delete(temporary);
        }
        try {
            FileNames.force(file, disk);
        } catch (IOException e) {
            // Some network file systems cannot fsync a directory. The new text is in place, so the write has succeeded.
        }
    }
}
