package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.GavelClient;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;

/** Measures what a full history costs (measurements.md), against running nodes. The build does not run this class. */
public final class HistoryMeasurement {

    private static final int LOTS = SaleWord.LOTS_MAX;
    private static final int IN_FLIGHT = 100;
    private static final int READS = 2_000;

    private final AuctionHouse house;
    private final String saleId;
    private int bids;

    private HistoryMeasurement(AuctionHouse house) {
        this.house = house;
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, TimeUnit.HOURS.toMillis(1), 0, 0, 0, "", Steps.USUAL);
        saleId = house.startSale(SaleRequest.of("large", "Large", terms)).join().auctionId();
        say(SaleWord.lots(IntStream.rangeClosed(1, LOTS)
                        .mapToObj(lot -> new SaleLot(
                                Integer.toString(lot),
                                LotTexts.of("Lot " + lot, "words ".repeat(160)),
                                Pricing.of(Integer.toString(lot), new Bidding(100, 100, 0, 0), 0, 0),
                                0))
                        .toList()))
                .join();
        say(SaleWord.begin()).join();
    }

    /** The arguments are the name of a cluster on loopback and its discovery port. */
    public static void main(String[] args) throws IOException {
        try (GavelClient client = GavelClient.open(
                BindAddress.resolve("loopback"),
                Integer.parseInt(args[1]),
                List.of(),
                ClientSettings.defaults(args[0], new Uid(1), "clerk"))) {
            HistoryMeasurement run = new HistoryMeasurement(client);
            IntStream.range(0, IN_FLIGHT).forEach(bid -> run.say(SaleWord.bid("1", 100L * (bid + 1), 1))
                    .join());
            for (int lines : new int[] {10_000, 100_000}) {
                run.fillTo(lines);
                System.out.println(lines + " lines: a first page takes " + run.medianPageUs() + " µs");
            }
            System.out.println("Read the nodes' memory, and press Enter to end the sale.");
            System.in.read();
            run.say(SaleWord.closeLots("")).join();
        }
    }

    private CompletableFuture<Void> say(SaleWord command) {
        return house.say(saleId, command)
                .thenAccept(result -> assertThat(result.accepted()).isTrue());
    }

    /** The first lot keeps its full page of lines, and the others share the rest. */
    private void fillTo(int lines) {
        while (bids + IN_FLIGHT < lines) {
            IntStream.range(bids, bids + IN_FLIGHT)
                    .mapToObj(bid -> say(SaleWord.bid(
                            Integer.toString(2 + bid % (LOTS - 1)), 100L * (1 + bid / (LOTS - 1)), 1 + bid % 400)))
                    .toList()
                    .forEach(CompletableFuture::join);
            bids += IN_FLIGHT;
        }
    }

    private long medianPageUs() {
        return LongStream.generate(() -> {
                    long startNs = System.nanoTime();
                    house.histories().page(HistoryQuery.of(saleId, "1")).join();
                    return TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNs);
                })
                .limit(2 * READS)
                .skip(READS)
                .sorted()
                .skip(READS / 2)
                .findFirst()
                .orElseThrow();
    }
}
