package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.NoticeKind;
import org.junit.jupiter.api.Test;

/** Tests what the board says about a sale of many lots. */
class SaleRowTest {
    private static final String SALE = "evening-1";

    private AuctionListener listener;
    private final BoardModel model = new BoardModel(SampleSale.ME, "mika", (id, added) -> listener = added);
    private final SampleSale lots = SampleSale.waiting("silent", 1, SampleSale.NOA);

    private ClusterView tick(String state) {
        AuctionInfo info = anAuction(SALE)
                .group(9)
                .itemId("evening")
                .title("An evening")
                .status(AuctionStatus.of(state))
                .active("0b")
                .way(SaleWay.SILENT)
                .build();
        ClusterView view = Auctions.view(1_000, Auctions.market(1_000, info));
        model.tick(view);
        return view;
    }

    private void bid(String bidder) {
        tick("running");
        listener.onSale(lots.open(1).bid(1, bidder, 2_000).info());
        tick("running");
    }

    @Test
    void shouldCountASaleAsTheUsersWhileAPartnerLeads() {
        lots.merge();
        bid(SampleSale.ME);
        bid(SampleSale.NOA);

        assertThat(model.rows().get(0).mine()).isEqualTo(Mine.PARTNER);
        assertThat(model.lines().get(0).bidding()).as("leaving needs a warning").isTrue();
    }

    @Test
    void shouldSayWhichComputersAPausedSaleLacks() {
        bid(SampleSale.NOA);
        listener.onNotice(NoticeKind.PAUSED, "1 of 3 replicas reachable; birch and coral are missing");

        ClusterView view = tick("paused");

        assertThat(AuctionViews.delay(model.entry(SALE), view).message()).contains("birch and coral are missing");
    }
}
