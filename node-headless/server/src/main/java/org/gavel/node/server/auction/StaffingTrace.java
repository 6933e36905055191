package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Worded;

/** Traces the steps in which an auctioneer gets a new follower. */
final class StaffingTrace {
    /** A request that stays unmet is reported again after this time, because a watcher keeps only recent events. */
    private static final long REPEAT_MS = 15_000;

    private final NodeContext context;
    private final long group;
    private final Roster roster;

    /** The working members that the last request named. A request is repeated with every heartbeat. */
    private List<Uid> requested = List.of();

    private long tracedMs;
    private Configuration configuration;

    StaffingTrace(NodeContext context, long group, Roster roster) {
        this.context = context;
        this.group = group;
        this.roster = roster;
    }

    /** @param committed the configuration with which this node takes office, or null */
    void start(Configuration committed) {
        requested = List.of();
        configuration = committed;
    }

    void onRequested(NodeRef manager, List<Uid> working, List<Uid> lost) {
        long nowMs = context.host().nowMs();
        if ((!working.equals(requested) || nowMs - tracedMs > REPEAT_MS) && working.size() < AuctionGroup.MEMBERS) {
            tracedMs = nowMs;
            context.trace(() -> step(AuctionTraceKind.FOLLOWER_REQUESTED, manager, "asks the manager for a follower")
                    .naming(lost));
        }
        requested = working;
    }

    void onLearner(NodeRef learner) {
        context.trace(() -> step(TraceKind.LEARNER, learner, "sends the auction's log to " + learner));
    }

    void onCaughtUp(NodeRef learner) {
        requested = List.of();
        context.trace(() -> step(TraceKind.CAUGHT_UP, learner, learner + " has the auction's log"));
    }

    void onCommitted(Configuration committed) {
        Configuration former = configuration;
        configuration = committed;
        if (former == null || former.index() == committed.index()) {
            return;
        }
        for (Acceptor voter : committed.acceptors()) {
            if (!former.contains(voter.node().uid(), voter.logId())) {
                context.trace(() -> step(AuctionTraceKind.VOTE_GRANTED, voter.node(), voter.node() + " is a voter")
                        .about(committed.index()));
            }
        }
        for (Acceptor voter : former.acceptors()) {
            NodeRef node = voter.node();
            if (!committed.contains(node.uid()) && roster.isLiving(node.peer())) {
                context.trace(() -> step(AuctionTraceKind.VOTE_ENDED, node, node + " is no longer a voter")
                        .about(committed.index()));
            }
        }
    }

    private StepTrace step(Worded kind, NodeRef peer, String sentence) {
        return StepTrace.of(AuctionTraceSource.AUCTION, kind, group, peer, sentence);
    }
}
