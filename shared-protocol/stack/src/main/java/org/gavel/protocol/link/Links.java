package org.gavel.protocol.link;

import java.util.List;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/**
 * All links of one party, seen from above. The one implementation is {@link LinkLayer}; tests of upper protocols may stand in their own.
 */
public interface Links {
    /** Group 0: the node itself. */
    long NODE_GROUP = 0;
    /** Group 1: the ring. */
    long RING_GROUP = 1;
    /** Group 2: the links themselves, which ask each other where they are; nothing of it reaches the party above. */
    long LINK_GROUP = 2;

    /**
     * Queues a message for reliable FIFO delivery to this start of a party; it leaves at the end of the pass.
     *
     * @return false, and nothing is queued, if the window to that peer is full (or the message is above {@code MessageCodec.MESSAGE_BYTES_MAX})
     */
    boolean send(NodeRef to, long group, Message message);

    /** Does the same, and tells the observer of each transmission and of the acknowledgement. A stand-in without a network tells nothing. */
    default boolean send(NodeRef to, long group, Message message, SendObserver observer) {
        return send(to, group, message);
    }

    /** Names the one observer of the messages that arrive behind a gap. */
    default void observeHoldBack(HoldBackObserver observer) { }

    /** Sends at once, without number or repair, ahead of queued data: heartbeats, probes, answers to broadcasts. */
    void sendUnreliable(NodeRef to, long group, Message message);

    /** Sends three copies at once. This is for news that must not get lost, and that would mislead if it came late. */
    default void sendThrice(NodeRef to, long group, Message message) {
        for (int i = 0; i < 3; i++) {
            sendUnreliable(to, group, message);
        }
    }

    /** Sends unreliably where only an address is known; {@code receiver} may be {@link PeerId#UNKNOWN}. */
    void sendUnreliable(Address to, PeerId receiver, long group, Message message);

    /** Broadcasts on the discovery port (and to every configured peer address). */
    void broadcast(long group, Message message);

    /** The number that a group has in datagrams: a ring's own one, where these are the links of one ring. */
    default long onTheWire(long group) {
        return group;
    }

    /** The same party with the address at which it is reached now; it may have started at another one. */
    default NodeRef current(NodeRef peer) {
        return peer;
    }

    /** By which key this start of a party is known where names belong to keys ({@code protocol.seal}); empty elsewhere. */
    default String keyOf(PeerId peer) {
        return "";
    }

    /** Names the nodes through which a peer may be reached if the direct path to it fails, the most promising one first. */
    default void relays(List<NodeRef> nodes) { }

    /** Returns false while the direct path to this peer is known to fail, whether or not there is a detour. */
    default boolean isDirect(NodeRef peer) {
        return true;
    }

    /** Gives the peer up: the link closes, what was not acknowledged is reported undelivered. */
    void close(NodeRef peer);

    /** Asks for crash hints about this start of a party ({@link LinkListener#onCrashHint}). A stand-in without a network may leave it. */
    default void watch(NodeRef peer) { }

    /** Notes that no member reaches this peer any more, so that no detour is sought for a while. */
    default void onCrashed(NodeRef peer) { }

    /** Ends {@link #watch}. */
    default void unwatch(NodeRef peer) { }

    /** Returns for how long nothing has arrived from this peer, or 0 if there is no link to it. */
    default long silentMs(PeerId peer) {
        return 0;
    }

    /** Smoothed round trip in microseconds, or 0 if unknown. */
    long roundTripMicros(NodeRef peer);

    /** Returns whether the link to this peer is as quick as a cable, and has been so lately. */
    default boolean isWired(NodeRef peer) {
        return false;
    }

    /** The present resend timer of the link in ms; where nothing was measured for long, the initial one at least. */
    long resendTimerMs(NodeRef peer);
}
