package org.gavel.node.cli.bidding;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.text.Durations;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;

/** An event of an auction as a line, for people or as JSON. */
public final class EventLines {
    private EventLines() { }

    /** {seq, type, timeMs, auctionId, ...}: the outcome's own fields behind these. */
    static String json(AuctionEvent event) {
        JsonObject json = Json.object("seq", event.seq(), "type", event.type(), "auctionId", event.auctionId(), "timeMs", event.timeMs());
        try {
            JsonElement outcome = JsonParser.parseString(event.outcome().json());
            if (outcome.isJsonObject()) {
                for (Map.Entry<String, JsonElement> field : outcome.getAsJsonObject().entrySet()) {
                    if (!json.has(field.getKey())) {
                        json.add(field.getKey(), field.getValue());
                    }
                }
            }
        } catch (JsonParseException e) {
            json.addProperty("unreadable", event.outcome().json());
        }
        return ClientCommand.GSON.toJson(json);
    }

    public static String text(AuctionEvent event) {
        return String.format(Locale.ROOT, "%5d  %s", event.seq(), Tables.plain(sentence(event)));
    }

    private static String sentence(AuctionEvent event) {
        ReportedOutcome outcome = event.outcome();
        return switch (event.kind()) {
            case SNAPSHOT -> !outcome.isSale() ? "so far" + standing(outcome)
                : "so far: lots sold for " + Money.format(outcome.priceCents()) + " in total; 'sale " + event.auctionId() + "' shows all lots";
            case OPENED -> event.auctionId() + " is open" + standing(outcome);
            case JOINED -> who(outcome) + (outcome.isRejected() ? " cannot join: " + outcome.reason() : " joined");
            case LEFT -> who(outcome) + " left";
            case BID -> bid(outcome);
            case EXTENDED -> "the end moves to " + Durations.clock(outcome.endsAtMs());
            case CLOSED -> closed(outcome);
            case OTHER -> ofSale(event.type(), outcome);
        };
    }

    /** A clerk's slip is nobody else's business. */
    static boolean isOfInterest(AuctionEvent event) {
        return event.own() || !event.outcome().isRejected() || Set.of(EventKind.BID, EventKind.JOINED, EventKind.LEFT).contains(event.kind());
    }

    /** A clerk's word, or the clock's. */
    private static String ofSale(String type, ReportedOutcome outcome) {
        if (outcome.isRejected()) {
            return "'" + type + "' is refused: " + outcome.reason();
        }
        String sentence = new SaleSentences(Money::format, Map.of()).describe(outcome);
        return sentence.isEmpty() ? type : sentence;
    }

    private static String standing(ReportedOutcome outcome) {
        String leader = outcome.leaderName().isEmpty() ? "" : " by " + outcome.leaderName();
        String end = outcome.endsAtMs() == ReportedOutcome.ABSENT ? "" : ", ends at " + Durations.clock(outcome.endsAtMs());
        return outcome.priceCents() == ReportedOutcome.ABSENT ? "" : ": " + Money.format(outcome.priceCents()) + leader + end;
    }

    private static String bid(ReportedOutcome outcome) {
        String amount = Money.format(Math.max(0, outcome.amountCents())) + (outcome.lot().isEmpty() ? "" : " for lot " + outcome.lot());
        if (outcome.isBuyNow()) {
            return buyNow(outcome);
        }
        if (!outcome.isAccepted()) {
            return who(outcome) + " bids " + amount + ", rejected: " + outcome.reason();
        }
        String next = outcome.minimumCents() == ReportedOutcome.ABSENT ? "" : "; next at least " + Money.format(outcome.minimumCents());
        List<PlacedBid> placed = outcome.placedBids();
        if (placed.size() < 2) {
            return who(outcome) + " bids " + amount + " and is winning" + next;
        }
        if (placed.get(1).automatic()) {
            return who(outcome) + " bids " + amount + " and is outbid at once; " + placed.get(1).shownName() + " is winning at "
                + Money.format(placed.get(1).amountCents()) + next;
        }
        return who(outcome) + " bids " + amount + " and is winning, after an automatic bid of " + Money.format(placed.get(0).amountCents())
            + " for " + placed.get(0).shownName() + next;
    }

    private static String buyNow(ReportedOutcome outcome) {
        String what = outcome.lot().isEmpty() ? "it" : "lot " + outcome.lot();
        return outcome.isAccepted() ? who(outcome) + " buys " + what + " now for " + Money.format(outcome.priceCents())
            : who(outcome) + " tries to buy " + what + " now, rejected: " + outcome.reason();
    }

    private static String closed(ReportedOutcome outcome) {
        if (outcome.why().is(ReasonCode.LOTS_SOLD)) {
            return "closed: " + outcome.reason();
        }
        if (outcome.reason() != null && !outcome.sold()) {
            return "closed, not sold: " + outcome.reason();
        }
        if (outcome.winner().isEmpty()) {
            return "closed, not sold";
        }
        String winner = outcome.winnerName().isEmpty() ? outcome.winner() : outcome.winnerName();
        return "closed: sold to " + winner + " for " + Money.format(Math.max(0, outcome.priceCents()));
    }

    private static String who(ReportedOutcome outcome) {
        if (!outcome.name().isEmpty()) {
            return outcome.name();
        }
        return outcome.by().isEmpty() ? "somebody" : outcome.by();
    }
}
