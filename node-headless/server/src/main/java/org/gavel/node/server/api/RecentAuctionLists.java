package org.gavel.node.server.api;

import com.google.gson.Gson;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.RecentAuctions;

/** Answers the {@code auctions} request, by which web nodes learn which sales and auctions to follow. */
final class RecentAuctionLists {
    private static final Gson GSON = new Gson();

    private RecentAuctionLists() {}

    /** The directory holds the auctions that are over in the order of their ends. */
    static String answer(RingState state, ClusterReporter reporter) {
        Deque<AuctionInfo> recent = new ArrayDeque<>();
        List<DirectoryEntry> all = state.directory().auctions();
        int sales = 0;
        int singles = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            DirectoryEntry auction = all.get(i);
            boolean isSale = auction.assignment().item().sale() != null;
            if (auction.stage() == AuctionStage.LAPSED) {
                continue; // It never began.
            }
            if (!auction.freed() || (isSale ? sales++ : singles++) < RecentAuctions.FINISHED_MAX) {
                recent.addFirst(reporter.auction(auction));
            }
        }
        return GSON.toJson(new RecentAuctions(List.copyOf(recent), state.erasure()));
    }
}
