package org.gavel.protocol.client.requests;

import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;

/** Finds the paddles that were handed out in the room, on the guest list or in any sale of the event. */
public final class RoomPaddles {
    private RoomPaddles() {}

    /** Returns the holder's name for each paddle. It is empty if guests of different names hold the paddle. */
    public static Map<Integer, String> names(Ledger ledger) {
        Map<Integer, String> names = new HashMap<>();
        for (Guest guest : ledger.unmerged().guests()) {
            guest.bidders().stream()
                    .filter(bidder -> !bidder.isClient() && !guest.name().isEmpty())
                    .forEach(bidder ->
                            names.merge(bidder.paddle(), guest.name(), (one, other) -> one.equals(other) ? one : ""));
        }
        return Map.copyOf(names);
    }
}
