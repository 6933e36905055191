package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;

/**
 * The purchases of a lot with a fixed price, at one position in a candidate order.
 *
 * @param known false once a clerk has undone the purchase of a client's paddle, whose holder the history does not name
 */
record LotOrders(List<Order> orders, boolean known) {
    static final LotOrders NONE = new LotOrders(List.of(), true);
    static final LotOrders UNKNOWN = new LotOrders(List.of(), false);

    /** What one command, or several in a row, have bought. */
    record Order(Uid buyer, long count) {}

    long sold() {
        return orders.stream().mapToLong(Order::count).sum();
    }

    /**
     * Adds a purchase. Only an undo reads the orders, and it names no buyer but one in the room. Where it takes back
     * single items, adjacent orders of all others are therefore merged, which makes many orders of operations reach the
     * same state.
     */
    LotOrders with(Uid buyer, long count, RuleSet rules) {
        Uid named = SaleObjects.isInTheRoom(buyer) ? buyer : Uid.NOBODY;
        List<Order> all = new ArrayList<>(orders);
        boolean merges = rules.includes(RuleSet.FORMAT_11)
                && !all.isEmpty()
                && all.get(all.size() - 1).buyer().equals(named);
        all.add(new Order(named, merges ? all.remove(all.size() - 1).count() + count : count));
        return new LotOrders(List.copyOf(all), true);
    }

    /**
     * Returns these after an undo for a paddle, or for anybody if it is 0. Returns null if there is nothing to undo.
     */
    LotOrders undone(int paddle, RuleSet rules) {
        if (paddle >= SaleWord.FIRST_OWN_PADDLE) {
            return UNKNOWN;
        }
        for (int i = orders.size() - 1; i >= 0; i--) {
            if (paddle == 0 || orders.get(i).buyer().equals(SaleObjects.inTheRoom(paddle))) {
                List<Order> rest = new ArrayList<>(orders);
                Order last = rest.remove(i);
                if (last.count() > 1 && rules.includes(RuleSet.FORMAT_11)) {
                    rest.add(i, new Order(last.buyer(), last.count() - 1));
                }
                return new LotOrders(List.copyOf(rest), true);
            }
        }
        return null;
    }
}
