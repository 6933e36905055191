package org.gavel.node.web.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.LotViews;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.wire.Json;

/** Is one visit to all event streams. It fixes the state that they get, and encodes each public event only once. */
final class Round {
    /** Readers that resume or lag may each need another event, and such an event may be as large as a sale. */
    private static final int KEPT_EVENTS_MAX = 8;

    private final WebModel model;
    private final Set<Integer> changedPaddles;
    private final boolean beatDue;
    private final List<SaleView> sales;
    private final List<String> saleIds;
    private final Map<SaleView, Event> wholeSales = new IdentityHashMap<>();
    private final Map<Difference, Event> differences = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Difference, Event> eldest) {
            return size() > KEPT_EVENTS_MAX + sales.size();
        }
    };
    private Event saleIdsEvent;
    private Event beat;

    /** Names what a reader knows of a sale: an earlier view, which is compared by identity, or else only a seq. */
    private record Difference(String saleId, SaleView earlier, long seq) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Difference that
                    && earlier == that.earlier
                    && seq == that.seq
                    && saleId.equals(that.saleId);
        }

        @Override
        public int hashCode() {
            return saleId.hashCode() + Long.hashCode(seq);
        }
    }

    Round(WebModel model, Set<Integer> changedPaddles, boolean beatDue) {
        this.model = model;
        this.changedPaddles = changedPaddles;
        this.beatDue = beatDue;
        sales = model.sales();
        saleIds = sales.stream().map(SaleView::saleId).toList();
    }

    List<SaleView> sales() {
        return sales;
    }

    List<String> saleIds() {
        return saleIds;
    }

    boolean isBeatDue() {
        return beatDue;
    }

    boolean hasAccountChanged(GuestView guest) {
        return changedPaddles.contains(guest.paddle());
    }

    Account account(GuestView guest) {
        return model.account(guest);
    }

    Event saleIdsEvent() {
        if (saleIdsEvent == null) {
            JsonObject json = Json.object("saleIds", Json.array(saleIds, Function.identity()));
            saleIdsEvent = new Event("sales", null, json.toString());
        }
        return saleIdsEvent;
    }

    Event beat() {
        if (beat == null) {
            EventView event = model.event();
            JsonObject json = Json.object(
                    "connected", event.connected(),
                    "servers", Json.array(event.servers(), Function.identity()),
                    "sales", Json.array(sales, sale -> Responses.saleClock(sale, model.timeMs(sale))));
            beat = new Event("beat", null, json.toString());
        }
        return beat;
    }

    /** Returns the first event of a sale, for a reader who knows it up to a seq, or not at all if that is null. */
    Event resumed(SaleView sale, Long seq) {
        if (seq == null || seq < sale.listSeq() || seq > sale.seq()) {
            return whole(sale);
        }
        return differences.computeIfAbsent(
                new Difference(sale.saleId(), null, seq),
                key -> event(sale, Responses.lots(sale.lots().changedAfter(seq), lot -> lot.textSeq() > seq), false));
    }

    /** Returns the event that takes a reader from an earlier view of the sale to this one. */
    Event changes(SaleView sale, SaleView earlier) {
        Difference key = new Difference(sale.saleId(), earlier, earlier.seq());
        return differences.computeIfAbsent(key, same -> {
            LotViews before = earlier.lots();
            if (!sale.lots().hasSameLots(before)) {
                return whole(sale);
            }
            List<LotView> changed = sale.lots().changedSince(before);
            return event(sale, Responses.lots(changed, lot -> hasOtherText(lot, before)), false);
        });
    }

    private static boolean hasOtherText(LotView lot, LotViews before) {
        return !before.find(lot.lot()).orElseThrow().text().equals(lot.text());
    }

    private Event whole(SaleView sale) {
        return wholeSales.computeIfAbsent(sale, same -> event(sale, Responses.lots(sale.lots(), lot -> true), true));
    }

    private Event event(SaleView sale, JsonArray lots, boolean complete) {
        JsonObject json = Json.add(Responses.sale(sale, model.timeMs(sale)), "complete", complete, "lots", lots);
        return new Event("sale", Long.toString(sale.seq()), json.toString());
    }
}
