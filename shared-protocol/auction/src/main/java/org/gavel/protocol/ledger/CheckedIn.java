package org.gavel.protocol.ledger;

import org.gavel.protocol.identity.Uid;

/**
 * A guest whom the ring knows because of a phone: one who checked in, was given a sign-in code or was blocked.
 *
 * @param name the name, or an empty string
 * @param blocked true if the guest may not bid by phone
 */
public record CheckedIn(Uid id, int paddle, String name, boolean blocked) {
    /** Returns the guest as a bidder on the guest list. Only entries give a name to a paddle of the room. */
    Bidder bidder() {
        Bidder named = new Bidder(Bidder.GUEST_LIST, id, paddle, name);
        return named.isClient() ? named : Bidder.inTheRoom(Bidder.GUEST_LIST, paddle, "");
    }
}
