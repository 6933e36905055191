package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.screens.cluster.ActivityEntry.Kind;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** The view model of the Activity list: bids, leaders, auctions and crashes in plain sentences. */
final class ActivityModel {
    /** The Timeline has the full history, so the list holds only about three screens. */
    static final int ENTRIES_MAX = 20;

    private final AuctionPauses pauses = new AuctionPauses();
    private final Map<Uid, Long> joinedMs = BoundedCollections.map(RingView.MEMBERS_MAX);
    private final Map<Long, Long> startedMs = new LinkedHashMap<>();
    private final Map<Long, Long> endedMs = new LinkedHashMap<>();
    private final Set<Long> running = new HashSet<>();

    /** Records what a tick reports. It must see every tick, even while the list is hidden. */
    void absorb(Tick tick) {
        if (tick.reset()) {
            joinedMs.clear();
            startedMs.clear();
            endedMs.clear();
            running.clear();
        }
        pauses.absorb(tick);
        for (TraceEvent event : tick.events()) {
            if (event.isFrom(AuctionTraceSource.AUCTION) && event.is(TraceKind.ASSIGNED)) {
                noteAssignment(event, tick.view());
            } else if (event.is(TraceKind.JOINED)) {
                joinedMs.putIfAbsent(event.node(), event.atMs());
            }
        }
        Set<Long> stillRunning = new HashSet<>();
        for (AuctionInfo auction : auctions(tick.view())) {
            if (auction.status() != AuctionStatus.FINISHED) {
                stillRunning.add(auction.group());
            } else if (running.contains(auction.group())) {
                remember(endedMs, auction.group(), tick.view().nowMs());
            }
        }
        running.clear();
        running.addAll(stillRunning);
    }

    /** A replacement follower is assigned too, so only an assignment to a new auction is a start. */
    private void noteAssignment(TraceEvent event, ClusterView view) {
        boolean elected = view.elections().all().stream()
                .anyMatch(election -> election.account().group() == event.group() && election.atMs() < event.atMs());
        if (!elected && !running.contains(event.group())) {
            remember(startedMs, event.group(), event.atMs());
        }
    }

    private static void remember(Map<Long, Long> times, long group, long atMs) {
        times.putIfAbsent(group, atMs);
        if (times.size() > ENTRIES_MAX) {
            times.remove(times.keySet().iterator().next());
        }
    }

    private static List<AuctionInfo> auctions(ClusterView view) {
        return view.market().status() == null
                ? List.of()
                : view.market().status().auctions();
    }

    /**
     * Returns the entries, newest first.
     *
     * @param view the cluster as the ring presents it, so that no leader is named before the ring shows it
     * @param bids the accepted bids of the auction beside the ring, newest first
     */
    List<ActivityEntry> entries(
            ClusterView view,
            List<BoardLine> board,
            List<BidPanel.Bid> bids,
            List<UserFaults.Fault> faults,
            StoryLines stories) {
        List<ActivityEntry> entries = new ArrayList<>();
        Map<Long, String> titles = new HashMap<>();
        Map<Long, Story> starts = new HashMap<>();
        for (AuctionInfo auction : auctions(view)) {
            String title = auction.title() == null ? auction.auctionId() : auction.title();
            titles.put(auction.group(), title);
            stories.last(StoryKind.AUCTION_STARTS, auction.auctionId())
                    .ifPresent(story -> starts.put(auction.group(), story));
            if (endedMs.containsKey(auction.group())) {
                entries.add(ended(auction, title, board)
                        .replaying(stories.last(StoryKind.AUCTION_ENDS, auction.auctionId())));
            }
        }
        entries.addAll(pauses.entries());
        List<Election> elections = view.elections().all();
        for (int i = elections.size() - 1; i >= Math.max(0, elections.size() - ENTRIES_MAX); i--) {
            entries.add(leader(elections.get(i), view, titles));
        }
        entries.addAll(NodeActivity.entries(view, joinedMs, board, stories));
        entries.addAll(stories.entries());
        starts.values().forEach(story -> entries.add(ActivityEntry.of(Kind.STARTED, story)));
        startedMs.forEach((group, atMs) -> {
            if (!starts.containsKey(group)) {
                entries.add(ActivityEntry.of(
                        atMs, Kind.STARTED, "Auction started", "", "", titles.getOrDefault(group, "")));
            }
        });
        faults.forEach(fault -> entries.add(ActivityEntry.of(fault.atMs(), Kind.FAULT, fault.text(), "", "", "")));
        entries.sort(Comparator.comparingLong(ActivityEntry::atMs).reversed());
        return withBids(entries, stories.routine(bids), stories).stream()
                .limit(ENTRIES_MAX)
                .toList();
    }

