package org.gavel.node.server.api;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.state.AuctionStage;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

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

    private record Received(NodeRef from, Message.CopyReport content, long atMs) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    /** The latest report of each replica. */
    private final Map<Replica, Received> reports = new HashMap<>();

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
        if (responder != null && !context.isSelf(responder)) {
            for (AuctionGroup auction : auctions.all()) {
                ownReport(auction)
                        .ifPresent(report -> context.links().sendUnreliable(responder, auction.number(), report));
            }
        }
    }

    public void onReport(NodeRef from, Message.CopyReport report) {
        if (current.isKnownServer(from.peer())) {
            reports.put(
                    new Replica(from.peer(), report.auctionId()),
                    new Received(from, report, context.host().nowMs()));
        }
    }

    private Optional<Message.CopyReport> ownReport(AuctionGroup auction) {
        boolean unknownToManager = auction != null
                && current.ring() != null
                && (auction.isOver()
                        ? !isSettled(auction)
                        : auction.isAuctioneer() && current.ring().leader() == null);
        return Optional.ofNullable(auction)
                .flatMap(a -> a.pauseReport(health::isReachable))
                .or(() -> unknownToManager ? Optional.of(auction.committedReport()) : Optional.empty());
    }

    private boolean isSettled(AuctionGroup auction) {
        return current.ring()
                .state()
                .auction(auction.auctionId())
                .filter(entry -> entry.stage().isOver())
                .isPresent();
    }

    private Stream<Received> reports(DirectoryEntry auction) {
        return Stream.concat(
                        ownReport(auctions.byAuctionId(auction.auctionId()))
                                .map(report -> new Received(
                                        context.self(), report, context.host().nowMs()))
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
    Message.ActiveReport auctioneerReport(DirectoryEntry auction) {
        if (current.isManager()) {
            return current.desk().report(auction.auctionId());
        }
        return reports(auction)
                .filter(report -> report.content.missing().isEmpty()
                        && report.content.result().isEmpty())
                .max(Comparator.comparingLong(Received::atMs))
                .map(report -> new Message.ActiveReport(
                        auction.auctionId(),
                        0,
                        report.from,
                        List.of(),
                        report.content.priceCents(),
                        Uid.NOBODY,
                        report.content.leaderName(),
                        report.content.bids(),
                        report.content.leftMs(),
                        "running",
                        List.of()))
                .orElse(null);
    }

    /**
     * Returns the report of a paused auction, or null if the auction is not known to be paused. The report comes from
     * the replica with the most bids, or from the ring's log if none of the auction's nodes is reachable.
     */
    Message.CopyReport pauseReport(DirectoryEntry auction) {
        if (auction.stage().isOver()) {
            return null;
        }
        return reports(auction)
                .map(Received::content)
                .filter(report -> !report.missing().isEmpty())
                .max(Comparator.comparingLong(Message.CopyReport::bids))
                .orElseGet(() -> isUnreachable(auction)
                        ? new Message.CopyReport(
                                auction.auctionId(),
                                context.policy().keepsSilentVoters()
                                        ? auction.group().members().size()
                                        : auction.group().acceptors().size(),
                                auction.group().members(),
                                0,
                                "",
                                0,
                                0,
                                "")
                        : null);
    }

    private boolean isUnreachable(DirectoryEntry auction) {
        AuctionGroup own = auctions.byAuctionId(auction.auctionId());
        if (context.policy().keepsSilentVoters() && health.isManagerWithQuorum()) {
            // Every member is listed, whether or not it has a replica.
            return (own == null || own.group().configurations().isEmpty())
                    && auction.stage() == AuctionStage.RUNNING
                    && !current.desk().hasRecentReport(auction.auctionId());
        }
        return own == null
                && !auction.group().members().isEmpty()
                && auction.group().members().stream()
                        .allMatch(m -> context.isSelf(m)
                                || !health.isReachable(m)
                                || !current.ring().isMember(m.peer()));
    }
}
