package org.gavel.node.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.host.disk.FileNames;

/** Names the hidden files in which documents are written, and removes those whose writer has died. */
final class UnfinishedFiles {
    private static final Pattern NAME = Pattern.compile("\\.gavel-[0-9a-f-]{36}\\.new");

    private UnfinishedFiles() {}

    static Path beside(Path file) {
        return file.resolveSibling(".gavel-" + UUID.randomUUID() + ".new");
    }

    /** Marks a file as in use until the channel is closed. Returns false if it is in use, or the disk has no locks. */
    static boolean claim(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException | OverlappingFileLockException e) {
            return false;
        }
    }

    static void removeAbandoned(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .forEach(UnfinishedFiles::removeIfAbandoned);
        } catch (IOException | UncheckedIOException e) {
            // A folder that cannot be listed may still take the new file.
        }
    }

    private static void removeIfAbandoned(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (claim(channel)) {
                FileNames.delete(file);
            }
        } catch (IOException e) {
            // It belongs to another user, or has just been finished.
        }
    }
}
