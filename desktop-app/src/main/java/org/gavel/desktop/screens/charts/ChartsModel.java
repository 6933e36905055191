package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Samples four figures once a second of the feed's clock, and lists the failovers and outages. A figure that no node
 * has reported recently leaves a gap. The model knows no control.
 */
final class ChartsModel {
    static final long PERIOD_MS = 1_000;
    /** The manager is asked every second, so an older answer means that it has stopped answering. */
    static final long MARKET_STALE_MS = 3_000;
    /** A round trip counts as present for one heartbeat and a little more, since nodes report once per heartbeat. */
    static final long ROUND_TRIP_STALE_MS = 3_000;
    /** The number of outages kept, which is more than a chart can name. */
    private static final int OUTAGES_MAX = 200;

    private static final double MICROS_PER_MS = 1_000;
    private static final double MS_PER_S = 1_000;

    private record Counter(long incarnation, long value) {}

    /** A node's smoothed round trip, and when it was last seen to change; never, for its first value. */
    private record RoundTrip(long micros, long changedMs) {}

    private final TimeSeries bids = new TimeSeries();
    private final TimeSeries roundTrip = new TimeSeries();
    private final TimeSeries resends = new TimeSeries();
    private final TimeSeries heartbeatAge = new TimeSeries();
    private final RecentRate bidRate = new RecentRate();
    private final RecentRate resendRate = new RecentRate();
    private final Map<String, Long> bidsBefore = new HashMap<>();
    /** Since when the manager has lacked the current count of each auction. The next rise of the count ends this. */
    private final Map<String, Long> outdatedSinceMs = new HashMap<>();

    private final Map<String, Counter> resentBefore = new HashMap<>();
    private final List<Marker> outages = new ArrayList<>();
    private Map<String, RoundTrip> roundTrips = Map.of();
    private Map<Election, ChartedFailover> elections = Map.of();
    private List<Marker> faults = List.of();
    private long firstMs = Long.MIN_VALUE;
    private long atMs = Long.MIN_VALUE;
    private boolean silent;

    /** Returns true if a second has passed, so that there is something new to draw. */
    boolean tick(ClusterView view) {
        if (atMs != Long.MIN_VALUE && view.nowMs() - atMs < PERIOD_MS
                || view.nodes().isEmpty()) {
            return false;
        }
        double seconds = atMs == Long.MIN_VALUE ? 1 : (view.nowMs() - atMs) / MS_PER_S;
        atMs = view.nowMs();
        firstMs = firstMs == Long.MIN_VALUE ? atMs : firstMs;
        describeElections(view);
        if (view.isStale()) {
            recordOutage(view);
            forgetCounters();
            series().forEach(TimeSeries::addGap);
            return true;
        }
        silent = false;
        List<NodeView> living =
                view.nodes().stream().filter(node -> node.health().isLiving()).toList();
        sampleBids(view, seconds);
        sampleRoundTrip(living);
        resends.add(atMs, resendRate.with(newResends(view), seconds));
        heartbeatAge.add(
                atMs, living.stream().mapToLong(NodeView::seenMsAgo).max().orElse(0) / MS_PER_S);
        return true;
    }

    /** Describes each election once, while the names of its nodes are still known. */
    private void describeElections(ClusterView view) {
        Map<Election, ChartedFailover> described = new IdentityHashMap<>();
        for (Election election : view.elections().all()) {
            ChartedFailover known = elections.get(election);
            described.put(election, known == null ? ChartedFailover.of(election, view) : known);
        }
        elections = described;
    }

    /** Sets the faults that the user has caused or ended. */
    void setFaults(List<UserFaults.Fault> all) {
        faults = all.stream()
                .map(fault -> new Marker(fault.atMs(), fault.atMs(), fault.text(), null))
                .toList();
    }

    private void recordOutage(ClusterView view) {
        if (silent) {
            Marker running = outages.remove(outages.size() - 1);
            outages.add(new Marker(running.fromMs(), atMs, running.name(), null));
            return;
        }
        silent = true;
        if (outages.size() >= OUTAGES_MAX) {
            outages.remove(0);
        }
        long fromMs = heartbeatAge.last().map(TimeSeries.Point::atMs).orElse(atMs);
        outages.add(new Marker(fromMs, atMs, view.power().isCut() ? "Power off" : "No response", null));
    }

    private void sampleBids(ClusterView view, double seconds) {
        boolean answered = view.market().list() != null
                && view.market().trouble().isEmpty()
                && atMs - view.market().atMs() <= MARKET_STALE_MS;
        if (answered) {
            noteOutdatedCounts(view.market().list().auctions());
        }
        if (answered && !areOutOfReach(view.market().list().auctions())) {
            bids.add(atMs, bidRate.with(newBids(view), seconds));
        } else {
            // The bids that are accepted meanwhile must not be drawn at the time of the next answer.
            bidsBefore.clear();
            bidRate.clear();
            bids.addGap();
        }
    }

    private static boolean areOutOfReach(List<AuctionInfo> auctions) {
        return !auctions.isEmpty() && auctions.stream().allMatch(AuctionInfo::mayRunElsewhere);
    }

