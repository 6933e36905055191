package org.gavel.protocol.client.requests;

import java.util.List;
import java.util.function.Supplier;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Lateness;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Message;

/**
 * Broadcasts one question, 'where is the cluster' or 'where is the active of this auction', until it is stopped: at once, then after
 * growing pauses (protocol.md section 4).
 */
public final class Lookup {
    /** Pauses between the broadcasts of a first search; the last one repeats. They stay short while a silent manager would be replaced. */
    static final long[] PAUSES_MS = {100, 200, 200, 200, 200, 200, 200, 400, 400, 400, 400, 1_000};
    /** After a crash hint a successor is due within a few hundred ms: ask densely at first, so that a bid need not wait for a pause. */
    static final long[] HURRIED_PAUSES_MS = {50, 50, 50, 50, 50, 50, 100, 100, 100, 200, 400, 1_000};

    /** Broadcasts without an answer, after which those who are known are asked one by one: a firewall, or a dead seed, may stand between. */
    static final int UNANSWERED = 4;
    /** After this many, a client that has never found a node asks which other clusters there are, so that it can name them. */
    private static final int SURVEY_FROM = 2;

    /** A slow node is not asked again before it can have answered: pauses last at least this many of its round trips. */
    private static final int ROUND_TRIPS_PER_PAUSE = 4;
    private static final long LATENESS_HALF_LIFE_MS = 15_000;

    private final Host host;
    private final Links links;
    private final LookupBudget budget;
    private final String auctionId;
    private final Supplier<List<NodeRef>> known;
    private final Supplier<NodeRef> awaited;
    private final Lateness lateness = new Lateness(LATENESS_HALF_LIFE_MS);
    private Host.Cancellable next;
    private long requestId;
    private long[] pausesMs;
    private int round;
    private int unanswered;
    /** When this search began, or -1 once the awaited node has answered it. */
    private long awaitedSinceMs = -1;

    /**
     * @param auctionId null: just the cluster
     * @param known     servers that were heard of
     * @param awaited   the node that answered last time, or null
     */
    public Lookup(Host host, Links links, LookupBudget budget, String auctionId, Supplier<List<NodeRef>> known, Supplier<NodeRef> awaited) {
        this.host = host;
        this.links = links;
        this.budget = budget;
        this.auctionId = auctionId;
        this.known = known;
        this.awaited = awaited;
    }

    /** Records how long the awaited node has needed for an answer. A link measures no round trip while it retransmits. */
    void onAnswerAfter(long ms) {
        lateness.add(Math.min(ms, PAUSES_MS[PAUSES_MS.length - 1]), host.nowMs());
    }

    /** The awaited node is alive and only slow. Asking it and the other known nodes as densely would make it slower still. */
    public void onAwaitedAnswer(long answeredId) {
        unanswered = 0;
        if (answeredId == requestId && awaitedSinceMs >= 0) {
            onAnswerAfter(host.nowMs() - awaitedSinceMs);
            awaitedSinceMs = -1;
        }
    }

    long latenessMs() {
        return lateness.at(host.nowMs());
    }

    /** Asks at once and goes on asking; asking already, it does nothing. */
    public void start(boolean hurried) {
        if (next == null) {
            pausesMs = hurried ? HURRIED_PAUSES_MS : PAUSES_MS;
            round = 0;
            awaitedSinceMs = host.nowMs();
            // Consecutive IDs get consecutive pages of the members, so a client soon knows every node that could relay.
            requestId = requestId == 0 ? host.random() : requestId + 1;
            ask();
        }
    }

    /** Whom it found turned us away: goes on with its pauses where they stood, else a house that names the wrong one would be asked as densely for ever. */
    public void goOn(boolean hurried) {
        if (round == 0) {
            start(hurried);
        } else if (next == null) {
            next = budget.schedule(pauseMs(), this::ask);
        }
    }

    /** It has found what it looked for: the next one is another search. */
    public void conclude() {
        stop();
        round = 0;
    }

    public void stop() {
        unanswered = 0;
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void ask() {
        Message question = new AuctionMessage.Lookup(requestId, auctionId, null);
        links.broadcast(Links.NODE_GROUP, question);
        if (unanswered >= SURVEY_FROM && known.get().isEmpty()) {
            host.survey();
        }
        if (unanswered++ >= UNANSWERED) {
            known.get().forEach(server -> links.sendUnreliable(server, Links.NODE_GROUP, question));
        }
        round++;
        next = budget.schedule(pauseMs(), this::ask);
    }

    /** After the asks so far. */
    private long pauseMs() {
        NodeRef node = awaited.get();
        long leastMs = node == null ? 0 : Math.min(pausesMs[pausesMs.length - 1], ROUND_TRIPS_PER_PAUSE * links.roundTripMicros(node) / 1_000);
        return Math.max(Math.max(leastMs, latenessMs()), pausesMs[Math.min(round, pausesMs.length) - 1]);
    }
}
