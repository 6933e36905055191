package org.gavel.protocol.client.session;

import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.wire.LogEntry;

/** Receives everything that an {@link AuctionSession} hears, secrets included, in order to keep a replica. */
public interface SessionObserver {
    /** The observer of a session that has none. */
    SessionObserver NONE = new SessionObserver() {};

    /** Returns true if the session must ask for a snapshot. */
    default boolean needsSnapshot() {
        return false;
    }

    /** Receives the JSON of a snapshot, which replaces all entries up to its index. */
    default void onSnapshot(long index, String json) {}

    /** Receives a committed entry and the nodes' outcome of it. */
    default void onEntry(LogEntry entry, byte[] outcome) {}

    /** Receives the stored result of an auction whose group does not exist any more. */
    default void onResult(Outcome result) {}

    /** Receives the auctioneer's clock from a heartbeat. */
    default void onAuctionTime(long timeMs) {}

    /** Reports whether the session follows an auctioneer that can commit. */
    default void onConnected(boolean connected) {}

    /** Reports the end of the session, or that another observer takes over. */
    default void onEnd() {}
}
