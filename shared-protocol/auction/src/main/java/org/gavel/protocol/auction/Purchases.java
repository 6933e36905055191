package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Says who holds the purchases of a lot with a fixed price. Each unit has a serial number that is never used again,
 * even after an undo, because the ledger's corrections refer to it.
 *
 * @param orders the purchases as they were made, less what was undone, oldest first
 * @param lastSerial the highest serial number so far
 * @param corrected the holders of the units that the ledger has voided or given to a guest, by serial number
 */
public record Purchases(List<Order> orders, long lastSerial, Map<Long, Holder> corrected) {
    public static final Purchases NONE = new Purchases(List.of(), 0, Map.of());
    /** The most units that one command buys, so that one slip or prank cannot use up {@link #PER_SALE_MAX}. */
    public static final int PER_ORDER_MAX = 100;
    /** The most units that a sale sells. They add about 400 kB to a snapshot, which has to fit into a message. */
    public static final int PER_SALE_MAX = 5_000;

    /** Units that one command has bought, each at this price. Their serial numbers are consecutive. */
    public record Order(long serial, int count, Uid buyer, long priceCents) {
        public long totalCents() {
            return count * priceCents;
        }

        /** Returns the units from one serial number up to, but excluding, another. There may be none. */
        private Order between(long from, long to) {
            long first = Math.max(serial, from);
            return new Order(first, (int) Math.max(0, Math.min(serial + count, to) - first), buyer, priceCents);
        }
    }

    public Purchases {
        orders = List.copyOf(orders);
        corrected = Map.copyOf(corrected);
    }

    /** Returns the number of units that somebody holds. */
    public int sold() {
        return bought() - Collections.frequency(corrected.values(), Holder.NOBODY);
    }

    public boolean isEmpty() {
        return sold() == 0;
    }

    /** Returns the number of units including the voided ones, which stay on record. */
    public int bought() {
        return orders.stream().mapToInt(Order::count).sum();
    }

    /**
     * Returns true if a new list may give the lot these prices. Voided units need a fixed price but no stock, and a lot
     * that the desk has oversold may keep its present quantity.
     */
    public boolean fit(Pricing pricing, int presentQuantity) {
        return orders.isEmpty()
                || pricing instanceof Pricing.Fixed offer
                        && (offer.quantity() == 0 || offer.quantity() >= sold() || offer.quantity() == presentQuantity);
    }

    /** Returns each unit as an order of its own, as it was made. */
    public Stream<Order> units() {
        return orders.stream().flatMap(order -> LongStream.range(order.serial, order.serial + order.count)
                .mapToObj(serial -> order.between(serial, serial + 1)));
    }

    /** Returns who holds a unit after all corrections, or an empty result if it was voided. */
    public Optional<Participant> holderOf(Order unit, Function<Uid, Participant> bidders) {
        Holder holder = corrected.get(unit.serial);
        if (Holder.NOBODY.equals(holder)) {
            return Optional.empty();
        }
        Participant known = bidders.apply(holder == null ? unit.buyer : holder.id());
        return Optional.of(known != null ? known : new Participant(holder.id(), "", 0, holder.paddle()));
    }

    /** Returns the sum of the units that somebody holds. */
    public long totalCents() {
        return units().filter(unit -> !Holder.NOBODY.equals(corrected.get(unit.serial)))
                .mapToLong(Order::priceCents)
                .sum();
    }

    public Purchases with(Uid buyer, int count, long priceCents) {
        List<Order> more = new ArrayList<>(orders);
        more.add(new Order(lastSerial + 1, count, buyer, priceCents));
        return new Purchases(more, lastSerial + count, corrected);
    }

    /** Returns these purchases without some units, which may split an order in two. */
    public Purchases without(Order units) {
        List<Order> rest = orders.stream()
                .flatMap(one -> Stream.of(
                        one.between(0, units.serial), one.between(units.serial + units.count, Long.MAX_VALUE)))
                .filter(one -> one.count > 0)
                .toList();
        return new Purchases(rest, lastSerial, Map.of()).correctedBy(corrected);
    }

    /** Replaces the corrections. Those of units that were undone are left out. */
    public Purchases correctedBy(Map<Long, Holder> holders) {
        Map<Long, Holder> kept = holders.isEmpty()
                ? holders
                : units().map(Order::serial)
                        .filter(holders::containsKey)
                        .collect(Collectors.toMap(serial -> serial, holders::get));
        return kept.equals(corrected) ? this : new Purchases(orders, lastSerial, kept);
    }

    /** Returns the latest unit that a paddle holds, or that anybody holds if the paddle is 0. */
    public Optional<Order> lastUnit(int paddle, Function<Uid, Participant> bidders) {
        return units().filter(unit -> holderOf(unit, bidders)
                        .filter(holder -> paddle == 0 || holder.paddle() == paddle)
                        .isPresent())
                .reduce((earlier, later) -> later);
    }

    /** Returns the order that a unit belongs to. */
    public Order orderOf(Order unit) {
        return orders.stream()
                .filter(one -> one.serial <= unit.serial)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    void addTo(JsonObject lot) {
        if (lastSerial > 0) {
            Json.add(lot, "lastSerial", lastSerial, "orders", Json.array(orders, Purchases::toJson));
            Json.add(lot, Holder.FIELD, corrected.isEmpty() ? null : Holder.toJson(corrected));
        }
    }

    private static JsonObject toJson(Order order) {
        return Json.object(
                "serial", order.serial(),
                "count", order.count(),
                "buyer", order.buyer().toString(),
                "cents", order.priceCents());
    }

    static Purchases fromJson(JsonFields lot) throws MalformedException {
        List<Order> orders = lot.list(
                "orders",
                PER_SALE_MAX,
                one -> new Order(
                        one.number("serial"), (int) one.number("count"), one.uid("buyer"), one.number("cents")));
        return new Purchases(orders, lot.numberOr("lastSerial", 0L), Holder.fromJson(lot));
    }
}
