package org.gavel.protocol.wire;

import java.util.List;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;

/**
 * A fault that a user causes on purpose, as it concerns one node.
 *
 * @param forMs how long it lasts from now; 0 unless its kind {@linkplain Kind#lasts lasts}, or it
 *     {@linkplain #keepsDown keeps the node down}
 * @param peers the nodes on the other sides of a partition
 * @param percent the share of the datagrams that is lost or delayed
 * @param delayMs how late those datagrams, or their resends, are
 * @param by the name that the user has given, which nobody has verified; empty if there is none
 */
public record InjectedFault(Kind kind, long forMs, List<Uid> peers, int percent, long delayMs, String by) {
    public static final long DURATION_MS_MAX = 3_600_000;
    public static final long DELAY_MS_MAX = 10_000;
    public static final InjectedFault HEAL = of(Kind.HEAL, 0);

    /** Says what happens to the node. */
    public enum Kind implements Worded {
        /** The process exits at once. */
        KILL,
        /** The process exits at once, and its supervisor does not restart it before the fault ends. */
        KEEP_DOWN,
        /** The process announces that it leaves, and then exits. With a duration, it is kept down as well. */
        SHUTDOWN,
        /** The process is frozen. */
        PAUSE,
        /** No datagram arrives or leaves. */
        ISOLATE,
        /** No datagram passes between the node and its peers. */
        PARTITION,
        /** The node's datagrams do not reach its peers, but theirs arrive. */
        MUTE,
        /** The peers' datagrams do not arrive, but the node's reach them. */
        DEAF,
        LOSE,
        /**
         * Some datagrams to the clients of the node's multicast are lost, and it waits for the delay before each
         * resend.
         */
        LOSE_TO_CLIENTS,
        DELAY,
        /** All faults of the node end. */
        HEAL;

        /** Returns whether this has a duration. */
        public boolean lasts() {
            return this != KILL && this != SHUTDOWN && this != HEAL;
        }

        /** Returns whether the node answers no monitor while this lasts. */
        public boolean silences() {
            return this == KEEP_DOWN || this == PAUSE || this == ISOLATE;
        }

        /** Returns whether this is one end of a partition, of which a node has at most one. */
        public boolean separates() {
            return this == PARTITION || this == MUTE || this == DEAF;
        }
    }

    public InjectedFault {
        peers = peers == null ? List.of() : List.copyOf(peers);
        by = by == null ? "" : by;
    }

    /** Returns a fault that has nothing but a duration. */
    public static InjectedFault of(Kind kind, long forMs) {
        return new InjectedFault(kind, forMs, List.of(), 0, 0, "");
    }

    /** Returns whether this request asks the node's supervisor to put off the restart. */
    public boolean keepsDown() {
        return kind == Kind.KEEP_DOWN || kind == Kind.SHUTDOWN && forMs > 0;
    }

    /** Returns the same fault with another remaining time. */
    public InjectedFault lasting(long ms) {
        return new InjectedFault(kind, ms, peers, percent, delayMs, by);
    }

    /** Returns the same fault as this user causes it. */
    public InjectedFault causedBy(String user) {
        return new InjectedFault(kind, forMs, peers, percent, delayMs, user);
    }

    /** Returns the command that asks this incarnation of a node for the fault. */
    public Message.Fault command(long requestId, PeerId target) {
        return new Message.Fault(requestId, target, kind.word(), forMs, peers, percent, delayMs, by);
    }

    /** Describes the fault as the predicate of a sentence about the node, without its duration. */
    public String phrase() {
        String others = Plurals.count(peers.size(), "node");
        return switch (kind) {
            case KILL -> "is killed";
            case KEEP_DOWN -> "is killed and kept down";
            case SHUTDOWN -> "is shut down";
            case PAUSE -> "is paused";
            case ISOLATE -> "is isolated";
            case PARTITION -> "is cut off from " + others;
            case MUTE -> "cannot send to " + others;
            case DEAF -> "cannot receive from " + others;
            case LOSE -> "loses " + percent + "% of the datagrams to it";
            case LOSE_TO_CLIENTS -> "loses " + percent + "% of its datagrams to bidders";
            case DELAY -> "receives " + percent + "% of its datagrams " + delayMs + " ms late";
            case HEAL -> "is healed";
        };
    }
}
