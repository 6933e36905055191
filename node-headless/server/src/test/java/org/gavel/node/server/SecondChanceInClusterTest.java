package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.HistoryGuests;
import org.gavel.node.client.NextBidder;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests second chances in a single auction, which knows guests of the room only by the IDs of their phones. */
class SecondChanceInClusterTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final WebEvening evening = new WebEvening(cluster);
    private final AuctionClient desk = evening.clerk.client;
    private String auction;

    @BeforeEach
    void sellToTheThirdOfThreePhones() {
        cluster.start(7).settle();
        WebModel web = evening.webNode();
        auction = evening.await(desk.start(new StartRequest("lamp", 30_000, "clara", 10_00L, null, false, null)))
                .auctionId();
        for (int paddle = 11; paddle <= 13; paddle++) {
            String token = WebEvening.token("phone" + paddle);
            evening.await(desk.record(ledger().changes().name(paddle, "Guest" + paddle), ""));
            evening.await(desk.web().addTokens(List.of(paddle), () -> token));
            cluster.run(1_000);
            GuestView guest = evening.await(web.guest(token)).orElseThrow();
            evening.await(
                    web.bid(guest, auction, "1", new GuestOffer(BidKind.BID, paddle * 100_00L, 1, false, ""), token));
        }
        cluster.run(60_000);
        assertThat(ledger().row(auction, "").buyer().label()).isEqualTo("Guest13 (13)");
    }

    private Ledger ledger() {
        return evening.await(desk.ledger());
    }

    private Optional<NextBidder> nextBidder() {
        Ledger ledger = ledger();
        return evening.await(NextBidder.find(
                new ConfinedClient(evening.clerk.host, desk, "closed"), ledger, ledger.row(auction, "")));
    }

    private String sellToNextBidder() {
        Ledger ledger = ledger();
        ResultRow row = ledger.row(auction, "");
        NextBidder next = nextBidder().orElseThrow();
        return evening.await(desk.record(next.sale(ledger, row), ""))
                .row(auction, "")
                .buyer()
                .label();
    }

    @Test
    void shouldSkipABlockedGuest() {
        evening.await(desk.web().block(12, true));

        assertThat(sellToNextBidder()).isEqualTo("Guest11 (11)");
        HistoryPage history = evening.await(desk.histories().all(HistoryQuery.of(auction, "")));
        assertThat(HistoryGuests.named(history, ledger()))
                .last()
                .returns(HistoryLine.Kind.CORRECTED, HistoryLine::kind)
                .returns("Guest11", line -> line.bidder().name());
    }

    @Test
    void shouldBillAGuestWhoWasRenamedAfterBidding() {
        evening.await(desk.record(ledger().changes().name(12, "Bea"), ""));

        assertThat(sellToNextBidder()).isEqualTo("Bea (12)");
        assertThat(sellToNextBidder()).isEqualTo("Guest11 (11)");
        assertThat(ledger().guests()).hasSize(3);
    }

    @Test
    void shouldRememberWhoHasDeclinedAfterTheirNameIsTakenBack() {
        sellToNextBidder();
        evening.await(desk.record(ledger().changes().reverse(2), "")); // This entry has named paddle 12.
        sellToNextBidder();

        assertThat(ledger().row(auction, "").buyer().paddle()).isEqualTo(11);
        assertThat(nextBidder()).isEmpty();
    }
}
