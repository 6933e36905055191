package org.gavel.protocol.ledger;

import java.util.List;

/**
 * One person who gets bills.
 *
 * @param name the name, or an empty string
 * @param paddles the guest's paddles in ascending order; none for somebody who only won single auctions
 * @param label the name and paddles to show, such as {@code Anna (13)} or {@code paddle 13}; no two guests share one
 * @param bidders the bidders that are this guest; new entries refer to the first
 * @param allNames the name, followed by those of the guests whose bills were merged into this one
 */
public record Guest(String name, List<Integer> paddles, String label, List<Bidder> bidders, String allNames) {
    /** Returns the lowest paddle, or 0 if the guest has none. */
    public int paddle() {
        return paddles.isEmpty() ? 0 : paddles.get(0);
    }

    /** Returns the bidder by which entries refer to this guest. {@link Ledger#guest(Bidder)} finds the guest again. */
    public Bidder reference() {
        return bidders.get(0);
    }

    /** Returns the client's ID, or the ID that stands for the paddle, as 16 hex digits. */
    public String id() {
        return reference().id().toString();
    }
}
