package org.gavel.desktop.screens.auctions;

import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.Accounts;
import org.gavel.desktop.model.ClusterView;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ReportedOutcome;

/** Auctions as tests need them. */
final class Auctions {
    static final String ME = "0000000000000007";
    static final String NOA = "00000000000000aa";

    private Auctions() { }

    static AuctionInfo info(String auctionId, String itemId, String state, long priceCents, String leader, long bids, long endsInMs) {
        return info(auctionId, 1 + Long.parseLong(auctionId.substring(auctionId.indexOf('-') + 1)), itemId, state, priceCents, leader, bids, endsInMs);
    }

    static AuctionInfo info(String auctionId, long group, String itemId, String state, long priceCents, String leader, long bids, long endsInMs) {
        return anAuction(auctionId).group(group).itemId(itemId).title(itemId.equals("lamp") ? "Banker's lamp" : "Vase").status(AuctionStatus.of(state)).active(state.equals("electing") ? null : "000000000000000b").priceCents(priceCents).leader(leader).bids(bids).endsInMs(endsInMs).build();
    }

    /** Returns a silent sale without bids. */
    static AuctionInfo silentSale(String saleId, String state, long endsInMs) {
        AuctionInfo item = info(saleId, "evening", state, 0, null, 0, endsInMs);
        return new AuctionInfo(saleId, item.group(), item.itemId(), item.title(), item.status(), item.nodes(), item.bidding(), null, SaleWay.SILENT, null);
    }

    static Market market(long atMs, AuctionInfo... auctions) {
        List<ItemInfo> items = List.of(new ItemInfo("lamp", "Banker's lamp", null, 4_000, 500, null, null, null, false), new ItemInfo("vase", "Vase", "blue", 9_000, 1_000, 12_000L, null, null, true));
        return new Market(aList(items, List.of(auctions)).build(), aStatus("test").viewId("1.1").auctions(List.of(auctions)).build(), atMs, "");
    }

    static ClusterView view(long nowMs, Market market) {
        ClusterView none = ClusterView.EMPTY;
        return new ClusterView(nowMs, ClusterView.Connection.HEARD, List.of(), List.of(), none.leaders(), "1.1", 0, List.of(), List.of(), List.of(), none.elections(), null, "", 0, 0, 0, market, none.power(), Accounts.of(List.of(), none.power(), market), List.of());
    }

    static AuctionEvent snapshot(String auctionId, long seq, long timeMs, String json) {
        return new AuctionEvent(auctionId, seq, timeMs, ReportedOutcome.of(json), false, EventKind.SNAPSHOT);
    }

    static AuctionEvent event(String auctionId, long seq, long timeMs, String json) {
        return AuctionEvent.of(auctionId, seq, timeMs, ReportedOutcome.of(json), false);
    }

    static AuctionEvent bid(String auctionId, long seq, long timeMs, String by, String name, long cents) {
        return event(auctionId, seq, timeMs, "{\"type\":\"bid\",\"result\":\"accepted\",\"by\":\"" + by + "\",\"name\":\"" + name + "\",\"amountCents\":" + cents
            + ",\"priceCents\":" + cents + ",\"leader\":\"" + by + "\",\"leaderName\":\"" + name + "\",\"minimumCents\":" + (cents + 500) + ",\"bids\":" + seq
            + ",\"endsAtMs\":60000}");
    }

    static AuctionEvent closed(String auctionId, long seq, String winner, String name, long cents) {
        return event(auctionId, seq, 60_000, "{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":" + !winner.isEmpty() + ",\"winner\":\"" + winner + "\",\"winnerName\":\"" + name
            + "\",\"priceCents\":" + cents + ",\"leader\":\"" + winner + "\",\"leaderName\":\"" + name + "\",\"minimumCents\":" + (cents + 500) + ",\"bids\":3,\"endsAtMs\":60000}");
    }
}
