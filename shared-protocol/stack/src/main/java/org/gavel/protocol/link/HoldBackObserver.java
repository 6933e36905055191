package org.gavel.protocol.link;

import org.gavel.protocol.wire.Envelope;

/** Learns of the messages that arrive behind a gap. Those that need several datagrams are left out. */
@FunctionalInterface
public interface HoldBackObserver {
    /** Is called when a message begins to wait, and again with {@code isWaiting} false when the gap has closed. */
    void onHeldBack(Envelope envelope, boolean isWaiting);
}
