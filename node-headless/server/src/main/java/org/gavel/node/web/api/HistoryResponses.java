package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.web.view.LotHistory;
import org.gavel.node.web.view.LotView;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.wire.Json;

/** Builds the JSON of a lot's history. Guests receive neither IDs nor the clerks' names and remarks. */
final class HistoryResponses {
    /** This is more than a phone shows without scrolling. */
    static final int USUAL_LINES = 30;

    private HistoryResponses() {}

    /** Returns the latest bids that stand. The lot itself has the high bid, in case the history is behind. */
    static JsonObject bids(LotView lot, LotHistory history) {
        LotView.Status status = lot.status();
        List<HistoryLine> standing = history.lines().stream()
                .filter(line -> status.bids() > 0 && line.isStandingBid())
                .limit(USUAL_LINES)
                .toList();
        boolean isBehind =
                standing.isEmpty() || history.isProvisional() && standing.get(0).amountCents() != status.priceCents();
        List<JsonObject> bids = isBehind && status.bids() > 0
                ? List.of(bid(status.leaderName(), status.paddle(), status.priceCents(), 0))
                : standing.stream().map(line -> bid(line, history)).toList();
        return Json.object("total", status.bids(), "bids", Json.array(bids, bid -> bid));
    }

    private static JsonObject bid(HistoryLine line, LotHistory history) {
        long timeMs = history.saleTimeMs().applyAsLong(line.seq());
        return withTime(bid(line.bidder().name(), line.bidder().paddle(), line.amountCents(), timeMs), line);
    }

    private static JsonObject bid(String name, int paddle, long amountCents, long timeMs) {
        return Json.object("name", name, "paddle", paddle, "amountCents", amountCents, "timeMs", timeMs);
    }

    /** Returns the newest lines. The buyers of a lot with a fixed price are not public. */
    static JsonObject history(LotView lot, LotHistory history, int limit) {
        List<HistoryLine> lines = history.lines().stream()
                .filter(line ->
                        lot.status().fixedPrice() == null || line.bidder().id().isNobody() || history.isOwn(line))
                .toList();
        JsonObject json = Json.object("total", lines.size(), "provisional", history.isProvisional());
        json.addProperty(
                "missing", history.shared().dropped() + history.shared().unrecorded());
        json.add("lines", Json.array(lines.stream().limit(limit).toList(), line -> line(line, history)));
        history.lastAttempt().ifPresent(line -> json.add("lastAttempt", line(line, history)));
        history.exposedCents().ifPresent(cents -> json.addProperty("exposedCents", cents));
        return json;
    }

    private static JsonObject line(HistoryLine line, LotHistory history) {
        JsonObject json =
                withTime(Json.object("seq", line.seq(), "kind", line.kind().word()), line);
        if (!line.bidder().id().isNobody()) {
            Json.add(json, "name", line.bidder().name(), "paddle", line.bidder().paddle());
        }
        Json.add(json, "amountCents", line.amountCents() == 0 ? null : line.amountCents());
        Json.add(json, "count", line.count() == 1 ? null : line.count());
        Json.add(json, "struck", line.struck() ? true : null);
        Json.add(json, "byMaximum", history.isByOwnMaximum(line) ? true : null);
        Json.add(json, "byClerk", history.isOwn(line) && line.source() == HistoryLine.Source.CLERK ? true : null);
        return Json.add(
                json, "reasonCode", line.kind().isRefusal() ? line.reason().code() : null);
    }

    private static JsonObject withTime(JsonObject json, HistoryLine line) {
        line.atMs().ifPresent(atMs -> json.addProperty("atMs", atMs));
        return json;
    }
}
