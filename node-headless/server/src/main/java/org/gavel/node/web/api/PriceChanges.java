package org.gavel.node.web.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.wire.Json;

/** Compares two views of a sale, and encodes what bids have changed, once for all lean streams of a round. */
final class PriceChanges {
    /** The extension of a lot that would end within this time cannot wait, or its countdown would reach zero. */
    private static final long ENDING_MS = 3_000;
    /** The page ignores a smaller correction of a sale's clock. */
    private static final long CLOCK_TOLERANCE_MS = 400;

    private final SaleView sale;
    private final SaleView earlier;
    private final List<LotView> lots;
    private final boolean onlyPrices;
    private final boolean canWait;
    private final Map<List<String>, Event> earlyEvents = new HashMap<>();
    private Event all;

    PriceChanges(SaleView sale, SaleView earlier, long timeMs) {
        this.sale = sale;
        this.earlier = earlier;
        lots = sale.lots().changedSince(earlier.lots());
        onlyPrices = sale.lots().hasSameLots(earlier.lots())
                && terms(sale).equals(terms(earlier))
                && !hasJumped(earlier.clock(), sale.clock())
                && lots.stream().allMatch(this::fitsInRow);
        canWait = onlyPrices
                && !sale.way().equals(SaleWay.LIVE.word())
                && lots.stream().noneMatch(lot -> changesClosing(lot, timeMs));
    }

    /** Returns whether a {@code prices} event can carry the whole difference. */
    boolean hasOnlyPrices() {
        return onlyPrices;
    }

    /** Returns whether a guest who follows none of the changed lots may learn of them later. */
    boolean canWait() {
        return canWait;
    }

    int lotCount() {
        return lots.size();
    }

    /** Returns whether {@link #all} costs nothing more. */
    boolean isEncoded() {
        return all != null;
    }

    /** Returns the event with all changed lots, after which a stream can be resumed. */
    Event all() {
        if (all == null) {
            all = encode("prices", Long.toString(sale.seq()), lots);
        }
        return all;
    }

    /** Returns an event with those of these lots that have changed, or null if none has. */
    Event early(Set<String> followed) {
        List<String> numbers =
                lots.stream().map(LotView::lot).filter(followed::contains).toList();
        if (numbers.isEmpty()) {
            return null;
        }
        return earlyEvents.computeIfAbsent(
                numbers,
                same -> encode(
                        "early",
                        null,
                        lots.stream()
                                .filter(lot -> followed.contains(lot.lot()))
                                .toList()));
    }

    private static boolean hasJumped(SaleView.Clock before, SaleView.Clock after) {
        return Math.abs(before.at(after.readAtMs()) - after.timeMs()) > CLOCK_TOLERANCE_MS;
    }

    private static JsonObject terms(SaleView view) {
        JsonObject json = Responses.sale(view, 0);
        json.remove("seq");
        return json;
    }

    private LotView before(LotView lot) {
        return earlier.lots().find(lot.lot()).orElseThrow();
    }

    private boolean fitsInRow(LotView lot) {
        LotView before = before(lot);
        return lot.text().equals(before.text())
                && Objects.equals(lot.correction(), before.correction())
                && lot.status().state().equals(before.status().state())
                && lot.status().calls() == before.status().calls()
                && Objects.equals(lot.status().bidsAtLeast(), before.status().bidsAtLeast())
                && lot.status().soldAtMs() == before.status().soldAtMs();
    }

    private boolean changesClosing(LotView lot, long timeMs) {
        LotView.Status status = lot.status();
        long endedAtMs = before(lot).status().endsAtMs();
        boolean soldOut = status.fixedPrice() != null
                && Objects.equals(status.fixedPrice().left(), 0);
        return soldOut || status.endsAtMs() != endedAtMs && Math.min(status.endsAtMs(), endedAtMs) < timeMs + ENDING_MS;
    }

    private Event encode(String name, String id, List<LotView> changed) {
        JsonObject json =
                Json.object("saleId", sale.saleId(), "seq", sale.seq(), "lots", Json.array(changed, PriceChanges::row));
        return Event.dense(name, id, json.toString());
    }

    /** The page's {@code PRICE_FIELDS} names the columns that follow the lot number. */
    private static JsonArray row(LotView lot) {
        LotView.Status status = lot.status();
        JsonArray row = new JsonArray();
        row.add(lot.lot());
        row.add(status.priceCents());
        row.add(status.minimumCents());
        row.add(status.confirmAboveCents());
        row.add(status.bids());
        row.add(status.paddle());
        row.add(status.endsAtMs());
        row.add(status.leaderName());
        row.add(status.reserveMet());
        row.add(status.buyNowCents());
        row.add(status.fixedPrice() == null ? null : Responses.fields(status.fixedPrice()));
        while (row.get(row.size() - 1).isJsonNull()) {
            row.remove(row.size() - 1);
        }
        return row;
    }
}