    /** Bids in a row share a line, because they would otherwise push elections and crashes off the list. */
    private static List<ActivityEntry> withBids(
            List<ActivityEntry> others, List<BidPanel.Bid> bids, StoryLines stories) {
        List<ActivityEntry> entries = new ArrayList<>();
        int next = 0;
        for (ActivityEntry other : others) {
            int first = next;
            while (next < bids.size() && isAfter(bids.get(next), other)) {
                next++;
            }
            addBids(entries, bids, first, next, stories);
            entries.add(other);
        }
        addBids(entries, bids, next, bids.size(), stories);
        return entries;
    }

    /** A first bid travels with its bidder's join, and the two are dated by different clocks. */
    private static boolean isAfter(BidPanel.Bid bid, ActivityEntry other) {
        return bid.atMs() >= other.atMs()
                || other.story() != null
                        && other.story().kind() == StoryKind.BIDDER_JOINS
                        && bid.seq() == other.story().entry() + 1;
    }

    private static void addBids(
            List<ActivityEntry> entries, List<BidPanel.Bid> bids, int from, int to, StoryLines stories) {
        bidsInARow(bids, from, to)
                .ifPresent(line -> entries.add(line.replaying(stories.ofBids(bids.subList(from, to)))));
    }

    private static Optional<ActivityEntry> bidsInARow(List<BidPanel.Bid> bids, int from, int to) {
        if (to - from < 2) {
            return bids.subList(from, to).stream().map(ActivityModel::bid).findFirst();
        }
        BidPanel.Bid last = bids.get(from);
        String count = (to == BidPanel.BIDS_MAX ? "At least " : "") + (to - from) + " bids, up to ";
        String detail = last.own() ? "The last one is yours" : "The last one is from " + last.bidder();
        return Optional.of(ActivityEntry.of(last.atMs(), Kind.BID, count, last.amount(), "", detail));
    }

    private static ActivityEntry bid(BidPanel.Bid bid) {
        String who = bid.own() ? "You" : bid.bidder();
        return ActivityEntry.of(
                bid.atMs(), Kind.BID, who + " bid ", bid.amount(), "", "Accepted and stored by a majority");
    }

    private ActivityEntry ended(AuctionInfo auction, String title, List<BoardLine> board) {
        String detail = board.stream()
                .filter(line -> line.auctionId().equals(auction.auctionId())
                        && auction.bidding().winner() != null)
                .map(line -> title + ", sold to " + line.leader() + " for " + line.price())
                .findFirst()
                .orElse(title);
        return ActivityEntry.of(endedMs.get(auction.group()), Kind.ENDED, "Auction ended", "", "", detail);
    }

    /** Explains why the previous auctioneer did not win, if it is running again and has the higher ID. */
    private static String absentee(ElectionAccount account, ClusterView view) {
        boolean puzzling = !account.isOfRing()
                && (account.cause() == Cause.ENDED || account.cause() == Cause.SILENT)
                && account.former().compareTo(account.leader()) > 0
                && !account.candidates().contains(account.former())
                && view.node(account.former())
                        .filter(node -> node.health().isLiving())
                        .isPresent();
        return puzzling ? "; " + view.nameOf(account.former()) + " was presumed dead at the time" : "";
    }

    static ActivityEntry leader(Election election, ClusterView view, Map<Long, String> titles) {
        ElectionAccount account = election.account();
        int candidates = account.candidates().size();
        String detail;
        if (account.cause() == Cause.YIELDED) {
            detail = "Handover from " + view.nameOf(account.former())
                    + (account.leader().compareTo(account.former()) > 0 ? " to a higher ID" : "");
        } else if (candidates > 1) {
            detail = "Highest ID of " + candidates + " candidates" + absentee(account, view);
        } else if (candidates == 1) {
            detail = "It was the only candidate";
        } else {
            // The app has missed the election, and has only seen a follower learn of it.
            detail = "Elected earlier, while this app was not watching";
        }
        boolean isTimed = account.cause().isFailure() || account.cause() == Cause.YIELDED;
        String office = account.isOfRing() ? "manager" : "auctioneer";
        if (!account.isOfRing() && (account.lost() > 0 || account.forgotten())) {
            detail += "; bids may have been lost";
        }
        String group = account.isOfRing() ? isTimed ? "Manager" : null : titles.get(account.group());
        if (group != null && (isTimed || titles.size() > 1)) {
            detail = group + ": " + Character.toLowerCase(detail.charAt(0)) + detail.substring(1);
        }
        // A non-breaking space keeps the number and its unit on one line.
        String time = account.time().total().replace(' ', '\u00a0');
        return new ActivityEntry(
                election.atMs(),
                account.isOfRing() ? Kind.MANAGER : Kind.AUCTIONEER,
                "",
                view.nameOf(account.leader()),
                isTimed ? " took over after " + time : " became " + office,
                detail,
                election,
                null);
    }
}
