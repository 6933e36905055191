package org.gavel.desktop.screens.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.model.Tick;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.GroupAccount;

/** Records when auctions pause and resume, for the Activity list. */
final class AuctionPauses {
    private final Deque<ActivityEntry> entries = new ArrayDeque<>();

    /** When each paused auction was last seen not serving. */
    private final Map<Long, Long> paused = new HashMap<>();

    /** The auctions that this app has seen taking bids. Any other may have paused long before it opened. */
    private final Set<Long> seenServing = new HashSet<>();

    void absorb(Tick tick) {
        if (tick.reset()) {
            entries.clear();
            paused.clear();
            seenServing.clear();
        }
        List<GroupAccount> auctions = tick.view().accounts().auctions();
        List<GroupAccount> announced = News.withoutQuorum(tick.view());
        long nowMs = tick.view().nowMs();
        List<Long> groups = auctions.stream().map(GroupAccount::group).toList();
        paused.keySet().retainAll(groups);
        seenServing.retainAll(groups);
        for (GroupAccount auction : auctions) {
            if (auction.state() == GroupState.SERVING) {
                seenServing.add(auction.group());
            }
            if (auction.state() == GroupState.PAUSED
                    && announced.contains(auction)
                    && paused.put(auction.group(), nowMs) == null) {
                add(tick, ActivityEntry.Kind.PAUSED, "Auction paused", auction);
            } else if (auction.state() != GroupState.SERVING) {
                paused.replace(auction.group(), nowMs);
            } else if (paused.containsKey(auction.group())
                    && isConfirmed(auction, nowMs - paused.get(auction.group()))) {
                paused.remove(auction.group());
                add(tick, ActivityEntry.Kind.STARTED, "Auction resumed", auction);
            }
        }
    }

    /** A line stays, so it waits until a quorum has reported again. One of the voters may have just fallen silent. */
    private static boolean isConfirmed(GroupAccount auction, long servingMs) {
        return auction.present().stream()
                        .filter(voter -> voter.seenMsAgo() < servingMs)
                        .count()
                >= auction.needed();
    }

    private void add(Tick tick, ActivityEntry.Kind kind, String headline, GroupAccount auction) {
        String detail = auction.title()
                + (seenServing.contains(auction.group())
                        ? ""
                        : "; this began earlier, while this app was not watching");
        entries.addFirst(ActivityEntry.of(tick.view().nowMs(), kind, headline, "", "", detail));
        if (entries.size() > ActivityModel.ENTRIES_MAX) {
            entries.removeLast();
        }
    }

    /** Returns the entries, newest first. */
    List<ActivityEntry> entries() {
        return List.copyOf(entries);
    }
}
