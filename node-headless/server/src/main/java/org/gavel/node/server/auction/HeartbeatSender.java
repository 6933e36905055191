package org.gavel.node.server.auction;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Message;

/**
 * Builds and sends an auction's heartbeats, which carry the sender's log position and the auction time. Members get the
 * last time at which a quorum was responding, because a successor continues from that time. Clients get the current
 * time.
 */
final class HeartbeatSender {
    private final NodeContext context;
    private final long number;
    private final ReplicatedGroup log;
    private final AuctionClock clock;
    private final Roster roster;
    private final Supplier<ViewId> view;

    HeartbeatSender(NodeContext context, AuctionReplica replica, Roster roster, Supplier<ViewId> view) {
        this.context = context;
        this.roster = roster;
        this.view = view;
        number = replica.number();
        log = replica.log();
        clock = replica.clock();
    }

    /** Sends the auctioneer's heartbeat, which lists the living members. */
    void sendToFollowers() {
        Message beat = auctioneersHeartbeat();
        otherMembers().forEach(to -> context.links().sendUnreliable(to, number, beat));
    }

    /** The followers can replace a paused auctioneer only when they all know of the pause. */
    void announcePause() {
        Message beat = auctioneersHeartbeat();
        otherMembers().forEach(to -> context.links().sendThrice(to, number, beat));
    }

    private Message auctioneersHeartbeat() {
        return heartbeat(
                clock.heardMs(), roster.living().stream().map(NodeRef::uid).toList());
    }

    /** Sends a follower's heartbeat. */
    void sendTo(NodeRef node) {
        context.links().sendUnreliable(node, number, heartbeat(clock.heardMs(), List.of()));
    }

    void sendToClient(NodeRef client) {
        context.links().sendUnreliable(client, number, heartbeat(clock.nowMs(), List.of()));
    }

    /** Returns the living members other than this node. */
    Stream<NodeRef> otherMembers() {
        return roster.living().stream().filter(m -> !context.isSelf(m));
    }

    private Message heartbeat(long timeMs, List<Uid> members) {
        return new Message.Heartbeat(
                view.get(), log.epoch(), log.lastIndex(), log.committedIndex(), timeMs, members, log.isPausedLeader());
    }
}
