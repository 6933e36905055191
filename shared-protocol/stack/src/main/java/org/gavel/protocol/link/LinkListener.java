package org.gavel.protocol.link;

import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/** What the link layer tells the party above it. Whoever needs messages only is a lambda. */
@FunctionalInterface
public interface LinkListener {
    /**
     * A message: exactly once and in order where it was sent reliably, else as it came.
     *
     * @param from     who sent it (uid and incarnation as in the datagram)
     * @param address  where it came from: the sender's unicast address
     * @param group    the group it concerns
     */
    void onMessage(PeerId from, Address address, long group, Message message);

    /** The peer has acknowledged a message or answered a probe, which shows that it receives as well as sends. */
    default void onAnswer(PeerId peer) { }

    /** An acknowledgement is overdue by a few round trips. It is reported again with each retransmission. */
    default void onOverdue(PeerId peer) { }

    /** Returns how long the link waits at least before each resend to this peer, which many others may be sending to as well. */
    default long repeatPauseMs(PeerId peer) {
        return 0;
    }

    /** Nothing was acknowledged for {@link LinkSettings#unacknowledgedMs}. */
    default void onUnacknowledged(PeerId peer) { }

    /** The operating system reported the peer's port unreachable: a hint, never a proof. */
    default void onCrashHint(PeerId peer) { }

    /** The link was closed or renewed with this message unacknowledged: it may or may not have arrived. */
    default void onUndelivered(NodeRef peer, long group, Message message) { }

    /**
     * An operator has said this to a node of the cluster, to this one or to another; what this one has to do comes as a message as well.
     *
     * @param operator how people call whoever said it
     */
    default void onOperatorsWord(String operator, Message word) { }

    /**
     * Another living process has this endpoint's node ID and incarnation. Both processes get this call, once for each twin.
     *
     * @param at       the twin's address
     * @param isSenior whether this process has run for longer than the twin; it is true for exactly one of the two
     */
    default void onTwin(Address at, boolean isSenior) { }

    /** A window that had been full has room again. */
    default void onRoom(NodeRef peer) { }
}
