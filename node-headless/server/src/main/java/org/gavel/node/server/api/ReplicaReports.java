package org.gavel.node.server.api;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.messages.LogTail;
import org.gavel.protocol.monitor.Accounting;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.MonitorJson;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.MalformedException;

/**
 * Collects what the reachable replicas report about their auctions while machines are missing. The reports are only
 * shown to users; no protocol depends on them.
 *
 * <p>The ring's log cannot provide this information. An auction's own log records which replicas count, and an auction
 * continues and finishes whether or not the ring has a quorum.
 */
public final class ReplicaReports {
    /** A report is valid for this many heartbeats. It is repeated at every heartbeat. */
    private static final int VALID_BEATS = 3;

    private record Replica(PeerId node, String auctionId) {}

    private record Received(NodeRef from, AuctionMessage.CopyReport content, GroupReport group, long atMs) {}

    /**
     * An auction that lacks a quorum.
     *
     * @param missing the nodes of the voters that do not count
     */
    record Pause(GroupAccount account, KnownBids bids, int voters, List<NodeRef> missing) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    /** The latest report of each replica. */
    private final Map<Replica, Received> reports = new HashMap<>();

    /** The replicas of this node that had no working leader at the last heartbeat. */
    private Set<AuctionGroup> waiting = Set.of();

