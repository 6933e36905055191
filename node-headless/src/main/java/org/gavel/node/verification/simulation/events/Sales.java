package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;

/** Starts the event's sales, and bids in them. */
final class Sales {
    /** A leader may fail while the successor of another is being elected. */
    static final long BID_MS = 20_000;

    private static final long START_MS = 40_000;
    private static final long RETRY_MS = 500;
    private static final long STEP_CENTS = 1_00;
    private static final String LOT = "1";

    /** No lot closes during a run. */
    private static final SaleTerms TERMS =
            new SaleTerms(SaleWay.SILENT, TimeUnit.DAYS.toMillis(2), 0, 0, 0, "€", Steps.USUAL);

    private final Venue venue;
    /** The log index at which each open sale has begun. */
    private final Map<String, Long> open = new LinkedHashMap<>();

    private long offerCents;
    private int started;
    private int bidders;

    Sales(Venue venue) {
        this.venue = venue;
    }

    /** Returns how many sales may have been started. */
    int started() {
        return started;
    }

    /** Starts a sale of one lot, and returns true if it has opened. */
    boolean start(SimulatedComputer desk) {
        AuctionHouse house = desk.open("clerk " + ++started);
        SaleLot lot = new SaleLot(LOT, LotTexts.of("Lamp", ""), STEP_CENTS, STEP_CENTS, 0, 0, 0, 0, 0);
        CompletableFuture<Map.Entry<String, Long>> opened = house.startSale(
                        SaleRequest.of("sale" + started, "Sale", TERMS))
                .thenCompose(sale -> house.say(sale.auctionId(), SaleWord.lots(List.of(lot)))
                        .thenCompose(listed -> house.say(sale.auctionId(), SaleWord.begin()))
                        .thenApply(begun -> Map.entry(sale.auctionId(), begun.seq())));
        venue.await(opened::isDone, START_MS);
        boolean isOpen = opened.isDone() && !opened.isCompletedExceptionally();
        if (isOpen) {
            open.put(opened.join().getKey(), opened.join().getValue());
            venue.count("sales opened");
        }
        desk.close(house);
        return isOpen;
    }

    long openedAtIndex(String sale) {
        return open.get(sale);
    }

    /** Stops bidding in the sales whose opening a removal may have lost. */
    void keepOnly(Predicate<String> isKept) {
        open.keySet().removeIf(isKept.negate());
    }

    /** Bids in every sale from a computer, and returns the sales that did not accept the bid in time. */
    List<String> bidFrom(SimulatedComputer computer) {
        return bidFrom(computer, sale -> true);
    }

    /** Does the same for some of the sales. */
    List<String> bidFrom(SimulatedComputer computer, Predicate<String> isTried) {
        List<String> tried = open.keySet().stream().filter(isTried).toList();
        List<String> waiting = new ArrayList<>(tried);
        AuctionHouse house = computer.open("bidder " + ++bidders);
        long endMs = venue.world().nowMs() + BID_MS;
        tried.forEach(sale -> bid(computer, house, sale, waiting, endMs));
        venue.await(() -> waiting.isEmpty() || !computer.isOn(), BID_MS);
        computer.close(house);
        return computer.isOn() ? List.copyOf(waiting) : List.of();
    }

    /** A bid that fails is followed by a higher one, because the first may still take effect. */
    private void bid(SimulatedComputer computer, AuctionHouse house, String sale, List<String> waiting, long endMs) {
        long cents = offerCents += STEP_CENTS;
        Runnable again = () -> computer.timer(RETRY_MS).thenRun(() -> {
            if (venue.world().nowMs() < endMs) {
                bid(computer, house, sale, waiting, endMs);
            }
        });
        computer.whenDone(
                house.say(sale, SaleWord.bid(LOT, cents, 0)),
                result -> {
                    if (result.accepted()) {
                        waiting.remove(sale);
                        venue.count("bids accepted");
                    } else {
                        again.run();
                    }
                },
                failure -> again.run());
    }
}
