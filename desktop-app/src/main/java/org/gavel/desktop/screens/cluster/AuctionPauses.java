package org.gavel.desktop.screens.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.GroupAccount;
import org.gavel.desktop.model.Tick;

/** Records when auctions pause and resume, for the Activity list. */
final class AuctionPauses {
    private final Deque<ActivityEntry> entries = new ArrayDeque<>();
    private final Set<Long> paused = new HashSet<>();

    void absorb(Tick tick) {
        if (tick.reset()) {
            entries.clear();
            paused.clear();
        }
        List<GroupAccount> auctions = tick.view().accounts().auctions();
        List<GroupAccount> announced = News.withoutQuorum(tick.view());
        paused.retainAll(auctions.stream().map(GroupAccount::group).toList());
        for (GroupAccount auction : auctions) {
            if (auction.state() == GroupAccount.State.PAUSED
                    && announced.contains(auction)
                    && paused.add(auction.group())) {
                add(tick, ActivityEntry.Kind.PAUSED, "Auction paused", auction);
            } else if (auction.state() == GroupAccount.State.SERVING && paused.remove(auction.group())) {
                add(tick, ActivityEntry.Kind.STARTED, "Auction resumed", auction);
            }
        }
    }

    private void add(Tick tick, ActivityEntry.Kind kind, String headline, GroupAccount auction) {
        entries.addFirst(new ActivityEntry(tick.view().nowMs(), kind, headline, "", "", auction.title(), null));
        if (entries.size() > ActivityModel.ENTRIES_MAX) {
            entries.removeLast();
        }
    }

    /** Returns the entries, newest first. */
    List<ActivityEntry> entries() {
        return List.copyOf(entries);
    }
}
