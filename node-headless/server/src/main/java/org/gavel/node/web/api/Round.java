package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.view.LotVersions;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.wire.Json;
import org.slf4j.LoggerFactory;

/** Is one visit to all event streams. It fixes the state that they get, and encodes each public event only once. */
final class Round {
    /**
     * Readers that resume or lag may each need another large event. After this many lots, such events are put off to
     * the next round, so that they cannot hold up the readers that are up to date.
     */
    static final int LOTS_PER_ROUND = 500;
    /** An event with up to this many lots is never put off. */
    private static final int FEW_LOTS = 8;

    private static final long NOTHING = -1;

    private final WebModel model;
    private final boolean beatDue;
    private final boolean releaseDue;
    private final List<SaleView> sales;
    private final List<String> saleIds;
    private final List<String> awaitedIds;
    private final Map<Known, Event> events = new HashMap<>();
    private final Map<Known, PriceChanges> prices = new HashMap<>();
    private boolean heldBack;
    private int encodedLots;
    private boolean putOff;
    private Event saleIdsEvent;
    private Beat beat;

    /** Names what a reader knows of a sale: an earlier view, which is compared by identity, or else only a seq. */
    private record Known(String saleId, SaleView earlier, long seq, boolean descriptions) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Known that
                    && earlier == that.earlier
                    && seq == that.seq
                    && descriptions == that.descriptions
                    && saleId.equals(that.saleId);
        }

        @Override
        public int hashCode() {
            return saleId.hashCode() + Long.hashCode(seq);
        }
    }

    private Round(WebModel model, boolean beatDue, boolean releaseDue) {
        this.model = model;
        this.beatDue = beatDue;
        this.releaseDue = releaseDue;
        awaitedIds = model.awaitedSales();
        sales = model.sales();
        saleIds = sales.stream().map(SaleView::saleId).toList();
    }

    /**
     * Visits the readers. Their accounts are read before the sales, because beside an older price, a new lot in an
     * account would look as if the guest were outbid.
     */
    static Round run(
            WebModel model, List<Reader> readers, Set<Integer> changedPaddles, boolean beatDue, boolean releaseDue) {
        visit(readers, reader -> reader.readAccount(model, changedPaddles));
        Round round = new Round(model, beatDue, releaseDue);
        visit(readers, reader -> reader.catchUp(round));
        return round;
    }

    private static void visit(List<Reader> readers, Consumer<Reader> action) {
        for (Reader reader : readers) {
            try {
                if (!reader.sink().isClosed()) {
                    action.accept(reader);
                }
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(Round.class).warn("an event stream failed and is closed", e);
                reader.sink().close();
            }
        }
    }

    List<SaleView> sales() {
        return sales;
    }

    List<String> saleIds() {
        return saleIds;
    }

    List<String> awaitedIds() {
        return awaitedIds;
    }

    boolean isBeatDue() {
        return beatDue;
    }

    /** Returns whether lean streams now get the prices that have been held back. */
    boolean isReleaseDue() {
        return releaseDue;
    }

    void noteHeldBack() {
        heldBack = true;
    }

    /** Returns whether prices were held back, so that a release must follow. */
    boolean hasHeldBack() {
        return heldBack;
    }

    PriceChanges prices(SaleView sale, SaleView earlier) {
        return prices.computeIfAbsent(
                new Known(sale.saleId(), earlier, earlier.seq(), false),
                known -> new PriceChanges(sale, earlier, model.timeMs(sale)));
    }

    /** Returns the event with all of these changes, or null if that is put off. */
    Event allPrices(PriceChanges changes) {
        return changes.isEncoded() || admit(changes.lotCount()) ? changes.all() : null;
    }

    Event saleIdsEvent() {
        if (saleIdsEvent == null) {
            JsonObject json = Json.object("saleIds", Json.array(saleIds, Function.identity()));
            Responses.addAwaited(json, awaitedIds);
            saleIdsEvent = new Event("sales", null, json.toString());
        }
        return saleIdsEvent;
    }

    Beat beat() {
        if (beat == null) {
            beat = Beat.of(model, sales, awaitedIds);
        }
        return beat;
    }

    /** Returns whether an event was put off, so that another round must follow. */
    boolean hasPutOff() {
        return putOff;
    }

    /**
     * Returns the first event of a sale, or null if that is put off.
     *
     * @param seq the seq up to which the reader knows the sale, or null
     */
    Event resumed(SaleView sale, Long seq, boolean descriptions) {
        if (seq == null || seq < sale.listSeq() || seq > sale.seq()) {
            return whole(sale, descriptions);
        }
        return events.computeIfAbsent(
                new Known(sale.saleId(), null, seq, descriptions),
                known -> encode(sale, known, sale.lots().changedAfter(seq), lot -> lot.textSeq() > seq));
    }

    /** Returns the event that takes a reader from an earlier view to this one, or null if that is put off. */
    Event changes(SaleView sale, SaleView earlier, boolean descriptions) {
        LotVersions before = earlier.lots();
        if (!sale.lots().hasSameLots(before)) {
            return whole(sale, descriptions);
        }
        return events.computeIfAbsent(
                new Known(sale.saleId(), earlier, earlier.seq(), descriptions),
                known -> encode(sale, known, sale.lots().changedSince(before), lot -> hasOtherText(lot, before)));
    }

    private static boolean hasOtherText(LotView lot, LotVersions before) {
        return !before.find(lot.lot()).orElseThrow().text().equals(lot.text());
    }

    private Event whole(SaleView sale, boolean descriptions) {
        return events.computeIfAbsent(
                new Known(sale.saleId(), null, NOTHING, descriptions),
                known -> encode(sale, known, sale.lots(), lot -> true));
    }

    /** Counts the lots of a new event, or puts it off and returns false. */
    private boolean admit(int lots) {
        if (encodedLots >= LOTS_PER_ROUND && lots > FEW_LOTS) {
            putOff = true;
            return false;
        }
        encodedLots += lots;
        return true;
    }

    private Event encode(SaleView sale, Known known, List<LotView> lots, Predicate<LotView> withText) {
        if (!admit(lots.size())) {
            return null;
        }
        JsonObject json = Json.add(
                Responses.sale(sale, model.timeMs(sale)),
                "complete",
                known.seq() == NOTHING,
                "lots",
                Responses.lots(lots, withText, known.descriptions()));
        return new Event("sale", Long.toString(sale.seq()), json.toString());
    }
}
