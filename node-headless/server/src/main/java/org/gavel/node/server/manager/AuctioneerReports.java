package org.gavel.node.server.manager;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctioneerState;

/** Holds what the auctioneers have reported to this manager. A new manager starts without any of it. */
public final class AuctioneerReports {
    /** An auctioneer that still leads has reported to a new manager after this many heartbeats. */
    private static final int UNREPORTED_BEATS = 3;

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final Map<String, AuctionMessage.ActiveReport> reports = new LinkedHashMap<>();

    /** When each auction was last known to sell, or else when this manager began. */
    private final Map<String, Long> sellingAtMs = new LinkedHashMap<>();

    /** When each auction's auctioneer last reported, or else when this manager began. */
    private final Map<String, Long> heardAtMs = new LinkedHashMap<>();

    AuctioneerReports(NodeContext context, RingGroup<RingState> ring) {
        this.context = context;
        this.ring = ring;
    }

    void start() {
        ring.state().directory().auctionsRunning().stream()
                .filter(a -> a.stage() != AuctionStage.ASSIGNED)
                .forEach(a -> sellingAtMs.put(a.auctionId(), context.host().nowMs()));
        heardAtMs.putAll(sellingAtMs);
    }

    void stop() {
        reports.clear();
        sellingAtMs.clear();
        heardAtMs.clear();
    }

    void beat() {
        reports.values().forEach(this::noteWhoSells);
        List.of(reports, sellingAtMs, heardAtMs).forEach(table -> table.keySet().removeIf(this::isForgotten));
    }

    /** Returns true if no node serves the auction any more. */
    boolean isForgotten(String auctionId) {
        return ring.state()
                .directory()
                .auction(auctionId)
                .map(DirectoryEntry::freed)
                .orElse(true);
    }

    /** Stores a report against which there is no {@link #objection}. */
    void add(AuctionMessage.ActiveReport report) {
        reports.put(report.auctionId(), report);
        heardAtMs.put(report.auctionId(), context.host().nowMs());
        noteWhoSells(report);
    }

    private void noteWhoSells(AuctionMessage.ActiveReport report) {
        if (sells(report)) {
            sellingAtMs.put(report.auctionId(), context.host().nowMs());
        } else if (report.state() == AuctioneerState.PAUSED) {
            sellingAtMs.remove(report.auctionId());
        }
    }

    /** Returns the newest report of an auction's auctioneer, or null. */
    public AuctionMessage.ActiveReport newest(String auctionId) {
        return reports.get(auctionId);
    }

    /** Returns true if the auctioneer's last report is not yet outdated. */
    public boolean hasRecent(String auctionId) {
        return isRecent(heardAtMs.get(auctionId));
    }

    /** Returns why a report does not count, or null. The group may have elected a node that the ring has replaced. */
    String objection(NodeRef from, DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        AuctionMessage.ActiveReport newest = reports.get(auction.auctionId());
        long known = Math.max(auction.group().epoch(), newest == null ? 0 : newest.epoch());
        if (!report.active().sameStart(from) || !ring.isMember(from.peer())) {
            return "the sender reports for another node or is not a member of the ring";
        }
        if (report.epoch() < known) {
            return "epoch " + report.epoch() + " is older than the current epoch " + known;
        }
        boolean another = report.epoch() == known && !isAuctioneer(from, auction);
        return another
                ? "another node leads epoch " + known
                : ring.state()
                        .duties()
                        .busyElsewhere(from, auction)
                        .map(other -> "the sender serves " + other.auctionId())
                        .orElse(null);
    }

    /** Returns true if the node is the auctioneer by the newest report, or else by the ring's log. */
    boolean isAuctioneer(NodeRef node, DirectoryEntry auction) {
        AuctionMessage.ActiveReport newest = reports.get(auction.auctionId());
        if (newest != null && newest.epoch() >= auction.group().epoch()) {
            return newest.active().sameStart(node);
        }
        NodeRef named = auction.group().activeNode();
        return named == null ? auction.group().active().equals(node.uid()) : named.sameStart(node);
    }

    /** Returns true if the last auctioneer is alive and still reports. A deposed one may be alive, but is silent. */
    boolean isLed(DirectoryEntry auction) {
        AuctionMessage.ActiveReport report = reports.get(auction.auctionId());
        NodeRef active = report != null ? report.active() : auction.group().activeNode();
        return active != null && lives(active) && isRecent(heardAtMs.get(auction.auctionId()));
    }

    /** Returns true if the auction sold a moment ago or this manager is new, and one of its nodes may be leading it. */
    boolean mayBeLed(DirectoryEntry auction) {
        return isRecent(sellingAtMs.get(auction.auctionId()))
                && !auction.group().everNamed().stream().allMatch(ring::isKnownEnded);
    }

    /** Returns true if a living auctioneer reports that it can commit. It may be about to open the auction. */
    boolean isSelling(String auctionId) {
        return reports.containsKey(auctionId) && sells(reports.get(auctionId));
    }

    private boolean sells(AuctionMessage.ActiveReport report) {
        return report.state() != AuctioneerState.PAUSED
                && lives(report.active())
                && isRecent(heardAtMs.get(report.auctionId()));
    }

    /**
     * Returns true if the node is a follower whose living auctioneer names it. One that was only assigned may never
     * arrive.
     */
    boolean isVouchedFor(NodeRef node) {
        List<DirectoryEntry> served = ring.state().duties().auctionsOf(node);
        return served.stream().noneMatch(auction -> auction.group().active().equals(node.uid()))
                && served.stream().anyMatch(auction -> answersFor(auction, node));
    }

    private boolean answersFor(DirectoryEntry auction, NodeRef follower) {
        NodeRef active = auction.group().activeNode();
        AuctionMessage.ActiveReport report = reports.get(auction.auctionId());
        return active != null && (report == null || report.members().contains(follower.uid())) && lives(active);
    }

    private boolean isRecent(Long atMs) {
        return atMs != null
                && context.host().nowMs() - atMs
                        < UNREPORTED_BEATS * context.settings().heartbeatMs();
    }

    private boolean lives(NodeRef node) {
        return ring.isMember(node.peer()) && !ring.isDead(node.uid());
    }
}
