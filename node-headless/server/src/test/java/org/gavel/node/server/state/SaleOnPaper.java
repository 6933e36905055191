package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.ClockStamp;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;

/** A silent sale on one state machine, whose clerk enters all bids. Its lots start at 30 and rise by 5. */
final class SaleOnPaper {

    static final Uid CLERK = new Uid(1);

    final AuctionMachine machine = new AuctionMachine();
    private long index;

    SaleOnPaper(int lots, RuleSet rules) {
        this(lots, rules, 0, "");
    }

    SaleOnPaper(int lots, RuleSet rules, int premiumPermille, String currency) {
        SaleTerms terms =
                new SaleTerms(SaleWay.SILENT, TimeUnit.HOURS.toMillis(9), 0, 0, premiumPermille, currency, Steps.USUAL);
        AuctionTerms auction = new AuctionTerms(
                "fair-1", Item.ofSale("fair", "Fair", terms), CLERK, "Clara", TimeUnit.DAYS.toMillis(1), 0);
        JsonObject current = JsonParser.parseString(new String(AuctionCommand.open(auction), StandardCharsets.UTF_8))
                .getAsJsonObject();
        byte[] open = JsonFields.bytes(Json.add(current, RuleSet.FIELD, rules.number()));
        apply(Uid.NOBODY, rules == RuleSet.CURRENT ? new ClockStamp().stampIfDue(open, 0, 1_800_000_000_000L) : open);
        say(SaleWord.lots(
                IntStream.rangeClosed(1, lots).mapToObj(lot -> lot(lot, 0)).toList()));
        say(SaleWord.begin());
    }

    static SaleLot lot(int number, long reserve) {
        return new SaleLot(
                Integer.toString(number),
                LotTexts.of("Lot", ""),
                Pricing.of(Integer.toString(number), new Bidding(30_00, 5_00, reserve * 100, 0), 0, 0),
                0);
    }

    Outcome apply(Uid sender, byte[] command) {
        index++;
        return machine.state()
                .apply(LogEntry.create(0, 1, index, index * 100, LogEntry.Kind.COMMAND, sender, 1, index, 1, command));
    }

    Outcome say(SaleWord command) {
        return apply(CLERK, command.toBytes());
    }

    Outcome bid(int paddle, long amount) {
        return say(SaleWord.bid("1", amount * 100, paddle));
    }

    Outcome maximum(int paddle, long amount) {
        return say(SaleWord.maximum("1", amount * 100, paddle));
    }

    /** Fills all lots evenly with bids of 300 paddles. */
    SaleOnPaper withBids(int lots, int bids) {
        for (int bid = 0; bid < bids; bid++) {
            say(SaleWord.bid(Integer.toString(1 + bid % lots), 30_00 + bid / lots * 5_00L, 1 + bid % 300));
        }
        return this;
    }

    /** Describes the first lot's high bid, as in "7 at 190". */
    String lead() {
        Standing standing = machine.state().lot("1").orElseThrow().standing();
        return machine.state()
                .participant(standing.leader())
                .map(one -> one.paddle() + " at " + standing.priceCents() / 100)
                .orElse("nobody");
    }

    HistoryPage page(String lot, int limit, boolean isStaff) {
        return machine.state()
                .history()
                .page(
                        HistoryQuery.of("fair-1", lot).limitedTo(limit),
                        Uid.NOBODY,
                        isStaff,
                        HistoryPage.Status.RUNNING,
                        0);
    }

    HistoryPage firstLot() {
        return page("1", HistoryQuery.LIMIT_MAX, true);
    }
}
