package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the disk without Gavel, as the lower bound of a bid's latency. In {@code bench --data}, a bid waits for two
 * followers that share one disk. The files are in Java's folder for temporary files.
 */
class FsyncMeasurement {
    private static final int WRITES = 4_000;
    private static final int BID_BYTES = 300;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void measure(int writers, @TempDir Path folder) throws Exception {
        Histogram latenciesNs = new Histogram(3);
        Callable<Histogram> writer = () -> write(Files.createTempFile(folder, "log", null));
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        try {
            for (Future<Histogram> result : threads.invokeAll(Collections.nCopies(writers, writer))) {
                latenciesNs.add(result.get());
            }
        } finally {
            threads.shutdown();
        }
        assertThat(latenciesNs.getTotalCount()).isEqualTo((long) writers * WRITES);
        System.out.printf(
                "%d writing: %.0f fsyncs per second each, median %.2f ms, 99th percentile %.2f ms%n",
                writers,
                1e9 / latenciesNs.getMean(),
                latenciesNs.getValueAtPercentile(50) / 1e6,
                latenciesNs.getValueAtPercentile(99) / 1e6);
    }

    /** Writes over preallocated space, as the store does. */
    private static Histogram write(Path file) throws IOException {
        Files.write(file, new byte[WRITES * BID_BYTES]);
        Histogram latenciesNs = new Histogram(3);
        ByteBuffer bid = ByteBuffer.allocateDirect(BID_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
            for (int i = 0; i < WRITES; i++) {
                long startNs = System.nanoTime();
                channel.write(bid.clear().putInt(0, i), (long) i * BID_BYTES);
                channel.force(false);
                latenciesNs.recordValue(System.nanoTime() - startNs);
            }
        }
        return latenciesNs;
    }
}
