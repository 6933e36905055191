package org.gavel.desktop.model.election;

import org.gavel.protocol.identity.Uid;

/**
 * The way that one message travels during one step.
 *
 * @param id identifies the message, and is the same in every step
 * @param kind what the message is
 * @param candidate the ID that the message carries; NOBODY for a token that only starts the election
 * @param from the sender
 * @param to the receiver
 * @param way the part of the link that it covers, from 0 at the sender to 1 at the receiver
 * @param time the part of the step's motion in which it travels, from 0 to 1
 * @param fate what the receiver does with it in this step
 * @param comparison the IDs that the receiver compares, such as "55e2 &lt; b04f", or empty
 */
public record Flight(
        long id, Kind kind, Uid candidate, Uid from, Uid to, Span way, Span time, Fate fate, String comparison) {
    /** The messages of an election. */
    public enum Kind {
        /** Carries a candidate's ID along the ring. */
        TOKEN,
        /** Tells the next node on the ring who is nominated. */
        ANNOUNCEMENT,
        /** Asks for a promise. It goes straight from the nominee to its receiver. */
        REQUEST,
        /** Promises to follow the nominee. It goes straight back to the nominee. */
        PROMISE
    }

    /** What the receiver does with a message. */
    public enum Fate {
        /** It accepts or forwards the message, or has not received it yet. */
        PASSED,
        /** It discards the token. */
        DISCARDED,
        /** The token has returned to its sender, which is nominated. */
        RETURNED
    }

    /** A part of the range from 0 to 1. */
    public record Span(double start, double end) {
        public static final Span WHOLE = new Span(0, 1);
    }

    /** Returns whether the message is on show when this much of the step's motion is done. */
    public boolean isVisibleAt(double fraction) {
        return fraction >= time.start() && (fraction < time.end() || time.end() >= 1);
    }

    /** Returns the position on the link when this much of the step's motion is done. */
    public double progressAt(double fraction) {
        double done = Math.max(0, Math.min(1, (fraction - time.start()) / (time.end() - time.start())));
        return done >= 1 ? way.end() : way.start() + (way.end() - way.start()) * done;
    }
}