    ReplicaReports(NodeContext context, CurrentRing current, Auctions auctions, RingHealth health) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.health = health;
    }

    /** Drops outdated reports, and sends this node's reports to the node that answers clients. */
    public void beat() {
        NodeRef responder = health.responder();
        long staleMs = context.host().nowMs() - VALID_BEATS * context.settings().heartbeatMs();
        reports.values().removeIf(report -> report.atMs < staleMs);
        Set<AuctionGroup> waitingBefore = waiting;
        waiting = new HashSet<>();
        for (AuctionGroup auction : auctions.all()) {
            if (auction.reporter().isWaiting()) {
                waiting.add(auction);
                if (!waitingBefore.contains(auction)
                        && !auction.isOver()
                        && !auction.isAuctioneer()
                        && auction.group().isQuorumReachable()) {
                    continue; // This is probably an ordinary failover, which writing a report would delay.
                }
            }
            // A node that has lost the ring's log knows only the nodes of its auctions.
            List<NodeRef> receivers = current.view() == null
                    ? auction.members()
                    : Stream.ofNullable(responder).toList();
            ownReport(auction).ifPresent(report -> receivers.stream()
                    .filter(node -> !context.isSelf(node))
                    .forEach(node -> context.links().sendUnreliable(node, auction.number(), report)));
        }
    }

    public void onReport(NodeRef from, AuctionMessage.CopyReport report) {
        if (current.isKnownServer(from.peer())) {
            read(from, report)
                    .ifPresent(received -> reports.put(new Replica(from.peer(), report.auctionId()), received));
        }
    }

    private Optional<Received> read(NodeRef from, AuctionMessage.CopyReport report) {
        try {
            return Optional.of(new Received(
                    from,
                    report,
                    MonitorJson.readReport(report.group()),
                    context.host().nowMs()));
        } catch (MalformedException e) {
            context.trace(TraceProtocol.MONITOR, TraceKind.UNREADABLE, Links.NODE_GROUP, from.uid(), e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<AuctionMessage.CopyReport> ownReport(AuctionGroup auction) {
        boolean unknownToManager = auction != null
                && current.ring() != null
                && (auction.isOver()
                        ? !isSettled(auction)
                        : auction.isAuctioneer() && current.ring().leader() == null);
        return Optional.ofNullable(auction)
                .filter(own ->
                        unknownToManager || !own.isOver() && own.reporter().isWaiting())
                .map(own -> own.reporter().message(health::isReachable));
    }

    private boolean isSettled(AuctionGroup auction) {
        return current.ring()
                .state()
                .directory()
                .auction(auction.auctionId())
                .filter(entry -> entry.stage().isOver())
                .isPresent();
    }

    private Stream<Received> reports(DirectoryEntry auction) {
        return Stream.concat(
                        ownReport(auctions.byAuctionId(auction.auctionId()))
                                .flatMap(report -> read(context.self(), report))
                                .stream(),
                        reports.values().stream())
                .filter(report -> report.content.auctionId().equals(auction.auctionId()));
    }

    /** Adds the result that a replica has reported, if the ring has no quorum to record it. */
    DirectoryEntry withReportedResult(DirectoryEntry auction) {
        if (auction.stage().isOver() || current.ring().isLed()) {
            return auction;
        }
        return reports(auction)
                .map(report -> report.content.result())
                .filter(result -> !result.isEmpty())
                .findFirst()
                .map(result -> auction.withResult(AuctionStage.FINISHED, result))
                .orElse(auction);
    }

    /** Returns the auctioneer's latest report to the manager or the read-only responder, or null if there is none. */
    AuctionMessage.ActiveReport auctioneerReport(DirectoryEntry auction) {
        if (current.isManager()) {
            return current.auctionManager().reports().newest(auction.auctionId());
        }
        return reports(auction)
                .filter(report -> report.group.state() == GroupReport.State.SERVING
                        && report.content.result().isEmpty())
                .max(Comparator.comparingLong(Received::atMs))
                .map(report -> new AuctionMessage.ActiveReport(
                        auction.auctionId(),
                        0,
                        report.from,
                        List.of(),
                        report.content.priceCents(),
                        report.content.leader(),
                        report.content.leaderName(),
                        report.content.bids(),
                        report.content.leftMs(),
                        AuctioneerState.RUNNING,
                        List.of(),
                        "",
                        List.of()))
                .orElse(null);
    }

    /**
     * Returns an auctioneer that the ring has evicted, if this read-only responder is its follower. It cannot rejoin
     * without a manager, so its reports may never arrive here.
     */
    Optional<NodeRef> evictedAuctioneer(DirectoryEntry auction) {
        return Optional.ofNullable(auctions.byAuctionId(auction.auctionId()))
                .filter(own -> !current.isManager() && !context.policy().keepsSilentVoters())
                .flatMap(own -> own.reporter().workingAuctioneer())
                .filter(auctioneer -> !current.view().contains(auctioneer.peer()));
    }

    /** Returns nothing unless the auction is known to lack a quorum. */
    Optional<Pause> pauseOf(DirectoryEntry auction) {
        if (auction.stage().isOver() || hasNoSignOfAPause(auction.auctionId())) {
            return Optional.empty();
        }
        List<Received> heard = reports(auction)
                .filter(report -> report.group.replicas() != null
                        && report.content.result().isEmpty())
                .toList();
        if (heard.isEmpty() && !isUnreachable(auction)) {
            return Optional.empty();
        }
        List<Received> known = heard.isEmpty() ? List.of(fromDirectory(auction)) : heard;
        Map<NodeRef, GroupReport> groups = new LinkedHashMap<>();
        known.forEach(report -> groups.put(report.from, report.group));
        GroupAccount account = health.observer()
                .account(
                        new Accounting.Group(
                                auction.auctionId(), auction.assignment().group(), auction.auctionId()),
                        groups);
        List<NodeRef> missing = account.missing().stream()
                .flatMap(voter -> groups.values().stream()
                        .flatMap(GroupReport::rows)
                        .filter(row -> row.id().equals(voter.uid()))
                        .limit(1))
                .map(Replicas.Row::node)
                .toList();
        KnownBids bids = KnownBids.of(known.stream().map(Received::content).toList());
        int voters = heard.isEmpty() ? votersOf(auction) : account.voters().size();
        return account.lacksQuorum() ? Optional.of(new Pause(account, bids, voters, missing)) : Optional.empty();
    }

    /** This spares the merge during an ordinary failover, in which every client asks. */
    private boolean hasNoSignOfAPause(String auctionId) {
        AuctionGroup own = auctions.byAuctionId(auctionId);
        return own != null
                && !own.group().configurations().isEmpty()
                && !own.reporter().lacksQuorum(health::isReachable)
                && reports.keySet().stream().noneMatch(replica -> replica.auctionId.equals(auctionId));
    }

    /** Returns true if the auction lacks a quorum, and this node has not reported that it still leads it. */
    boolean isWaitingWithout(DirectoryEntry auction, NodeRef node) {
        boolean isReporting =
                current.isManager() && current.auctionManager().reports().hasRecent(auction.auctionId());
        return !isReporting
                && pauseOf(auction)
                        .filter(pause -> pause.account().state() == GroupState.PAUSED
                                && !pause.account().leader().equals(node.uid()))
                        .isPresent();
    }

    /** Stands in for the reports if there are none. This node knows only that it has no log itself. */
    private Received fromDirectory(DirectoryEntry auction) {
        List<NodeRef> others = auction.group().members().stream()
                .filter(node -> !context.isSelf(node))
                .toList();
        List<NodeRef> nodes = others.isEmpty() ? auction.group().members() : others;
        Replicas replicas = Replicas.unheard(
                nodes,
                Math.min(votersOf(auction), nodes.size()),
                node -> !context.policy().keepsSilentVoters() && isOtherInReach(node),
                context::isSelf);
        return new Received(
                context.self(),
                new AuctionMessage.CopyReport(auction.auctionId(), "", 0, "", 0, 0, "", Uid.NOBODY, LogTail.NONE),
                new GroupReport(GroupReport.State.LEADERLESS, Uid.NOBODY, 0, 0, replicas),
                context.host().nowMs());
    }

    private int votersOf(DirectoryEntry auction) {
        return context.policy().keepsSilentVoters()
                ? auction.group().members().size()
                : auction.group().acceptors().size();
    }

    private boolean isUnreachable(DirectoryEntry auction) {
        AuctionGroup own = auctions.byAuctionId(auction.auctionId());
        if (context.policy().keepsSilentVoters() && health.isManagerWithQuorum()) {
            // Every member is listed, whether or not it has a replica.
            return (own == null || own.group().configurations().isEmpty())
                    && auction.stage() == AuctionStage.RUNNING
                    && !current.auctionManager().reports().hasRecent(auction.auctionId());
        }
        // One member cannot elect, and it would have reported if it had a log.
        List<NodeRef> inReach =
                auction.group().members().stream().filter(this::isOtherInReach).toList();
        boolean isAlone = inReach.size() == 1
                && !context.policy().keepsSilentVoters()
                && !inReach.get(0).uid().equals(auction.group().active());
        return own == null && !auction.group().members().isEmpty() && (inReach.isEmpty() || isAlone);
    }

    private boolean isOtherInReach(NodeRef node) {
        return !context.isSelf(node)
                && health.isReachable(node)
                && current.ring().isMember(node.peer());
    }
}
