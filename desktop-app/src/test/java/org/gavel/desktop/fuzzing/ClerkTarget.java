package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.protocol.client.SaleInfo;

/** Reads a clerk's line in a live and in a silent sale. */
final class ClerkTarget implements FuzzTarget {
    private final List<SaleInfo> sales = Stream.of("live", "silent")
            .map(way -> SampleSale.waiting(way, 3, SampleSale.ME)
                    .offer(2, 500)
                    .open(1)
                    .bid(1, SampleSale.NOA, 1_000)
                    .info())
            .toList();

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        return Stream.of(
                        "47",
                        "47 1,250.50",
                        "bid 1 47 130",
                        "#1 undo",
                        "max 1 47 200",
                        "#2 47, 48 buy",
                        "17 Anna",
                        "closes tomorrow 21:30",
                        "extend 1 5m",
                        "withdraw 3 because it broke",
                        "close 1-3",
                        "admit noa",
                        "sold")
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        boolean accepted = false;
        for (SaleInfo sale : sales) {
            try {
                ClerkInput.read(new String(input, StandardCharsets.UTF_8), sale);
                accepted = true;
            } catch (IllegalArgumentException e) {
                if (e instanceof NumberFormatException || e.getMessage() == null) {
                    throw e; // Java's own message is no clear refusal.
                }
            }
        }
        return accepted;
    }
}
