package org.gavel.node.event;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.LeftoverFiles;

/**
 * The folders of nodes 2 to 4, which computers had before version 0.5.0.
 *
 * @param first the data folder of the first node, which contains them
 */
record ExtraNodeFolders(Path first) {
    private static final int NUMBER_MAX = 4;
    private static final Pattern SET_ASIDE = Pattern.compile(".*\\.log\\.(replaced|damaged)-.*|log\\.former-.*\\.log");

    /** Returns the numbers of the nodes that have not been retired yet. */
    List<Integer> numbers() {
        return IntStream.rangeClosed(2, NUMBER_MAX)
                .filter(number -> Files.isDirectory(folder(number, "")))
                .boxed()
                .toList();
    }

    /** Renames a stopped node's folder, so that no node can ever start on a part of it. */
    void retire(int number) throws IOException {
        if (number > 1 && Files.exists(folder(number, ""))) {
            FileNames.rename(folder(number, ""), folder(number, ".retired"), Fsync.SYSTEM);
        }
    }

    /**
     * Retires the stopped nodes of a removed computer, and keeps all their logs, which may have bids that the event
     * lacks.
     */
    void retireWithLogs() throws IOException {
        for (int number : numbers()) {
            Path logs = folder(number, "").resolve(NodeDataDirectory.LOGS);
            if (Files.isDirectory(logs)) {
                LeftoverFiles.keepAll(
                        logs, Files.createDirectories(first.resolve(NodeDataDirectory.LOGS)), Fsync.SYSTEM);
            }
            retire(number);
        }
    }

    /** Deletes the retired folders. It can be repeated after a failure or a power cut at any point. */
    void deleteRetired() throws IOException {
        for (int number = 2; number <= NUMBER_MAX; number++) {
            Path retired = folder(number, ".retired");
            if (Files.exists(retired)) {
                // This makes the new name durable. Windows cannot force a folder, so a file beside it stands in.
                FileNames.force(first.resolve("node.json"), Fsync.SYSTEM);
                for (Path log : setAsideLogs(retired)) {
                    LeftoverFiles.keep(log, first.resolve(NodeDataDirectory.LOGS), Fsync.SYSTEM);
                }
                EventFolder.deleteTree(retired);
            }
        }
    }

    private Path folder(int number, String suffix) {
        return first.resolve("node-" + number + suffix);
    }

    /** A node that an earlier version retired may still have a whole folder of logs that it set aside. */
    private static List<Path> setAsideLogs(Path node) throws IOException {
        try (Stream<Path> files = Files.walk(node)) {
            return files.filter(file -> SET_ASIDE
                            .matcher(file.getParent().getFileName() + "/" + file.getFileName())
                            .matches())
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
