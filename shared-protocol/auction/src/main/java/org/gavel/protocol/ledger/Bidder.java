package org.gavel.protocol.ledger;

import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PlaceholderName;
import org.gavel.protocol.identity.Uid;

/**
 * A bidder as one sale, or the guest list, knows them. Entries refer to a guest through one such bidder and not through
 * a name, so they stay with the guest when the name changes.
 *
 * @param saleId the sale or single auction, or an empty string for the guest list
 * @param id the client's ID, or the ID that stands for a paddle in the room
 * @param paddle the paddle, or 0 in a single auction
 * @param name the name in that sale, or an empty string
 */
public record Bidder(String saleId, Uid id, int paddle, String name) {
    static final String GUEST_LIST = "";

    /** Returns a bidder who holds up a paddle and has no client. */
    public static Bidder inTheRoom(String saleId, int paddle, String name) {
        return new Bidder(saleId, Bidders.roomId(paddle), paddle, name);
    }

    /** Returns the bidder of a history's line. A single auction knows no paddles, so the ID has to tell which one. */
    public static Bidder of(String saleId, HistoryLine.Person person) {
        int paddle = roomPaddle(person.id());
        boolean isPlaceholder = paddle != 0 && PlaceholderName.isOf(person.name(), paddle, person.id());
        return new Bidder(
                saleId, person.id(), paddle == 0 ? person.paddle() : paddle, isPlaceholder ? "" : person.name());
    }

    /** Returns the paddle that this ID stands for, or 0 if it is a client's ID. */
    public static int roomPaddle(Uid id) {
        return Bidders.roomPaddle(id);
    }

    public boolean isClient() {
        return !Participant.isInTheRoom(id);
    }

    /** A client is the same bidder in every sale, whereas a paddle belongs to one sale. */
    String key() {
        return isClient() ? id.toString() : saleId + "/" + paddle;
    }
}
