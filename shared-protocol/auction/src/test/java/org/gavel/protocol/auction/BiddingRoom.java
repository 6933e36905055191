package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.Attendance;

/**
 * One lot or single item with three bidders, A, B and C. Every command is also applied to a replica that has just been
 * restored from a snapshot, so each test shows that snapshots hold all that the rules need.
 */
final class BiddingRoom {
    static final Uid CLERK = new Uid(0xc1e4);
    static final long END_MS = 60_000;
    static final long SOFT_CLOSE_MS = 10_000;

    /** The forms of auction that take maxima and buy now. */
    enum Form {
        ITEM,
        TIMED,
        SILENT
    }

    final AuctionState state = new AuctionState();
    /** The JSON of every outcome so far. */
    final List<String> outcomes = new ArrayList<>();

    long timeMs;
    private String lot = "";
    private long sequence;

    private BiddingRoom() {}

    /** Opens a lot or an item. A reserve or a buy-now price of 0 means none. */
    static BiddingRoom open(Form form, long startCents, long incrementCents, long reserveCents, long buyNowCents) {
        if (form != Form.ITEM) {
            return sale(
                    SaleWay.valueOf(form.name()),
                    Steps.USUAL,
                    lot("1", startCents, incrementCents, reserveCents, buyNowCents));
        }
        Item item = Item.of("lamp", "Lamp", null, startCents, incrementCents, reserveCents == 0 ? null : reserveCents)
                .withBuyNow(buyNowCents == 0 ? null : buyNowCents);
        return new BiddingRoom().opened(item, END_MS);
    }

    /** Begins a sale whose first lot has the number 1. */
    static BiddingRoom sale(SaleWay way, Steps steps, SaleLot... lots) {
        BiddingRoom room = prepared(way, 0, steps, lots);
        room.clerk(SaleWord.begin());
        return room;
    }

    static BiddingRoom prepared(SaleWay way, long staggerMs, Steps steps, SaleLot... lots) {
        SaleTerms terms = new SaleTerms(way, END_MS, staggerMs, SOFT_CLOSE_MS, 0, "", steps);
        BiddingRoom room = new BiddingRoom().opened(Item.ofSale("evening", "Evening", terms), 86_400_000);
        room.lot = "1";
        room.clerk(SaleWord.lots(List.of(lots)));
        return room;
    }

    static SaleLot lot(String number, long startCents, long incrementCents, long reserveCents, long buyNowCents) {
        return aLot(number, "Thing")
                .start(startCents)
                .increment(incrementCents)
                .reserve(reserveCents)
                .buyNow(buyNowCents)
                .build();
    }

    private BiddingRoom opened(Item item, long durationMs) {
        send(Uid.NOBODY, AuctionCommand.open(new AuctionTerms("a-1", item, CLERK, "Clara", durationMs, SOFT_CLOSE_MS)));
        List.of("A", "B", "C").forEach(name -> send(uid(name), Attendance.join(name)));
        return this;
    }

    static Uid uid(String name) {
        return new Uid(name.charAt(0));
    }

    /** Plays commands such as "A max 10; B bid 6; C buy 50; undo", and returns the last outcome. */
    Outcome play(String script) {
        Outcome last = null;
        for (String command : script.split("; ")) {
            String[] words = command.split(" ");
            last = command.equals("undo")
                    ? clerk(SaleWord.undo(lot, ""))
                    : send(
                            uid(words[0]),
                            SaleWord.bid(kind(words[1]), lot, Money.parse(words[2]), 0)
                                    .toBytes());
        }
        return last;
    }

    private static BidKind kind(String word) {
        return word.equals("max") ? BidKind.MAXIMUM : word.equals("buy") ? BidKind.BUY_NOW : BidKind.BID;
    }

    Outcome clerk(SaleWord command) {
        return send(CLERK, command.toBytes());
    }

    /** Sends the auctioneer's close at the given time. */
    Outcome tick(long atMs) {
        timeMs = atMs;
        return send(Uid.NOBODY, AuctionCommand.close());
    }

    Outcome send(Uid client, byte[] body) {
        try {
            AuctionState restored = new AuctionState();
            restored.restore(
                    AuctionSnapshot.fromBytes(state.snapshot().toBytes()),
                    BidHistory.decode(state.history().encode()));
            CommandId id = client.isNobody() ? CommandId.NONE : new CommandId(client, 1, ++sequence);
            Outcome outcome = state.apply(timeMs, id, body);
            assertThat(restored.apply(timeMs, id, body).toJson()).isEqualTo(outcome.toJson());
            assertThat(restored.snapshot().toJson()).isEqualTo(state.snapshot().toJson());
            assertThat(Outcome.fromJson(outcome.toJson()).placedBids()).isEqualTo(outcome.placedBids());
            outcomes.add(new String(outcome.toJson(), StandardCharsets.UTF_8));
            return outcome;
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    LotState lot() {
        return state.lot(lot).orElseThrow();
    }

    Standing standing() {
        return state.isSale() ? lot().standing() : state.standing();
    }

    /** Returns the high bidder and the price, such as "A 7". */
    String winning() {
        return standing().leaderName() + " " + amount(standing().priceCents());
    }

    long maximumOf(String name) {
        return state.maximumOf(uid(name), lot);
    }

    /** Returns the bids of an outcome, such as "B 6, A 7 automatic". */
    static String history(Outcome outcome) {
        return String.join(
                ", ",
                outcome.placedBids().stream()
                        .map(bid -> bid.shownName() + " " + amount(bid.amountCents())
                                + (bid.automatic() ? " automatic" : ""))
                        .toList());
    }

    private static String amount(long cents) {
        return Money.format(cents).replace(".00", "");
    }
}
