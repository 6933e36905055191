package org.gavel.protocol.monitor;

import org.gavel.protocol.wire.Worded;

/** The kinds of trace events that the auction house adds to those of the stack. Files store their words. */
public enum AuctionTraceKind implements Worded {
    /** The manager has asked nodes to run an auction. The peer is the client, and the facts name the nodes. */
    START_ASSIGNED,
    /** The manager has told the client that its auction runs. */
    START_ANSWERED,
    /** An auctioneer has asked the manager for a follower. The facts name the followers that it has lost. */
    FOLLOWER_REQUESTED,
    /** A committed configuration has made the peer a voter. */
    VOTE_GRANTED,
    /** A committed configuration has taken the vote from the peer, although that is alive. */
    VOTE_ENDED,
    /** The auctioneer has answered a client that searches for it. */
    LOOKUP_ANSWERED,
    /** A client follows the log. The facts have the index from which it resumes, or 0 if it has got a snapshot. */
    CLIENT_ATTACHED,
    /** A client has sent a command again that the log already has. */
    COMMAND_REPEATED,
    /** A node of an auction has sent the result to the manager. */
    RESULT_REPORTED,
    /** The manager has proposed an auction's result to the ring's log. */
    RESULT_ACCEPTED,
    CATALOGUE_DOWN,
    CATALOGUE_UP,
    CATALOGUE_INVALID,
    CATALOGUE_CONFLICT,
    /** A deliberately broken protocol has lost an accepted bid. The event's facts identify the entry. */
    BID_LOST;

    private final String word = Worded.super.word().replace('_', '-');

    @Override
    public String word() {
        return word;
    }
}
