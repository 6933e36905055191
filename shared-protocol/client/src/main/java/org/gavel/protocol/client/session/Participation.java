package org.gavel.protocol.client.session;

import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.ReportedOutcome;

/** A client's own part in an auction, from what it asked for and what the stream and the answers say became of it. */
final class Participation {
    private final SessionWindow window;
    private boolean joinAsked;
    private boolean joined;
    private boolean leaveAsked;
    private boolean left;
    /** No event of interest can follow: the session ends once everything is answered. */
    private boolean over;

    /** @param window the session's commands under way */
    Participation(SessionWindow window) {
        this.window = window;
    }

    void beginAnew() {
        joinAsked = false;
        joined = false;
        leaveAsked = false;
        left = false;
        over = false;
    }

    void askToJoin() {
        joinAsked = true;
    }

    boolean isJoinAsked() {
        return joinAsked;
    }

    /** A recovery may have lost the join, and the next bid then repeats it. */
    void onUnknownToAuction() {
        if (joined && !window.hasJoin()) {
            joinAsked = false;
        }
    }

    void askToLeave() {
        leaveAsked = true;
    }

    /** Has left, or will have as soon as that is answered. */
    boolean isLeaving() {
        return left || leaveAsked;
    }

    boolean hasLeft() {
        return left;
    }

    boolean isOver() {
        return over;
    }

    /** For everybody: it was closed or cancelled. */
    void auctionIsOver() {
        over = true;
    }

    /**
     * An event of the stream.
     *
     * @param own       of a command of this very session
     * @param ofThisOne of the same bidder, perhaps from another session
     */
    void note(AuctionEvent event, boolean own, boolean ofThisOne) {
        switch (event.kind()) {
            case CLOSED -> over = true;
            case JOINED -> joined |= own && !event.outcome().isRejected();
            case LEFT -> {
                if (!event.outcome().isRejected() && ofThisOne && (joined || leaveAsked)) {
                    leave();
                }
            }
            default -> { }
        }
    }

    /** A command of this session was answered outside the stream. */
    void note(Command<?> answered, ReportedOutcome outcome) {
        boolean accepted = !outcome.isRejected();
        joined |= answered.join && accepted;
        if (answered.leave && accepted && leaveAsked) {
            leave();
        }
    }

    /** A join under way comes behind this, and takes part anew. */
    private void leave() {
        if (!window.hasJoin()) {
            left = true;
            over = true;
        }
    }
}
