package org.gavel.protocol.client.session;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;

/**
 * Removes secret amounts from the events that a client shows: every maximum, the reserves of a sale's lots for anybody
 * but a clerk, and the reserve of a single item for anybody but its seller. The amounts still reach the client, because
 * {@link ReplicaViews} replays the log with the nodes' rules. They appear in a snapshot, in the stored result of a
 * finished sale, and in the reason why an item was not sold.
 */
public final class SecretAmounts {
    /** The field of a single auction's snapshot that says whether its reserve is met. It is absent without one. */
    public static final String RESERVE_MET = "reserveMet";

    private static final String RESERVE = "reserveCents";

    private SecretAmounts() {}

    /** Returns the snapshot as this reader may see it. */
    public static ReportedOutcome inSnapshot(ReportedOutcome snapshot, Uid reader) {
        String json = snapshot.json();
        return inEnd(
                snapshot.mayHoldMaximum() || json.contains(RESERVE)
                        ? ReportedOutcome.of(filter(json, reader))
                        : snapshot);
    }

    /** Returns the outcome of a log entry as every watcher may see it. */
    public static ReportedOutcome inEvent(ReportedOutcome outcome) {
        return outcome.isBid() ? outcome : inEnd(outcome);
    }

    /** Returns an outcome whose reason does not name the reserve that was missed. */
    private static ReportedOutcome inEnd(ReportedOutcome outcome) {
        Reason shown = outcome.why().withoutReserve();
        if (shown.equals(outcome.why())) {
            return outcome;
        }
        JsonObject json = JsonParser.parseString(outcome.json()).getAsJsonObject();
        json.remove(Reason.TEXT_FIELD);
        json.remove(Reason.ARGUMENTS_FIELD);
        return ReportedOutcome.of(shown.addTo(json).toString());
    }

    /** Returns the stored result as this reader may see it. */
    public static ReportedOutcome inResult(ReportedOutcome result, Uid reader) {
        String json = result.json();
        String record = SaleRecord.of(json);
        return record.isEmpty()
                ? inEnd(result)
                : ReportedOutcome.of(SaleRecord.with(SaleRecord.without(json), filter(record, reader)));
    }

    private static String filter(String json, Uid reader) {
        try {
            JsonObject snapshot = JsonParser.parseString(json).getAsJsonObject();
            remove(snapshot, HighBid.MAXIMUM_FIELD);
            remove(snapshot, SaleNews.FIELD); // It says who has a maximum.
            snapshot.remove(AuctionSnapshot.GUESTS_FIELD); // The hash of a request would give away its maximum.
            JsonElement sale = snapshot.get("sale");
            if (sale != null && !isClerk(snapshot, reader)) {
                remove(member(sale, "lots").getAsJsonArray(), RESERVE);
            } else if (sale == null && snapshot.has("item")) {
                hideReserve(snapshot, reader);
            }
            return snapshot.toString();
        } catch (JsonParseException | IllegalStateException | ClassCastException | NumberFormatException e) {
            // An unknown format may contain secrets anywhere.
            return "{\"unreadable\":\"the sale has an unknown format\"}";
        }
    }

    private static void hideReserve(JsonObject snapshot, Uid reader) {
        JsonObject item = snapshot.getAsJsonObject("item");
        long reserveCents = item.has(RESERVE) ? item.get(RESERVE).getAsLong() : 0;
        if (reserveCents > 0) {
            snapshot.addProperty(
                    RESERVE_MET,
                    member(snapshot, "bids").getAsLong() > 0
                            && member(snapshot, "priceCents").getAsLong() >= reserveCents);
        }
        if (!isSeller(snapshot, reader)) {
            item.remove(RESERVE);
        }
    }

    private static boolean isSeller(JsonObject snapshot, Uid reader) {
        return new JsonPrimitive(reader.toString()).equals(snapshot.get("seller"));
    }

    private static boolean isClerk(JsonObject snapshot, Uid reader) {
        JsonElement uid = new JsonPrimitive(reader.toString());
        return isSeller(snapshot, reader)
                || member(snapshot.get("sale"), "clerks").getAsJsonArray().contains(uid);
    }

    /** Removes a field at every depth, because a lot's undo history holds earlier maxima. */
    private static void remove(JsonElement json, String field) {
        if (json.isJsonObject()) {
            json.getAsJsonObject().remove(field);
            json.getAsJsonObject().entrySet().forEach(member -> remove(member.getValue(), field));
        } else if (json.isJsonArray()) {
            json.getAsJsonArray().forEach(element -> remove(element, field));
        }
    }

    private static JsonElement member(JsonElement object, String name) {
        JsonElement member = object == null ? null : object.getAsJsonObject().get(name);
        if (member == null) {
            throw new JsonParseException("the sale has no " + name);
        }
        return member;
    }
}
