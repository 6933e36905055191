package org.gavel.node.server.manager;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Placement;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * Staffs a lab (protocol.md sections 6, 8 and 9). Any node may join, a dead one is evicted, and auctions get idle
 * nodes. The manager steps down for an idle node that an election would choose, if that node reaches the others well.
 */
final class LabStaffing implements RingStaffing {
    /** Another node must have been the better manager for this many heartbeats. */
    private static final int BETTER_BEATS = 3;

    /** A manager steps down at most once in this time. */
    private static final long STEP_DOWN_PERIOD_MS = 10_000;

    /** It finishes its pending starts for at most this long. */
    private static final long DRAIN_MS = 2_000;

    private enum Timer {
        DRAINED
    }

    private final NodeContext context;
    private final NodeSettings settings;
    private final RingGroup<RingState> ring;
    private final BooleanSupplier isStarting;
    private final IdleNodes idle;
    private final AuctioneerReports reports;
    private final ReplacementDesk replacements;
    private final Placement placement;
    private final Rebalancer rebalancer;
    private final Timers<Timer> timers;
    private int betterBeats;
    private String stepDownReason = "";
    private long steppedDownMs = Long.MIN_VALUE / 2;

    LabStaffing(
            NodeContext context,
            NodeSettings settings,
            RingGroup<RingState> ring,
            BooleanSupplier isStarting,
            IdleNodes idle,
            AuctioneerReports reports,
            ReplacementDesk replacements) {
        this.context = context;
        this.settings = settings;
        this.ring = ring;
        this.isStarting = isStarting;
        this.idle = idle;
        this.reports = reports;
        this.replacements = replacements;
        placement = new Placement(context::machineOf);
        rebalancer = new Rebalancer(context, ring, idle);
        timers = new Timers<>(context.host(), timer -> stepDown());
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
        timers.cancelAll();
        betterBeats = 0;
    }

    /** The events of version 0.4 were labs whose nodes could serve several auctions. */
    @Override
    public void onView() {
        if (settings.eventTitle() != null && !ring.state().duties().sharesNodes()) {
            ring.group().propose(new DirectoryCommand.Share().toBytes(), 0);
        }
    }

    @Override
    public void beat(Runnable reviewView) {
        if (!ring.isPaused()) {
            ring.state().directory().auctionsRunning().stream()
                    .filter(auction -> auction.stage() == AuctionStage.RUNNING)
                    .filter(auction -> !reports.hasRecent(auction.auctionId()))
                    .forEach(replacements::releaseReserved);
        }
        lookForBetterManager();
    }

    // ---------------------------------------------------------------- stepping down

    private void lookForBetterManager() {
        boolean isUnsuitable = !isIdle(context.self()) || ring.election().isHalfConnected();
        NodeRef better = ring.view().nodes().stream()
                .filter(node -> !context.isSelf(node) && isIdle(node) && !ring.isDead(node.uid()))
                .max(Comparator.comparing(NodeRef::uid))
                .filter(node ->
                        isUnsuitable || node.uid().compareTo(context.self().uid()) > 0)
                .orElse(null);
        betterBeats = better == null || context.health().isSuspected(better) || ring.isPaused() ? 0 : betterBeats + 1;
        if (betterBeats > 0) {
            context.detector().fitness().ask(better, this::onBetterNodeFit);
        }
    }

    private void onBetterNodeFit() {
        long nowMs = context.host().nowMs();
        if (betterBeats >= BETTER_BEATS && !isDraining() && nowMs - steppedDownMs >= STEP_DOWN_PERIOD_MS) {
            steppedDownMs = nowMs;
            stepDownReason = reasonToStepDown();
            context.trace(
                    TraceProtocol.ELECTION,
                    TraceKind.DRAINING,
                    Links.RING_GROUP,
                    Uid.NOBODY,
                    stepDownReason + "; the manager finishes its pending requests and steps down");
            timers.set(Timer.DRAINED, isStarting.getAsBoolean() ? DRAIN_MS : 0);
        }
    }

    private String reasonToStepDown() {
        if (ring.election().isHalfConnected()) {
            return "the manager reaches most members only through others";
        }
        return isIdle(context.self())
                ? "an idle node has a higher ID"
                : "the manager serves an auction while another node is idle";
    }

    private boolean isIdle(NodeRef node) {
        return ring.state().duties().auctionOf(node.uid()).isEmpty();
    }

    @Override
    public boolean isDraining() {
        return timers.isRunning(Timer.DRAINED);
    }

    private void stepDown() {
        betterBeats = 0;
        ring.handOver(stepDownReason);
    }

    @Override
    public boolean isSettled() {
        return false;
    }

    // ---------------------------------------------------------------- an auction's members

    @Override
    public String refusal(DirectoryCommand.Start start) {
        int followers = settings.minFollowers();
        int free = idle.free().size();
        if (free > followers) {
            return null;
        }
        boolean isAnyBusy = !ring.state().directory().auctions().stream().allMatch(DirectoryEntry::freed);
        // If the item is unavailable, more nodes would not help, so that reason takes precedence.
        return ring.state()
                .directory()
                .startRefusal(start)
                .orElse("an auction needs at least " + (1 + followers) + " idle nodes (1 auctioneer and " + followers
                        + " followers), but " + Plurals.count(free, "is", "are")
                        + " free; if nodes are still starting, try again in a moment; otherwise start more nodes"
                        + (isAnyBusy ? ", or wait until an auction is over" : ""));
    }

    @Override
    public List<NodeRef> chooseMembers() {
        return ring.view().nodes().stream()
                .filter(placement.firstMembers(idle.free())::contains)
                .toList();
    }

    @Override
    public List<NodeRef> chooseAcceptors(List<NodeRef> members) {
        return placement.firstAcceptors(members);
    }

    @Override
    public List<NodeRef> firstMembers(DirectoryEntry auction) {
        return auction.group().members();
    }

    @Override
    public int acceptancesNeeded(DirectoryEntry auction) {
        return 1 + settings.minFollowers();
    }

    @Override
    public int acceptorsWanted() {
        return AuctionGroup.ACCEPTORS;
    }

    @Override
    public List<Uid> membersToRecord(AuctionMessage.ActiveReport report) {
        return report.members();
    }

    @Override
    public void onReport(DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        replacements.nameAgain(auction, report);
        rebalancer.onReport(auction, report);
    }

    @Override
    public void onNeedMember(NodeRef auctioneer, DirectoryEntry auction, AuctionMessage.NeedMember need) {
        replacements.onNeedMember(auctioneer, auction, need);
    }

    @Override
    public void onRefusal(NodeRef node, DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        replacements.replace(node, auction, report);
    }
}
