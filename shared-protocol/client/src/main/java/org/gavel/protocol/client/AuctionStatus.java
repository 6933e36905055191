package org.gavel.protocol.client;

import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.wire.Worded;

/** The state in which an {@link AuctionInfo} lists an auction. */
public enum AuctionStatus implements Worded {
    /** Its auctioneer has not opened it yet. */
    PENDING,
    /** It has no auctioneer at the moment. */
    ELECTING,
    RUNNING,
    /** It is a running sale whose bidding has not begun. Nodes do not report this; only the sale itself knows it. */
    PREPARED,
    /** It is an auction of one item that was restored from a backup, and its clock waits until somebody resumes it. */
    BREAK,
    /** Too few of its replicas are in reach. */
    PAUSED,
    /** Its auctioneer has closed it, and the manager has yet to store the result. */
    CLOSED,
    FINISHED,
    CANCELLED,
    /** It never began. */
    LAPSED,
    /** Any other word. */
    UNKNOWN;

    /** Returns the status with this word, or {@link #UNKNOWN}. */
    public static AuctionStatus of(String word) {
        return Worded.findOr(AuctionStatus.class, word, UNKNOWN);
    }

    /** Returns the status of an auction whose auctioneer reports this state. */
    public static AuctionStatus reportedAs(AuctioneerState state) {
        return switch (state) {
            case PENDING -> PENDING;
            case RUNNING -> RUNNING;
            case BREAK -> BREAK;
            case PAUSED -> PAUSED;
            case CLOSED -> CLOSED;
            case OVER, UNKNOWN -> UNKNOWN;
        };
    }

    /** Returns true if an auctioneer orders the auction's commands. */
    public boolean isServed() {
        return this == RUNNING || this == BREAK;
    }

    /** Returns true if the auction has ended without a result. */
    public boolean isCalledOff() {
        return this == CANCELLED || this == LAPSED;
    }

    /** Returns true if the manager has stored the auction's end. */
    public boolean isOver() {
        return this == FINISHED || isCalledOff();
    }
}
