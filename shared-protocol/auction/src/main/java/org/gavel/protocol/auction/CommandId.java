package org.gavel.protocol.auction;

import java.util.Objects;
import org.gavel.protocol.identity.Uid;

/**
 * Which command of whom: no two are the same, not even those of two programs that bid under one uid.
 *
 * @param client   NOBODY: the auctioneer
 * @param session  random number of the client's session with this auction
 * @param sequence from 1, in the order of the session
 */
public record CommandId(Uid client, long session, long sequence) {
    /** No command at all, or one of the auctioneer, which needs no number. */
    public static final CommandId NONE = new CommandId(Uid.NOBODY, 0, 0);

    /** Is written out because every bid needs it, and the first use of a record's own takes a new client 20 ms. */
    @Override
    public boolean equals(Object other) {
        return other instanceof CommandId that
                && session == that.session
                && sequence == that.sequence
                && Objects.equals(client, that.client);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Objects.hashCode(client) + Long.hashCode(session)) + Long.hashCode(sequence);
    }
}
