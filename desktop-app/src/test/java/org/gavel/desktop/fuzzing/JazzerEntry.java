package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Jazzer calls this class, with the reader and a working folder as its arguments. */
public final class JazzerEntry {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private static FuzzTarget target;
    private static Path folder;

    private JazzerEntry() {}

    /** Writes the seeds into the corpus. Reading them loads the classes, which must not count against an input. */
    public static void fuzzerInitialize(String[] arguments) throws IOException {
        target = FuzzedReader.valueOf(arguments[0].toUpperCase(Locale.ROOT)).newTarget();
        folder = Path.of(arguments[1]);
        List<byte[]> seeds = target.seeds(folder);
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(folder.resolve("corpus").resolve("seed-" + i), seeds.get(i));
            target.read(seeds.get(i), folder);
        }
    }

    /** Limits the processor time, because other programs may hold this one up. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        long beganNs = THREADS.getCurrentThreadCpuTime();
        target.read(input, folder);
        if (THREADS.getCurrentThreadCpuTime() - beganNs > LIMIT_NS) {
            throw new AssertionError("this input took more than two seconds");
        }
    }
}