    private void noteOutdatedCounts(List<AuctionInfo> auctions) {
        outdatedSinceMs
                .keySet()
                .retainAll(auctions.stream().map(AuctionInfo::auctionId).toList());
        auctions.stream()
                .filter(auction -> auction.standsStill() || auction.nodes().active() == null)
                .forEach(auction -> outdatedSinceMs.putIfAbsent(auction.auctionId(), atMs));
    }

    /** A count that catches up includes the bids of the whole interruption, so only one period's share is new. */
    private long recentShare(String auctionId, long rise) {
        Long sinceMs = outdatedSinceMs.remove(auctionId);
        return sinceMs == null ? rise : Math.max(1, rise * PERIOD_MS / Math.max(PERIOD_MS, atMs - sinceMs));
    }

    private long newBids(ClusterView view) {
        long sum = 0;
        Set<String> present = new HashSet<>();
        for (GroupView group : view.groups()) {
            present.add(group.auctionId());
            if (group.priceCents() < 0) {
                continue; // Its nodes are known, but its bids have not been reported yet.
            }
            Long before = bidsBefore.get(group.auctionId());
            if (before != null && group.bids() > before) {
                sum += recentShare(group.auctionId(), group.bids() - before);
            }
            // A new manager lists 0 bids until the auctioneer has reported to it.
            bidsBefore.merge(group.auctionId(), group.bids(), Math::max);
        }
        bidsBefore.keySet().retainAll(present);
        return sum;
    }

    /** A node repeats its last round trip until it measures another, so only a value that has changed is a new one. */
    private void sampleRoundTrip(List<NodeView> living) {
        Map<String, RoundTrip> latest = new HashMap<>();
        for (NodeView node : living) {
            NodeStatus.Details details = node.status().details();
            if (details != null && details.link() != null) {
                long micros = details.link().successorRoundTripMicros();
                RoundTrip before = roundTrips.get(node.status().uid());
                long changedMs =
                        before == null ? Long.MIN_VALUE : before.micros() == micros ? before.changedMs() : atMs;
                latest.put(node.status().uid(), new RoundTrip(micros, changedMs));
            }
        }
        roundTrips = latest;
        long[] fresh = latest.values().stream()
                .filter(trip -> trip.micros() > 0 && trip.changedMs() > atMs - ROUND_TRIP_STALE_MS)
                .mapToLong(RoundTrip::micros)
                .sorted()
                .toArray();
        if (fresh.length == 0) {
            roundTrip.addGap();
        } else {
            roundTrip.add(atMs, fresh[fresh.length / 2] / MICROS_PER_MS);
        }
    }

    private long newResends(ClusterView view) {
        long sum = 0;
        Set<String> present = new HashSet<>();
        for (NodeView node : view.nodes()) {
            String uid = node.status().uid();
            present.add(uid);
            Counter now = new Counter(node.status().incarnation(), node.status().datagramsResent());
            Counter before = resentBefore.put(uid, now);
            // A restarted node counts from 0.
            sum += before == null || before.incarnation != now.incarnation ? 0 : Math.max(0, now.value - before.value);
        }
        resentBefore.keySet().retainAll(present);
        return sum;
    }

    private void forgetCounters() {
        bidsBefore.clear();
        resentBefore.clear();
        bidRate.clear();
        resendRate.clear();
    }

    void clear() {
        forgetCounters();
        series().forEach(TimeSeries::clear);
        outages.clear();
        outdatedSinceMs.clear();
        roundTrips = Map.of();
        elections = Map.of();
        firstMs = Long.MIN_VALUE;
        atMs = Long.MIN_VALUE;
        silent = false;
    }

    private List<TimeSeries> series() {
        return List.of(bids, roundTrip, resends, heartbeatAge);
    }

    /** Returns the elections that replaced or confirmed a leader, newest first. */
    List<ChartedFailover> failovers() {
        return elections.values().stream()
                .filter(ChartedFailover::hadLeader)
                .sorted((a, b) -> Long.compare(b.marker().toMs(), a.marker().toMs()))
                .toList();
    }

    /** Returns the elections, outages and faults that reach into the time since {@code fromMs}, oldest first. */
    List<Marker> markers(long fromMs) {
        return Stream.concat(
                        Stream.concat(faults.stream(), outages.stream()),
                        elections.values().stream().map(ChartedFailover::marker))
                .filter(marker -> marker.toMs() >= fromMs && marker.fromMs() <= atMs)
                .sorted((a, b) -> Long.compare(a.fromMs(), b.fromMs()))
                .toList();
    }

    /** Returns whether the model has taken a sample. */
    boolean hasBegun() {
        return atMs != Long.MIN_VALUE;
    }

    /** Returns the time of the first sample. */
    long firstMs() {
        return firstMs;
    }

    /** Returns the time of the latest sample. */
    long atMs() {
        return atMs;
    }

    /** Returns the accepted bids per second, of all auctions together. */
    TimeSeries bids() {
        return bids;
    }

    /** Returns the median of the round trips that neighbours in the ring have just measured, in ms. */
    TimeSeries roundTrip() {
        return roundTrip;
    }

    /** Returns the retransmitted datagrams per second, of all nodes together. */
    TimeSeries resends() {
        return resends;
    }

    /** Returns the age of the oldest status among the living nodes, in s. */
    TimeSeries heartbeatAge() {
        return heartbeatAge;
    }
}
