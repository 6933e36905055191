package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What has been bought of a lot with a fixed price. Each unit has a serial number that is never used again, even after
 * an undo, because the ledger's corrections refer to it.
 *
 * @param orders the accepted commands that have not been undone, oldest first
 * @param lastSerial the highest serial number so far
 */
public record Purchases(List<Order> orders, long lastSerial) {
    public static final Purchases NONE = new Purchases(List.of(), 0);

    /** The most units that one command buys, so that one slip or prank cannot use up {@link #PER_SALE_MAX}. */
    public static final int PER_ORDER_MAX = 100;

    /** The most units that a sale sells. They add about 400 kB to a snapshot, which has to fit into a message. */
    public static final int PER_SALE_MAX = 5_000;

    /** The units that one command has bought, each at this price. Their serial numbers are consecutive. */
    public record Order(long serial, int count, Uid buyer, long priceCents) {
        public long totalCents() {
            return count * priceCents;
        }
    }

    public Purchases {
        orders = List.copyOf(orders);
    }

    /** Returns the number of units sold. */
    public int sold() {
        return orders.stream().mapToInt(Order::count).sum();
    }

    public boolean isEmpty() {
        return orders.isEmpty();
    }

    Purchases with(Uid buyer, int count, long priceCents) {
        List<Order> more = new ArrayList<>(orders);
        more.add(new Order(lastSerial + 1, count, buyer, priceCents));
        return new Purchases(more, lastSerial + count);
    }

    Purchases without(Order order) {
        return new Purchases(orders.stream().filter(one -> !one.equals(order)).toList(), lastSerial);
    }

    /** Returns the latest order of the buyers that match. */
    Optional<Order> last(Predicate<Uid> buyers) {
        return orders.stream().filter(order -> buyers.test(order.buyer())).reduce((earlier, later) -> later);
    }

    void addTo(JsonObject lot) {
        if (lastSerial > 0) {
            Json.add(lot, "lastSerial", lastSerial, "orders", Json.array(orders, Purchases::toJson));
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
        return new Purchases(orders, lot.numberOr("lastSerial", 0L));
    }
}
