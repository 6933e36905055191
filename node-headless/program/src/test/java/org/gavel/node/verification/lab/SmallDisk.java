package org.gavel.node.verification.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file system for one node's data that is small enough to fill. Only the lab and the processes it starts later see
 * it.
 */
final class SmallDisk {
    private static final String SIZE = "16m";
    private static final String FILLER = "filler";

    private final Path directory;

    /** @param directory the mount point, which is created if necessary */
    SmallDisk(Path directory) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        run("mount", "-t", "tmpfs", "-o", "size=" + SIZE, "gavel-lab", directory.toString());
    }

    /** Uses up all free space. */
    void fill() throws IOException, InterruptedException {
        run(
                "fallocate",
                "--length",
                String.valueOf(Files.getFileStore(directory).getUsableSpace()),
                directory.resolve(FILLER).toString());
    }

    /** Frees the logs' preallocated space, so that every write needs a new block. No process may write meanwhile. */
    void freePreallocatedSpace() throws IOException, InterruptedException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path log :
                    files.filter(file -> file.toString().endsWith(".log")).toList()) {
                run("fallocate", "--dig-holes", log.toString());
            }
        }
    }

    void free() throws IOException {
        Files.delete(directory.resolve(FILLER));
    }

    void unmount() throws InterruptedException {
        run("umount", directory.toString());
    }

    private static void run(String... command) throws InterruptedException {
        LabNetwork.runInSystem(List.of(command), "");
    }
}
