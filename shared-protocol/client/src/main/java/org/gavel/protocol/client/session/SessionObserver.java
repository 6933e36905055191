package org.gavel.protocol.client.session;

import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.wire.LogEntry;

/** Hears each change of the {@link LogReplica} of an {@link AuctionSession}. */
public interface SessionObserver {
    /** The observer of a session that has none. */
    SessionObserver NONE = new SessionObserver() {};

    /** Returns true if the session must ask for a snapshot. */
    default boolean needsSnapshot() {
        return false;
    }

    /** Reports that a snapshot has arrived. */
    default void onSnapshot() {}

    /** Receives a committed entry and its outcome, which is null if the replica did not apply it. */
    default void onEntry(LogEntry entry, Outcome outcome) {}

    /** Receives the stored result of an auction whose group does not exist any more. */
    default void onResult(ReportedOutcome result) {}

    /** Receives the auctioneer's clock from a heartbeat. */
    default void onAuctionTime(long timeMs) {}

    /** Reports whether the session follows an auctioneer that can commit. */
    default void onConnected(boolean connected) {}

    /** Reports the end of the session, or that another observer takes over. */
    default void onEnd() {}
}
