package org.gavel.protocol.client.requests;

import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.messages.AuctionMessage;

/**
 * Makes a client prefer a ring that has a quorum to one that has none, such as a node left from a rehearsal. A lookup
 * reply names a manager only if its ring has a quorum. Such a reply counts at once. Any other counts only after
 * repeated lookups have found no ring with a quorum.
 */
final class QuorumPreference {
    /** How long a client looks for a ring with a quorum. Lookups go out after 0, 100, 300 and 700 ms. */
    static final long SEARCH_MS = 600;
    /** A ring with a quorum that has answered this recently is still expected, and an older search is repeated. */
    static final long RECENT_MS = 2_000;
    /** A ring that has lost its manager elects another within this time, so its clients stay with it. */
    static final long ELECTION_MS = 10_000;

    /** Replies that arrive this close together answer the same lookup. */
    private static final long SAME_LOOKUP_MS = 100;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Host host;
    private final long searchMs;
    private long quorumReplyMs = NEVER;
    private long quorumInstanceId;
    private long ownQuorumReplyMs = NEVER;
    private long noQuorumReplyMs = NEVER;
    private long searchingSinceMs;
    private long bothSidesMs = NEVER;

    QuorumPreference(Host host, ClientSettings settings) {
        this.host = host;
        searchMs = settings.timeoutMs() == 0 ? SEARCH_MS : Math.min(SEARCH_MS, settings.timeoutMs() / 4);
    }

    static boolean hasQuorum(AuctionMessage.LookupReply reply) {
        return reply.inm() != null;
    }

    void onReply(AuctionMessage.LookupReply reply) {
        long nowMs = host.nowMs();
        if (hasQuorum(reply)) {
            quorumReplyMs = nowMs;
            quorumInstanceId = reply.view().foundation();
        } else {
            boolean isNews = nowMs - noQuorumReplyMs > RECENT_MS || ownQuorumReplyMs > noQuorumReplyMs;
            searchingSinceMs = isNews ? nowMs : searchingSinceMs;
            noQuorumReplyMs = nowMs;
        }
        if (nowMs - Math.min(quorumReplyMs, noQuorumReplyMs) < SAME_LOOKUP_MS) {
            bothSidesMs = nowMs;
        }
    }

    /**
     * True if this reply has no quorum behind it, while the client also reaches a side of the network that has one. An
     * overloaded node answers old lookups, so a ring that had a quorum a moment ago gets the time of a search to show
     * it again.
     */
    boolean isFromMinority(AuctionMessage.LookupReply reply) {
        long nowMs = host.nowMs();
        return !hasQuorum(reply)
                && (nowMs - bothSidesMs < RECENT_MS || trustsOwnRing() && nowMs - searchingSinceMs < searchMs);
    }

    /** Records that the ring that the client uses has answered with a quorum. */
    void onOwnQuorum() {
        ownQuorumReplyMs = host.nowMs();
    }

    /** True if the ring that the client uses had a quorum a moment ago, and may only be electing a manager. */
    boolean trustsOwnRing() {
        return host.nowMs() - ownQuorumReplyMs < ELECTION_MS;
    }

    /** True if this reply has no quorum behind it, and a ring that has one has answered or may still answer. */
    boolean mayFindBetterThan(AuctionMessage.LookupReply reply) {
        long nowMs = host.nowMs();
        boolean betterReplied = nowMs - quorumReplyMs < RECENT_MS
                && quorumInstanceId != reply.view().foundation();
        return !hasQuorum(reply) && (betterReplied || nowMs - searchingSinceMs < searchMs);
    }
}
