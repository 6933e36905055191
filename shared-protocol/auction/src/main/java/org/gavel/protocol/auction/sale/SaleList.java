package org.gavel.protocol.auction.sale;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.wire.JsonFields;

/** Holds the lots of a sale in list order and finds them by number. */
final class SaleList {
    private Map<String, LotState> lots = new LinkedHashMap<>();
    /** The result of {@link #firstEndMs}, which is asked for after every bid; or -1 if it must be recomputed. */
    private long firstEndMs = -1;
    /** The lots that the present step has changed, as they were before it. */
    private final Map<String, LotState> changed = new LinkedHashMap<>();

    /** Returns the lot with this number, ignoring case and surrounding spaces, or null. */
    LotState lot(String number) {
        return lots.get(SaleLot.key(number));
    }

    /** Returns the lot with this number if it is open, and otherwise null. */
    LotState openLot(String number) {
        LotState lot = lot(number);
        return lot == null || lot.phase() != LotPhase.OPEN ? null : lot;
    }

    LotState put(LotState lot) {
        LotState before = lots.put(lot.lot().key(), lot);
        if (before != null && before != lot) {
            changed.putIfAbsent(lot.lot().key(), before);
        }
        if (before == null
                || before.phase() != lot.phase()
                || before.standing().endsAtMs() != lot.standing().endsAtMs()) {
            firstEndMs = -1;
        }
        return lot;
    }

    /** Begins a step of the sale. */
    void begin() {
        changed.clear();
    }

    /** Passes each lot that this step has changed to the action, as it was before and as it is. */
    void forEachChange(BiConsumer<LotState, LotState> action) {
        changed.forEach(
                (key, before) -> Optional.ofNullable(lots.get(key)).ifPresent(after -> action.accept(before, after)));
    }

    void remove(LotState lot) {
        lots.remove(lot.lot().key());
        firstEndMs = -1;
    }

    void change(UnaryOperator<LotState> change) {
        all().forEach(lot -> put(change.apply(lot)));
    }

    Stream<LotState> in(LotPhase phase) {
        return lots.values().stream().filter(lot -> lot.phase() == phase);
    }

    /** Returns the first lot in list order that is in this phase, or null. */
    LotState first(LotPhase phase) {
        return in(phase).findFirst().orElse(null);
    }

    /** Returns the earliest end of any open lot, or 0 if none is open. */
    long firstEndMs() {
        if (firstEndMs < 0) {
            firstEndMs = in(LotPhase.OPEN)
                    .mapToLong(lot -> lot.standing().endsAtMs())
                    .min()
                    .orElse(0);
        }
        return firstEndMs;
    }

    List<LotState> all() {
        return List.copyOf(lots.values());
    }

    void replaceAll(List<LotState> others) {
        lots = new LinkedHashMap<>();
        firstEndMs = -1;
        others.forEach(this::put);
    }

    /** Returns the number of units of all lots with a fixed price, including the voided ones. */
    int unitsBought() {
        return lots.values().stream().mapToInt(lot -> lot.purchases().bought()).sum();
    }

    boolean isEmpty() {
        return lots.isEmpty();
    }

    /**
     * Merges a list into the sale. A sold lot never changes, because the clerk may have loaded the wrong list. Other
     * lots take their texts from the new list, and their prices too unless they are open and have bids. A lot with bids
     * never gets a fixed price. A new lot is inserted after its predecessor in the new list. A lot that the new list
     * omits is kept.
     *
     * @return the reason for rejecting the list, in which case nothing has changed; empty if the list was merged
     */
    Optional<Reason> merge(List<SaleLot> given) {
        Map<String, LotState> all = new LinkedHashMap<>(lots);
        List<String> order = new ArrayList<>(lots.keySet());
        int place = order.size();
        for (SaleLot lot : given) {
            LotState known = all.get(lot.key());
            if (known != null
                    && !known.purchases().fit(lot.pricing(), known.lot().quantity())) {
                return Optional.of(ReasonCode.QUANTITY_BELOW_SOLD.with(
                        lot.number(), Math.max(1, known.purchases().sold())));
            }
            place = known == null ? place : order.indexOf(lot.key());
            if (known == null) {
                order.add(place, lot.key());
            }
            place++;
            all.put(lot.key(), known == null ? LotState.waiting(lot) : corrected(known, lot));
        }
        if (given.isEmpty() || order.size() > SaleWord.LOTS_MAX) {
            return Optional.of(
                    given.isEmpty()
                            ? ReasonCode.EMPTY_LIST.with()
                            : ReasonCode.TOO_MANY_LOTS.with(SaleWord.LOTS_MAX, order.size()));
        }
        long bytes = all.values().stream()
                .mapToLong(one -> JsonFields.bytes(one.lot().toJson()).length)
                .sum();
        if (bytes > SaleWord.LOTS_BYTES_MAX) {
            return Optional.of(ReasonCode.LIST_TOO_LARGE.with(bytes / 1_000, SaleWord.LOTS_BYTES_MAX / 1_000));
        }
        replaceAll(order.stream().map(all::get).toList());
        return Optional.empty();
    }

    /**
     * Returns why a lot cannot become exactly as wanted, or an empty result.
     *
     * @param seen the lot on which the change is based, or null if it is meant to be new
     */
    Optional<Reason> checkEdit(SaleLot wanted, SaleLot seen) {
        LotState known = lots.get(wanted.key());
        if (!Objects.equals(seen, known == null ? null : known.lot())) {
            return Optional.of(ReasonCode.LOT_CHANGED.with(wanted.number()));
        }
        if (known != null && known.phase() == LotPhase.SOLD) {
            return Optional.of(
                    ReasonCode.LOT_OVER.with(wanted.number(), known.phase().word()));
        }
        return known == null || corrected(known, wanted).lot().pricing().equals(wanted.pricing())
                ? Optional.empty()
                : Optional.of(ReasonCode.LOT_PRICES_FIXED.with(wanted.number()));
    }

    private static LotState corrected(LotState known, SaleLot listed) {
        if (known.phase() == LotPhase.SOLD) {
            return known;
        }
        // The ledger's entries name purchases by the lot's number, so not even its letter case may change.
        SaleLot lot = known.purchases().lastSerial() > 0
                ? listed.withNumber(known.lot().number())
                : listed;
        if (known.standing().bids() > 0 && (known.phase() == LotPhase.OPEN || lot.hasFixedPrice())) {
            return known.withLot(lot.pricedAs(known.lot()));
        }
        return known.phase() == LotPhase.OPEN
                ? known.withLot(lot).opened(known.standing().endsAtMs())
                : known.withLot(lot);
    }
}
