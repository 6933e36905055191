package org.gavel.node.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Holds processes to a share of one core each, with Linux control groups of version 1 or 2. It needs root. */
final class CpuLimit implements AutoCloseable {
    private static final Path VERSION_2 = Path.of("/sys/fs/cgroup");
    private static final Path VERSION_1 = VERSION_2.resolve("cpu");
    private static final long PERIOD_MICROS = 100_000;

    private final boolean isVersion1 = Files.exists(VERSION_1.resolve("cpu.cfs_quota_us"));
    private final Path root = isVersion1 ? VERSION_1 : VERSION_2;
    private final Set<Path> groups = new HashSet<>();

    void hold(ProcessHandle process, double percent) throws IOException {
        hold(Long.toString(process.pid()), process, percent);
    }

    /** Makes a process, and those that it starts later, divide the share with all others of this name. */
    void hold(String name, ProcessHandle process, double percent) throws IOException {
        Path group = Files.createDirectories(root.resolve("gavel-" + name));
        groups.add(group);
        long quotaMicros = Math.round(PERIOD_MICROS * percent / 100);
        if (isVersion1) {
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quotaMicros));
        } else {
            Files.writeString(group.resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
        }
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
    }

    /** Releases the processes, and removes their groups. */
    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                Files.writeString(root.resolve("cgroup.procs"), pid);
            }
            Files.delete(group);
        }
    }
}
