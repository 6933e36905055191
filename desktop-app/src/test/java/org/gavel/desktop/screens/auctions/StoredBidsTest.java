package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.UnconfirmedBids;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The user is winning at 50 euros when the auction loses its quorum, and another bid is stored. */
class StoredBidsTest {
    private static final String LAMP = "lamp-1";

    private final Map<String, AuctionListener> listeners = new HashMap<>();
    private final BoardModel board =
            new BoardModel(Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));
    private final BidFormModel form = new BidFormModel();

    @BeforeEach
    void bid() {
        run(1_000, 5_000, 3);
        listeners.get(LAMP).onEvent(Auctions.bid(LAMP, 3, 1_000, Auctions.ME, "mika", 5_000));
    }

    private void show(long nowMs, AuctionInfo info) {
        ClusterView view = Auctions.view(nowMs, Auctions.market(nowMs, info));
        board.tick(view);
        form.market(AuctionViews.standing(board.entry(LAMP), false, view), nowMs);
    }

    private void run(long nowMs, long priceCents, long bids) {
        show(nowMs, Auctions.info(LAMP, "lamp", "running", priceCents, "mika", bids, 60_000));
    }

    private void pauseWithBidOf(String name, String id) {
        UnconfirmedBids stored = new UnconfirmedBids(1, 6_000L, name, id, null, "");
        show(
                5_000,
                anAuction(LAMP)
                        .group(2)
                        .itemId("lamp")
                        .title("Banker's lamp")
                        .status(AuctionStatus.PAUSED)
                        .priceCents(5_000)
                        .leader("mika")
                        .bids(3)
                        .endsInMs(60_000)
                        .notice("lamp-1 is paused")
                        .copies(new AuctionInfo.Copies(1, 3, List.of("birch", "coral"), false, stored))
                        .build());
    }

    @Test
    void shouldNotCallTheUserTheHighBidderWhileARivalsBidIsStored() {
        pauseWithBidOf("noa", Auctions.NOA);
        form.type("70");
        form.submit();

        assertThat(board.rows().get(0).mine()).isEqualTo(Mine.UNKNOWN);
        assertThat(form.question().risk())
                .isEqualTo("If your bid of 50.00 is still the highest, this raises your own bid.");
    }

    @Test
    void shouldSayBrieflyThatTheUsersOwnBidWaits() {
        pauseWithBidOf("mika", Auctions.ME);
        form.type("60");
        form.submit();
        form.answerQuestion(true);
        form.unanswered();

        assertThat(form.message()).startsWith("Your bid of 60.00 is waiting, so don't repeat it. ");
        assertThat(form.message().split("\\. ")).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void shouldReportAStoredBidThatWasDropped() {
        pauseWithBidOf("noa", Auctions.NOA);
        run(6_000, 5_000, 3);
        assertThat(board.notifications())
                .as("while its bidder may still send it again")
                .isEmpty();

        run(6_000 + StoredBids.RESEND_MS, 5_000, 3);
        run(20_000, 5_000, 3);

        assertThat(board.notifications())
                .extracting(SaleNotification::sentence)
                .containsExactly("The bid of 60.00 by noa was stored but never accepted, so it does not count.");
    }

    @Test
    void shouldReportADroppedBidThatAnotherBidHasSurpassed() {
        pauseWithBidOf("noa", Auctions.NOA);
        listeners.get(LAMP).onEvent(Auctions.bid(LAMP, 4, 2_000, Auctions.ME, "mika", 7_000));
        run(6_000, 7_000, 4);
        run(20_000, 7_000, 4);

        assertThat(board.notifications())
                .extracting(SaleNotification::sentence)
                .containsExactly("The bid of 60.00 by noa was stored but never accepted, so it does not count.");
    }

    @Test
    void shouldNotReportAStoredBidThatMayBeAmongUnseenBids() {
        pauseWithBidOf("noa", Auctions.NOA);
        listeners.get(LAMP).onEvent(Auctions.bid(LAMP, 5, 2_000, Auctions.ME, "mika", 7_000));
        run(6_000, 7_000, 5);
        run(20_000, 7_000, 5);

        assertThat(board.notifications()).isEmpty();
    }

    @Test
    void shouldNotReportAStoredBidThatCounts() {
        pauseWithBidOf("noa", Auctions.NOA);
        listeners.get(LAMP).onEvent(Auctions.bid(LAMP, 4, 2_000, Auctions.NOA, "noa", 6_000));
        run(6_000, 6_000, 4);
        run(20_000, 6_000, 4);

        assertThat(board.notifications()).singleElement().matches(SaleNotification::outbid);
    }

    @Test
    void shouldTellTwoBiddersOfOneNameApart() {
        listeners.get(LAMP).onEvent(Auctions.bid(LAMP, 4, 2_000, Auctions.NOA, "Mika", 6_000));
        run(2_000, 6_000, 4);

        assertThat(board.rows().get(0).leader())
                .isEqualTo("Mika (" + Uid.parseHex(Auctions.NOA).shortForm() + ")");
    }
}
