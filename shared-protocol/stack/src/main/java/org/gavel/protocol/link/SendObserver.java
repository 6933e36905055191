package org.gavel.protocol.link;

import org.gavel.protocol.wire.Message;

/** Learns what becomes of a reliable message. It must not send to the same peer from within these calls. */
public interface SendObserver {
    SendObserver NONE = new SendObserver() {};

    /**
     * The message, or a fragment that is sent again, has left.
     *
     * @param attempt 1 for the first transmission, 2 for the first resend, and so on
     * @param isDropped whether an injected fault has dropped the datagram here; other losses are unknown to the sender
     */
    default void onSent(Message message, int attempt, boolean isDropped) {}

    /** The peer has acknowledged this message and all earlier ones, so it has delivered them. */
    default void onAcknowledged(Message message) {}
}
