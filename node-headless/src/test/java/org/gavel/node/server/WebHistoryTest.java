package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LotHistory;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how web nodes read the history, on a simulated cluster. */
class WebHistoryTest {
    private final SimulatedCluster cluster = new SimulatedCluster(SimulatedNetwork.seedOr(1));
    private final WebEvening evening = new WebEvening(cluster);
    private WebModel web;
    private GuestView anna;
    private GuestView ben;

    @BeforeEach
    void beginSale() {
        cluster.start(7).settle();
        web = evening.webNode();
        anna = evening.checkIn(web, "Anna");
        ben = evening.checkIn(web, "Ben");
        evening.beginSale(3);
        cluster.run(1_000);
    }

    private LotHistory history(GuestView guest) {
        return evening.await(web.history(SALE, "1", guest.uid()));
    }

    @Test
    void shouldShareOneAnswerAmongAllWhoWatchABid() {
        LotHistory before = history(ben);
        evening.bid(web, anna, "1", 10_00, "a");
        List<CompletableFuture<LotHistory>> reads = Stream.generate(() -> web.history(SALE, "1", ben.uid()))
                .limit(1_000)
                .toList();
        HistoryPage shared = history(anna).shared();

        assertThat(shared.ranking()).hasSize(1);
        for (CompletableFuture<LotHistory> read : reads) {
            assertThat(evening.await(read).shared()).isSameAs(shared);
            assertThat(evening.await(read).own()).isSameAs(before.own());
        }
    }

    @Test
    void shouldShowRefusalsAndMaximumsOnlyToTheirGuest() {
        evening.await(web.bid(anna, SALE, "1", new GuestOffer(BidKind.MAXIMUM, 50_00, 1), "a"));
        evening.say(SaleWord.of(SaleAction.CLOSE_LOTS, "1", ""));
        assertThat(history(ben).lastAttempt()).isEmpty();
        evening.bid(evening.webNode(), ben, "1", 60_00, "b");
        cluster.run(100);

        assertThat(history(ben).lastAttempt().orElseThrow().kind()).isEqualTo(HistoryLine.Kind.REFUSED_BID);
        assertThat(history(ben).lines()).noneMatch(history(ben)::isByOwnMaximum);
        assertThat(history(anna).lines())
                .noneMatch(line -> line.kind().isRefusal())
                .anyMatch(history(anna)::isByOwnMaximum);
        assertThat(history(ben).lines()).noneMatch(line -> line.kind() == HistoryLine.Kind.MAXIMUM);
    }

    @Test
    void shouldShowAGuestTheSettingOfTheirMaximumAndItsRemoval() {
        evening.await(web.bid(anna, SALE, "1", new GuestOffer(BidKind.MAXIMUM, 50_00, 1), "a"));
        assertThat(history(anna).lines())
                .extracting(HistoryLine::kind)
                .containsExactly(HistoryLine.Kind.BID, HistoryLine.Kind.MAXIMUM);

        evening.say(SaleWord.removeBids(anna.paddle(), ""));
        cluster.run(500);

        assertThat(history(anna).lines()).extracting(HistoryLine::struck).containsExactly(false, true, true);
    }

    @Test
    void shouldForgetTheLotsOfAGuestWhoseBidsAreRemoved() {
        evening.bid(web, anna, "1", 10_00, "a");
        evening.bid(web, ben, "1", 20_00, "b");
        evening.bid(web, ben, "3", 20_00, "c");
        evening.say(SaleWord.removeBids(ben.paddle(), ""));
        WebModel late = evening.webNode();
        cluster.run(500);

        for (WebModel node : List.of(web, late)) {
            assertThat(node.account(ben).lots()).isEmpty();
            assertThat(node.account(anna).lots()).hasSize(1);
            assertThat(node.sale(SALE).orElseThrow().lots())
                    .extracting(lot -> lot.status().paddle())
                    .containsExactly(anna.paddle(), 0, 0);
        }
        assertThat(history(ben).lastAttempt().orElseThrow().struck()).isTrue();
    }

    @Test
    void shouldRecordAnAttemptAfterTheEndButNoRepeatOfAnAcceptedBid() {
        evening.bid(web, anna, "1", 10_00, "a");
        evening.say(SaleWord.of(SaleAction.CLOSE_LOTS, "", ""));
        cluster.run(60_000);
        web = evening.webNode();
        assertThatThrownBy(() -> evening.bid(web, anna, "1", 10_00, "a")).hasCauseInstanceOf(GuestRefusal.class);
        assertThatThrownBy(() -> evening.bid(web, ben, "1", 20_00, "b")).hasCauseInstanceOf(GuestRefusal.class);

        assertThat(history(anna).lastAttempt().orElseThrow().isStandingBid()).isTrue();
        assertThat(history(ben).lastAttempt().orElseThrow().kind()).isEqualTo(HistoryLine.Kind.REFUSED_BID);
    }
}
