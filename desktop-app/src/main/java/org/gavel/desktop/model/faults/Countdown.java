package org.gavel.desktop.model.faults;

import java.util.Optional;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Served;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;

/**
 * The countdown of one auction. It runs only while the nodes' own auction time does, which is while an auctioneer can
 * commit (protocol.md, section 9).
 *
 * <p>The nodes resume from the time in the last heartbeat that a quorum stored, which is a few seconds earlier than the
 * moment at which they stopped. The countdown does not jump back by those seconds: it keeps its value until the nodes'
 * clock has reached it, so it never shows more time than bidders have. Used on one thread.
 */
public final class Countdown {
    /** The time left of an auction for which no node has reported one. */
    public static final long UNKNOWN = -1;

    /** An auctioneer's clock stops when its heartbeat is this late. */
    private static final long LATE_MS = 500;
    /**
     * The most that the nodes' clock can be set back: the stored time is up to two heartbeats old, and a silent
     * auctioneer is noticed one heartbeat and a little later.
     */
    private static final long SETBACK_MAX_MS = 4 * ClusterModel.HEARTBEAT_MS;
    /** Reports are fetched once a second, so their ages differ by this much. A larger gain extends the auction. */
    private static final long JITTER_MS = 1_200;
    /** A new auctioneer's time reaches the app within this time. */
    private static final long FIRST_REPORT_MS = 2 * ClusterModel.HEARTBEAT_MS;

    private long shownMs = UNKNOWN;
    private long reportedLeftMs = UNKNOWN;
    private long reportedAtMs = Long.MIN_VALUE;
    private long listedLeftMs = UNKNOWN;
    private long stoppedAtMs = Long.MIN_VALUE;
    private long resumingUntilMs = Long.MIN_VALUE;
    private Uid auctioneer;
    private boolean stopped;
    private boolean catchingUp;

    /**
     * Moves the countdown to the view's moment. Call this on every tick.
     *
     * @param info the auction as the manager last listed it
     * @param leftMs the newest time left that the caller knows, or {@link #UNKNOWN}; it counts only if the auctioneer's
     *     own status has none
     * @param atMs when that time arrived, by the feed's clock
     * @return the time left to show, or {@link #UNKNOWN}
     */
    public long update(AuctionInfo info, long leftMs, long atMs, ClusterView view) {
        return reportingAuctioneer(info, view)
                .map(node -> advance(
                        info, node.status().details().auctionLog().endsInMs(), view.nowMs() - node.seenMsAgo(), view))
                .orElseGet(() -> advance(info, leftMs, atMs, view));
    }

    /** Moves the countdown like {@link #update}, with a time from the auctioneer's own latest event. */
    public long updateFromEvent(AuctionInfo info, long leftMs, long atMs, ClusterView view) {
        boolean isNewest = reportingAuctioneer(info, view)
                .filter(node -> view.nowMs() - node.seenMsAgo() > atMs)
                .isEmpty();
        return isNewest ? advance(info, leftMs, atMs, view) : update(info, leftMs, atMs, view);
    }

    private static Optional<NodeView> reportingAuctioneer(AuctionInfo info, ClusterView view) {
        Uid leader = view.accounts().auction(info).map(GroupAccount::leader).orElse(Uid.NOBODY);
        return NodeView.perAuction(view.node(leader).stream().toList()).stream()
                .filter(node -> Served.by(node.status()).isThatOf(info))
                .findFirst()
                .filter(node -> StatusReports.ofAuction(node.status())
                        .filter(GroupReport::isPaused)
                        .isEmpty())
                .filter(node -> node.status().details() != null
                        && node.status().details().auctionLog() != null
                        && node.status().details().auctionLog().endsInMs() != null);
    }

    /** Returns whether the auctioneer itself reports that it is taking bids, whatever the manager has last said. */
    public static boolean isRunning(AuctionInfo info, ClusterView view) {
        return reportingAuctioneer(info, view).isPresent() && !standsStill(info, view);
    }

    private long advance(AuctionInfo info, long leftMs, long atMs, ClusterView view) {
        // A failover may be over between two ticks, so a new auctioneer is a sign of a stop too.
        Uid present = view.group(info.auctionId()).map(GroupView::active).orElse(Uid.NOBODY);
        if (auctioneer != null && !present.equals(auctioneer)) {
            resumingUntilMs = view.nowMs() + FIRST_REPORT_MS;
        }
        auctioneer = present;
        if (standsStill(info, view)) {
            stopped = true;
            stoppedAtMs = view.nowMs();
            shownMs = shownMs == UNKNOWN ? leftMs : shownMs;
            return shownMs;
        }
        // A time from before a stop would count the stop as elapsed.
        boolean recent = leftMs != UNKNOWN && atMs > stoppedAtMs && atMs >= reportedAtMs;
        // The manager repeats an auctioneer's report until the next heartbeat. Only its first arrival dates it.
        boolean repeated = leftMs == reportedLeftMs
                || leftMs == listedLeftMs && reportingAuctioneer(info, view).isEmpty();
        if (recent && (stopped || !repeated)) {
            reportedLeftMs = leftMs;
            reportedAtMs = atMs;
        } else if (stopped || reportedLeftMs == UNKNOWN) {
            return shownMs;
        }
        listedLeftMs = info.bidding().endsInMs();
        long nodesLeftMs = Math.max(0, reportedLeftMs - Math.max(0, view.nowMs() - reportedAtMs));
        long setbackMs = nodesLeftMs - shownMs;
        boolean resuming = stopped || catchingUp || view.nowMs() <= resumingUntilMs;
        boolean hold = shownMs != UNKNOWN && setbackMs > 0 && setbackMs <= (resuming ? SETBACK_MAX_MS : JITTER_MS);
        catchingUp = hold && resuming;
        stopped = false;
        shownMs = hold ? shownMs : nodesLeftMs;
        return shownMs;
    }

    /** Returns whether the countdown was paused at the last {@link #update}, because nobody can bid. */
    public boolean isStopped() {
        return stopped;
    }

    /** Returns whether the auction's time is paused, as far as the view shows. */
    public static boolean standsStill(AuctionInfo info, ClusterView view) {
        if (info.status() == AuctionStatus.BREAK) {
            return true;
        }
        if (view.accounts()
                .auction(info)
                .filter(account -> account.isCounted() && account.state() != GroupState.SERVING)
                .isPresent()) {
            return true;
        }
        if (reportingAuctioneer(info, view)
                .filter(node -> isServing(node)
                        || view.nodes().stream()
                                .anyMatch(other ->
                                        other.isHeard() && other.role() == Role.FOLLOWER && other.vouchesFor(node)))
                .isPresent()) {
            return false;
        }
        if (info.standsStill() || view.isStale() || view.isOutOfReach(info)) {
            return true;
        }
        boolean anyMember = false;
        for (NodeView node : NodeView.perAuction(view.nodes())) {
            if (Served.by(node.status()).isThatOf(info)) {
                anyMember = true;
                if (isServing(node)) {
                    return info.status() == AuctionStatus.PAUSED;
                }
            }
        }
        return anyMember || info.status() != AuctionStatus.RUNNING;
    }

    private static boolean isServing(NodeView node) {
        return node.leadsAuction()
                && node.health().isLiving()
                && node.seenMsAgo() <= ClusterModel.heartbeatMs(node.status()) + LATE_MS;
    }
}
