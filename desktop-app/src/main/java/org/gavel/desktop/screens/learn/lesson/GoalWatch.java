package org.gavel.desktop.screens.learn.lesson;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.host.simulation.Transit;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * Watches a copy of a lesson's cluster until a student has reached the goal. It reads the nodes' logs and changes
 * nothing, so the run stays repeatable.
 */
final class GoalWatch {
    private final Goal goal;
    private final LessonCluster cluster;
    private final Runnable onReached;
    private final SimulatedNode auctioneer;
    private final List<SimulatedNode> followers;
    private final Uid highest;
    /** The followers that have stored the auctioneer's entry of the bid. */
    private final Set<SimulatedNode> stored = new HashSet<>();
    /** The nodes that had received that entry when the election nominated them. */
    private final Set<Uid> nominatedWithBid = new HashSet<>();

    /** The first auctioneer's entry of the lesson's last bid. A bid that is sent again gets another. */
    private LoggedBid entry;

    private boolean wasCommitted;
    private boolean isTokenLost;
    private boolean isReached;

    private GoalWatch(Goal goal, LessonCluster cluster, SimulatedNode auctioneer, Runnable onReached) {
        this.goal = goal;
        this.cluster = cluster;
        this.auctioneer = auctioneer;
        this.onReached = onReached;
        followers = cluster.world().followers(cluster.auctionId());
        highest = followers.stream().map(SimulatedNode::uid).max(Uid::compareTo).orElse(Uid.NOBODY);
    }

    /** Begins to watch. Without a running auction, no goal can be reached. */
    static void start(Goal goal, LessonCluster cluster, Runnable onReached) {
        cluster.auctioneer().ifPresent(auctioneer -> {
            GoalWatch watch = new GoalWatch(goal, cluster, auctioneer, onReached);
            cluster.world().traces(watch::onEvent);
            cluster.world().network().transits().onDrop(watch::onDrop);
            cluster.world().afterStepOfNode(watch::afterStep);
        });
    }

    private void onEvent(TraceEvent event) {
        if (event.is(TraceKind.NOMINATED)
                && stored.stream().anyMatch(node -> node.uid().equals(event.node()))) {
            nominatedWithBid.add(event.node());
        }
    }

    private void onDrop(Transit transit) {
        isTokenLost |= Wiretap.messagesIn(transit.bytes(), transit.bytes().length).stream()
                .anyMatch(message -> message instanceof Message.Token token
                        && token.candidate().equals(highest));
    }

    private void afterStep(SimulatedNode node) {
        if (isReached || !node.isAlive()) {
            return;
        }
        if (node == auctioneer) {
            followAuctioneer();
        } else if (followers.contains(node) && isReachedBy(node)) {
            isReached = true;
            onReached.run();
        }
    }

    private void followAuctioneer() {
        if (entry == null) {
            entry = cluster.lastBid()
                    .flatMap(bid -> bidsOf(auctioneer).stream()
                            .filter(logged -> logged.cents() == bid.cents()
                                    && logged.bidder().equals(bid.bidder().name()))
                            .findFirst())
                    .orElse(null);
        }
        ReplicatedGroup log = auctioneer.facts().auctionGroup();
        wasCommitted |= entry != null && log != null && log.committedIndex() >= entry.index();
    }

    private boolean isReachedBy(SimulatedNode follower) {
        boolean hasEntry = entry != null && bidsOf(follower).contains(entry);
        if (hasEntry) {
            stored.add(follower);
        }
        boolean leads = cluster.auctioneer().equals(Optional.of(follower));
        ReplicatedGroup log = follower.facts().auctionGroup();
        return switch (goal) {
            case BID_SURVIVES ->
                leads
                        && hasEntry
                        && !auctioneer.isAlive()
                        && !wasCommitted
                        && !nominatedWithBid.contains(follower.uid());
            case BID_OVERWRITTEN ->
                stored.contains(follower)
                        && !hasEntry
                        && log != null
                        && log.firstIndex() <= entry.index()
                        && log.lastIndex() >= entry.index();
            case TOKEN_LOST -> isTokenLost && leads && follower.uid().equals(highest);
        };
    }

    private List<LoggedBid> bidsOf(SimulatedNode node) {
        return LoggedBid.in(cluster.world(), node);
    }
}
