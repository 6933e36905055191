package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Change;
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
    private static final String CLERKS_LOT = "2";
    private static final int BIDDERS_PER_CLERK = 4;
    private static final String PAYMENT = "a payment";
    private static final int PADDLES = 500;

    /** No lot closes during a run. */
    private static final SaleTerms TERMS =
            new SaleTerms(SaleWay.SILENT, TimeUnit.DAYS.toMillis(2), 0, 0, 0, "€", Steps.USUAL);

    private final Venue venue;
    private final Set<String> open = new LinkedHashSet<>();

    private long offerCents;
    private int started;
    private int bidders;
    private int entries;
    private boolean hasClerks;

    Sales(Venue venue) {
        this.venue = venue;
    }

    /** Returns how many sales may have been started. */
    int started() {
        return started;
    }

    /** Gives each further sale a second lot, on which clerks enter and correct bids. */
    void employClerks() {
        hasClerks = true;
    }

    /** Starts a sale of one lot, and returns true if it has opened. */
    boolean start(SimulatedComputer desk) {
        AuctionHouse house = desk.open("clerk " + ++started);
        List<SaleLot> lots = (hasClerks ? Stream.of(LOT, CLERKS_LOT) : Stream.of(LOT))
                .map(number -> new SaleLot(
                        number,
                        LotTexts.of("Lamp", ""),
                        Pricing.of(number, new Bidding(STEP_CENTS, STEP_CENTS, 0, 0), 0, 0),
                        0))
                .toList();
        CompletableFuture<String> opened = house.startSale(SaleRequest.of("sale" + started, "Sale", TERMS))
                .thenCompose(sale -> house.say(sale.auctionId(), SaleWord.lots(lots))
                        .thenCompose(listed -> house.say(sale.auctionId(), SaleWord.begin()))
                        .thenApply(begun -> sale.auctionId()));
        venue.await(opened::isDone, START_MS);
        boolean isOpen = opened.isDone() && !opened.isCompletedExceptionally();
        if (isOpen) {
            open.add(opened.join());
            venue.count("sales opened");
        }
        desk.close(house);
        return isOpen;
    }

    /** Stops bidding in the sales whose opening the event has lost. {@link LossCheck} answers for their bids. */
    void forgetLostSales() {
        if (venue.mayHaveLostEntries()) {
            open.removeIf(sale -> venue.world().livingNodes().stream().anyMatch(node -> lacks(node.inside(), sale)));
        }
    }

    private static boolean lacks(NodeInspection node, String sale) {
        return node.isManager()
                        && node.ringState()
                                .directory()
                                .auction(sale)
                                .filter(entry -> !entry.stage().isOver())
                                .isEmpty()
                || node.auction(sale)
                        .filter(AuctionGroup::isAuctioneer)
                        .map(replica -> replica.machine().state().snapshot().sale())
                        .filter(state -> !state.begun())
                        .isPresent();
    }

    /** Gives some lots photos, which only this computer has at first. */
    void addPhotos(SimulatedComputer desk, int count) {
        Map<String, String> ids = new TreeMap<>();
        IntStream.rangeClosed(1, count)
                .forEach(lot -> ids.put(Integer.toString(lot), String.format(Locale.ROOT, "%032x", lot)));
        AuctionHouse house = desk.open("");
        CompletableFuture<Void> set = house.setPictures(open.iterator().next(), ids);
        venue.await(set::isDone, START_MS);
        set.getNow(null);
        desk.page().photos().addAll(ids.values());
        desk.close(house);
    }

    /** Bids in every sale from a computer, and returns the sales that did not accept the bid in time. */
    List<String> bidFrom(SimulatedComputer computer) {
        List<String> waiting = new ArrayList<>();
        AuctionHouse house = beginBids(computer, waiting, BID_MS);
        venue.await(() -> Collections.disjoint(waiting, open) || !computer.isOpen(house), BID_MS);
        List<String> silent =
                computer.isOpen(house) ? waiting.stream().filter(open::contains).toList() : List.of();
        computer.close(house);
        return silent;
    }

    /** Returns at once, with a list from which each sale and the payment disappear when they have succeeded. */
    List<String> beginBidsAndPayment(SimulatedComputer computer, long limitMs) {
        List<String> waiting = new ArrayList<>(List.of(PAYMENT));
        AuctionHouse house = beginBids(computer, waiting, limitMs);
        int paddle = 1 + bidders % PADDLES;
        if (hasClerks && bidders % BIDDERS_PER_CLERK == 0) {
            open.stream().findFirst().ifPresent(sale -> correctBids(computer, house, sale));
        }
        String guest = Integer.toString(paddle);
        String name = "Guest " + bidders;
        CompletableFuture<Ledger> paid = house.ledger()
                .thenCompose(read -> record(house, read.changes().name(paddle, name)))
                .thenCompose(read -> record(house, read.changes().charge(read.guest(guest), "Raffle", STEP_CENTS, "€")))
                .thenCompose(read -> record(house, read.changes().pay(read.guest(guest), PaymentMethod.CASH)));
        paid.whenComplete((ledger, failure) -> {
            waiting.remove(PAYMENT);
            if (failure != null) {
                waiting.add(PAYMENT + " (" + failure.getMessage() + ")");
            }
        });
        computer.timer(limitMs).thenRun(() -> computer.close(house));
        return waiting;
    }

    private void correctBids(SimulatedComputer computer, AuctionHouse house, String sale) {
        String remark = "(clerk " + bidders + ")";
        offerCents += 2 * STEP_CENTS;
        house.say(sale, SaleWord.clerk());
        Stream.of(
                        SaleWord.maximum(CLERKS_LOT, offerCents, 1),
                        SaleWord.bid(CLERKS_LOT, offerCents - STEP_CENTS, 2),
                        bidders % (2 * BIDDERS_PER_CLERK) == 0
                                ? SaleWord.undo(CLERKS_LOT, remark)
                                : SaleWord.removeBids(2, remark),
                        SaleWord.withdraw(CLERKS_LOT, remark),
                        SaleWord.restore(CLERKS_LOT),
                        SaleWord.moveEnd(CLERKS_LOT, RETRY_MS))
                .forEach(command -> computer.whenDone(
                        house.say(sale, command),
                        result -> {
                            if (result.accepted()) {
                                venue.losses().onCommand(sale, command, result);
                                venue.count("clerks' commands accepted");
                            }
                        },
                        failure -> {}));
    }

    private CompletableFuture<Ledger> record(AuctionHouse house, Change change) {
        String reason = "(entry " + ++entries + ")";
        return house.record(change, reason).thenApply(ledger -> {
            venue.losses().onEntry(reason);
            return ledger;
        });
    }

    private AuctionHouse beginBids(SimulatedComputer computer, List<String> waiting, long limitMs) {
        String bidder = "bidder " + ++bidders;
        AuctionHouse house = computer.open(bidder);
        waiting.addAll(open);
        open.forEach(sale ->
                bid(computer, house, bidder, sale, waiting, venue.world().nowMs() + limitMs));
        return house;
    }

    /** A bid that fails is followed by a higher one, because the first may still take effect. */
    private void bid(
            SimulatedComputer computer,
            AuctionHouse house,
            String bidder,
            String sale,
            List<String> waiting,
            long endMs) {
        long cents = offerCents += STEP_CENTS;
        Runnable again = () -> computer.timer(RETRY_MS).thenRun(() -> {
            if (!open.contains(sale)) {
                waiting.remove(sale);
            } else if (venue.world().nowMs() < endMs) {
                bid(computer, house, bidder, sale, waiting, endMs);
            }
        });
        computer.whenDone(
                house.say(sale, SaleWord.bid(LOT, cents, 0)),
                result -> {
                    if (result.accepted()) {
                        waiting.remove(sale);
                        venue.losses().onCommand(sale, SaleWord.bid(LOT, cents, 0), result);
                        venue.count("bids accepted");
                    } else {
                        again.run();
                    }
                },
                failure -> again.run());
    }
}
