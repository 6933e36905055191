package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;

/** Starts the event's sales, and bids in them. */
final class Sales {
    /** A leader may fail while the successor of another is being elected. */
    static final long BID_MS = 20_000;

    private static final long START_MS = 40_000;
    private static final long RETRY_MS = 500;
    private static final long STEP_CENTS = 1_00;
    private static final String LOT = "1";
    private static final String PAYMENT = "a payment";
    private static final int PADDLES = 500;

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

    /** Gives some lots photos, which only this computer has at first. */
    void addPhotos(SimulatedComputer desk, int count) {
        Map<String, String> ids = new TreeMap<>();
        IntStream.rangeClosed(1, count)
                .forEach(lot -> ids.put(Integer.toString(lot), String.format(Locale.ROOT, "%032x", lot)));
        AuctionHouse house = desk.open("");
        CompletableFuture<Void> set = house.setPictures(open.keySet().iterator().next(), ids);
        venue.await(set::isDone, START_MS);
        set.getNow(null);
        desk.page().photos().addAll(ids.values());
        desk.close(house);
    }

    /** Bids in every sale from a computer, and returns the sales that did not accept the bid in time. */
    List<String> bidFrom(SimulatedComputer computer) {
        List<String> waiting = new ArrayList<>();
        AuctionHouse house = beginBids(computer, waiting, BID_MS);
        venue.await(() -> waiting.isEmpty() || !computer.isOpen(house), BID_MS);
        List<String> silent = computer.isOpen(house) ? List.copyOf(waiting) : List.of();
        computer.close(house);
        return silent;
    }

    /** Returns at once, with a list from which each sale and the payment disappear when they have succeeded. */
    List<String> beginBidsAndPayment(SimulatedComputer computer, long limitMs) {
        List<String> waiting = new ArrayList<>(List.of(PAYMENT));
        AuctionHouse house = beginBids(computer, waiting, limitMs);
        int paddle = 1 + bidders % PADDLES;
        String guest = Integer.toString(paddle);
        String name = "Guest " + bidders;
        CompletableFuture<Ledger> paid = house.ledger()
                .thenCompose(read -> house.record(read.changes().name(paddle, name), ""))
                .thenCompose(
                        read -> house.record(read.changes().charge(read.guest(guest), "Raffle", STEP_CENTS, "€"), ""))
                .thenCompose(read -> house.record(read.changes().pay(read.guest(guest), PaymentMethod.CASH), ""));
        paid.whenComplete((ledger, failure) -> {
            waiting.remove(PAYMENT);
            if (failure != null) {
                waiting.add(PAYMENT + " (" + failure.getMessage() + ")");
            }
        });
        computer.timer(limitMs).thenRun(() -> computer.close(house));
        return waiting;
    }

    private AuctionHouse beginBids(SimulatedComputer computer, List<String> waiting, long limitMs) {
        AuctionHouse house = computer.open("bidder " + ++bidders);
        waiting.addAll(open.keySet());
        open.keySet()
                .forEach(sale ->
                        bid(computer, house, sale, waiting, venue.world().nowMs() + limitMs));
        return house;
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
