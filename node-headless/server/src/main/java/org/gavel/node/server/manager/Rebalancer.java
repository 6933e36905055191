package org.gavel.node.server.manager;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Placement;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * Moves a follower to another machine when that lets its auction survive the loss of any one (protocol.md section 9).
 * The manager only gives the follower's place to an idle node. The auctioneer keeps the follower as an acceptor until
 * that node has caught up, as in any replacement.
 */
final class Rebalancer {
    /** A node must have been a member for this many heartbeats, so a machine that comes and goes causes no move. */
    private static final int STAY_HEARTBEATS = 3;

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final IdleNodes idle;
    private final Placement placement;

    Rebalancer(NodeContext context, RingGroup<RingState> ring, IdleNodes idle) {
        this.context = context;
        this.ring = ring;
        this.idle = idle;
        placement = new Placement(context::machineOf);
    }

    void onReport(DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        if (isSteady(auction, report)) {
            placement
                    .nextMove(
                            auction.group().members(),
                            report.active(),
                            idle.candidatesFor(auction).stream()
                                    .filter(this::hasStayed)
                                    .toList(),
                            ring.view().nodes())
                    .ifPresent(move -> propose(auction, move));
        }
    }

    /** The time counts from the node's joining, so neither an earlier move nor a new manager restarts it. */
    private boolean hasStayed(NodeRef node) {
        long stayedAtMs = ring.memberSinceMs(node.peer())
                + STAY_HEARTBEATS * context.settings().heartbeatMs();
        return context.health()
                .lastMessageMs(node.peer())
                .filter(heardMs -> heardMs >= stayedAtMs)
                .isPresent();
    }

    /** Returns true if the group is full and commits, and the auctioneer and the ring agree on its members. */
    private boolean isSteady(DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        List<NodeRef> members = auction.group().members();
        return auction.stage() == AuctionStage.RUNNING
                && AuctionStatus.reportedAs(report.state()).isServed()
                && !idle.isUnderWay(auction.auctionId())
                && members.size() == AuctionGroup.MEMBERS
                && report.members().size() == AuctionGroup.MEMBERS
                && members.stream()
                        .allMatch(m ->
                                report.members().contains(m.uid()) && ring.isMember(m.peer()) && !ring.isDead(m.uid()));
    }

    private void propose(DirectoryEntry auction, Placement.Move move) {
        List<NodeRef> members = new ArrayList<>(auction.group().members());
        members.remove(move.leaving());
        members.add(move.joining());
        String auctionId = auction.auctionId();
        if (idle.propose(auctionId, List.of(move.joining()), new DirectoryCommand.Members(auctionId, members))) {
            String sentence = "replaces " + move.leaving() + " with " + move.joining() + " to spread " + auctionId
                    + " over more machines";
            if (context.host().tracing()) {
                context.host()
                        .trace(StepTrace.of(
                                        TraceProtocol.RING,
                                        TraceKind.REBALANCED,
                                        auction.assignment().group(),
                                        move.joining(),
                                        sentence)
                                .naming(List.of(move.leaving().uid()))
                                .at(context.host().wallClockMs(), context.self().uid()));
            }
        }
    }
}
