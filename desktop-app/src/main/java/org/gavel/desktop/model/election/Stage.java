package org.gavel.desktop.model.election;

import org.gavel.protocol.explain.ElectionAccount.Cause;

/** The stages of an election, in the order in which they happen. A stage has any number of steps. */
public enum Stage {
    /** The leader crashes, falls silent or steps down. */
    CRASH,
    /** Other nodes notice that the leader does not respond, or learn of its shutdown. */
    SUSPECTED,
    /** Tokens travel along the ring, and are forwarded or discarded. */
    TOKENS,
    /** A token has returned to its sender, which announces itself. */
    NOMINATED,
    /** The nominee collects promises. */
    PROMISES,
    /** The new leader serves. */
    LEADER;

    /** Returns the name of this stage in an election with this cause. A leader that gives notice is not suspected. */
    public String title(Cause cause, boolean shutDown, boolean isOfRing) {
        return switch (this) {
            case CRASH ->
                switch (cause) {
                    case ENDED -> shutDown ? "Shutdown" : "Crash";
                    case FIRST -> "Start";
                    case YIELDED -> "Handover";
                    case SILENT, UNKNOWN, ITSELF -> "Failure";
                };
            case SUSPECTED -> shutDown || cause == Cause.YIELDED ? "Notified" : "Suspected";
            case TOKENS -> "Tokens";
            case NOMINATED -> "Nominated";
            case PROMISES -> "Promises";
            case LEADER -> isOfRing ? "New manager" : "New auctioneer";
        };
    }
}
