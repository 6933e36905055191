package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.replication.ReplicatedGroup;

/**
 * Keeps the manager informed about an auction while this node is its auctioneer, and finally asks it to free the group.
 */
final class ManagerReports {
    private enum Timer {
        LINGER
    }

    private final NodeContext context;
    private final Auctions.Listener node;
    private final AuctionReplica replica;
    private final Roster roster;
    private final Staffing replacement;
    private final ReplicatedGroup log;
    private final Timers<Timer> timers;

    /** The manager that received the latest report, or null if none has. */
    private NodeRef reportedTo;

    private List<Uid> reportedAcceptors = List.of();
    private List<Uid> reportedVoters = List.of();

    private boolean serving;

    ManagerReports(
            NodeContext context, Auctions.Listener node, AuctionReplica replica, Roster roster, Staffing replacement) {
        this.context = context;
        this.node = node;
        this.replica = replica;
        this.roster = roster;
        this.replacement = replacement;
        log = replica.log();
        timers = new Timers<>(context.host(), timer -> askToBeFreed());
    }

    void start() {
        serving = true;
    }

    void stop() {
        serving = false;
        timers.cancelAll();
    }

    /** Reports to a new manager, which does not know the price yet. */
    void reportIfManagerChanged() {
        NodeRef manager = node.inm();
        if (manager != null && (reportedTo == null || !reportedTo.sameStart(manager))) {
            reportToManager();
        }
    }

    /** The manager judges from the acceptors which failures the auction survives, so it must not rely on old ones. */
    void reportIfAcceptorsChanged() {
        if (serving && !reportedAcceptors.containsAll(livingAcceptors())) {
            reportToManager();
        }
    }

    /**
     * Asks for the group to be freed: at once if all clients have the end, and else after {@link Auctioneer#LINGER_MS}.
     */
    void onSettled(boolean haveClientsTheEnd) {
        if (haveClientsTheEnd) {
            timers.set(Timer.LINGER, 0);
        } else {
            timers.setIfIdle(Timer.LINGER, Auctioneer.LINGER_MS);
        }
    }

    private void askToBeFreed() {
        sendReport(AuctioneerState.OVER);
        timers.set(Timer.LINGER, context.settings().heartbeatMs());
    }

    /** Returns the acceptors of the committed configuration that are alive and have their replica. */
    private List<Uid> livingAcceptors() {
        return log.committedConfiguration().acceptors().stream()
                .filter(a -> roster.isLiving(a.node().peer()) && !log.replicas().isGone(a))
                .map(a -> a.node().uid())
                .toList();
    }

    boolean reportVotersIfChanged() {
        boolean isChanged = !reportedVoters.equals(replacement.settledVoters());
        if (isChanged) {
            reportToManager();
        }
        return isChanged;
    }

    void reportToManager() {
        if (serving) {
            sendReport(reportedState());
        }
    }

    private AuctioneerState reportedState() {
        if (replica.state().isInBreak()) {
            return AuctioneerState.BREAK;
        }
        return switch (replica.state().phase()) {
            case PENDING -> AuctioneerState.PENDING;
            case RUNNING -> AuctioneerState.RUNNING;
            case CLOSED -> AuctioneerState.CLOSED;
        };
    }

    /**
     * Sends a report. An auction that has ended is never reported as paused: it needs no quorum, and its nodes should
     * be freed.
     */
    private void sendReport(AuctioneerState state) {
        NodeRef manager = node.inm();
        if (manager != null) {
            reportedTo = manager;
            reportedAcceptors = livingAcceptors();
            reportedVoters = replacement.settledVoters();
            Standing standing = replica.state().standing();
            context.links()
                    .send(
                            manager,
                            replica.number(),
                            new AuctionMessage.ActiveReport(
                                    replica.auctionId(),
                                    log.epoch(),
                                    context.self(),
                                    roster.living().stream().map(NodeRef::uid).toList(),
                                    standing.priceCents(),
                                    standing.leader(),
                                    standing.leaderName(),
                                    standing.bids(),
                                    Math.max(
                                            0,
                                            standing.endsAtMs()
                                                    - replica.state()
                                                            .clockMs(replica.clock()
                                                                    .nowMs())),
                                    replica.isPaused() && !replica.isOver() ? AuctioneerState.PAUSED : state,
                                    reportedAcceptors,
                                    replica.state().isSale()
                                            ? replica.state().terms().item().title()
                                            : "",
                                    reportedVoters));
        }
    }
}
