package org.gavel.node.verification.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.verification.linearizability.HistoryFile;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.Op;
import org.gavel.node.verification.linearizability.Terms;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.identity.Uid;

/** The history of one round. Both clients append to it, and {@code check-history} judges it. */
final class LabHistory implements AutoCloseable {
    private static final long CHECK_S = 120;

    private final HistoryRecorder recorder;
    private final Uid client;

    LabHistory(Path file, Uid client) {
        try {
            recorder = HistoryFile.append(file, client.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.client = client;
    }

    static Path file(String prefix, String auctionId) {
        return Path.of(prefix + "-" + auctionId + ".jsonl");
    }

    LabBidder.House record(LabBidder.House house) {
        return (auctionId, cents) -> recorder.bid(auctionId, client, cents, () -> house.bid(auctionId, cents));
    }

    void join(AuctionClient house, String auctionId, AuctionListener listener) {
        AuctionListener recorded = recorder.listener(auctionId, client, listener);
        recorder.record(Op.JOIN, auctionId, client, 0, () -> false, () -> house.join(auctionId, recorded));
    }

    @Override
    public void close() {
        HistoryFile.close(recorder);
    }

    /** Adds the terms if the clients could not record them, because both joined before the auction had opened. */
    static void ensureTerms(Path file, String auctionId, ItemInfo item) throws IOException {
        if (Files.exists(file) && !Files.readString(file).contains("\"type\":\"terms\"")) {
            try (HistoryRecorder seller = HistoryFile.append(file, "seller")) {
                seller.terms(auctionId, Terms.of(item.startPriceCents(), item.incrementCents()));
            }
        }
    }

    /** Runs {@code check-history}, and passes its output on. A history without an answered operation does not pass. */
    static void check(JvmLauncher program, Path file, Consumer<String> note, Consumer<String> complaint)
            throws IOException, InterruptedException {
        Path output = Path.of(file + ".verdict");
        Process process = new ProcessBuilder(program.command(List.of(), List.of("check-history", file.toString())))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(CHECK_S, TimeUnit.SECONDS)) {
                complaint.accept("check-history did not finish within " + CHECK_S + " s");
                return;
            }
        } finally {
            process.destroyForcibly();
        }
        String verdict = Files.readString(output).strip();
        boolean passed = process.exitValue() == 0 && verdict.contains("one order explains every answer");
        (passed ? note : complaint).accept("check-history: " + verdict);
    }
}
