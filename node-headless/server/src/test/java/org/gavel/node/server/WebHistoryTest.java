package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LotHistory;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Changes;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how web nodes read the history, on a simulated cluster. */
class WebHistoryTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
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
        evening.await(web.bid(anna, SALE, "1", new GuestOffer(BidKind.MAXIMUM, 50_00, 1, false, ""), "a"));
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
        evening.await(web.bid(anna, SALE, "1", new GuestOffer(BidKind.MAXIMUM, 50_00, 1, false, ""), "a"));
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

    private void setMaximum(GuestView guest, long cents) {
        evening.await(web.bid(guest, SALE, "1", new GuestOffer(BidKind.MAXIMUM, cents, 1, false, ""), "max-" + cents));
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo", "remove-bids", "reoffer"})
    void shouldForgetTheLotOfAGuestWhoseOnlyMaximumIsGone(String command) {
        evening.bid(web, ben, "1", 10_00, "a");
        setMaximum(anna, 80_00);
        switch (command) {
            case "undo" -> evening.say(SaleWord.undo("1", ""));
            case "remove-bids" -> evening.say(SaleWord.removeBids(anna.paddle(), ""));
            default -> {
                evening.say(SaleWord.closeLots("1"));
                cluster.run(500);
                evening.say(SaleWord.reoffer("1", ""));
            }
        }
        cluster.run(500);

        assertThat(web.account(anna).lots()).isEmpty();
    }

    @Test
    void shouldShowAStruckBidThatRevealsAMaximumOnlyToItsGuest() {
        setMaximum(anna, 220_00);
        evening.bid(web, ben, "1", 169_00, "b");
        evening.say(SaleWord.bid("1", 900_00, 47));
        cluster.run(500);
        assertThat(history(ben).lines()).anyMatch(line -> line.amountCents() == 220_00);
        assertThat(history(anna).lines()).anyMatch(line -> line.amountCents() == 220_00);

        evening.say(SaleWord.removeBids(47, ""));
        cluster.run(500);

        assertThat(history(anna).lines())
                .filteredOn(line -> line.amountCents() == 220_00)
                .singleElement()
                .matches(HistoryLine::struck);
        assertThat(history(anna).exposedCents()).hasValue(220_00);
        assertThat(history(ben).exposedCents()).isEmpty();
        assertThat(history(ben).lines()).noneMatch(line -> line.amountCents() == 220_00);
        SaleInfo ofRival = evening.await(cluster.bidder("rival").client.sale(SALE));
        assertThat(ofRival.lot("1").toString()).doesNotContain("22000");
        assertThat(web.sale(SALE).orElseThrow().lots().get(0).toString()).doesNotContain("22000");
    }

    @Test
    void shouldDateTheLastAttemptWhenTheGuestActed() {
        setMaximum(anna, 100_00);
        OptionalLong setAtMs = history(anna).lastAttempt().orElseThrow().atMs();
        for (SaleWord ofOthers :
                List.of(SaleWord.bid("1", 20_00, 12), SaleWord.bid("1", 900_00, 47), SaleWord.removeBids(47, ""))) {
            cluster.run(10_000);
            evening.say(ofOthers);
            cluster.run(500);

            assertThat(history(anna).lastAttempt().orElseThrow().atMs()).isEqualTo(setAtMs);
        }

        setMaximum(anna, 150_00);

        assertThat(history(anna).lastAttempt().orElseThrow().atMs().orElseThrow())
                .isGreaterThan(setAtMs.orElseThrow() + 30_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"withdrawal", "pause", "restart", "end"})
    void shouldKeepTheLotsOfAnOutbidGuestThroughAStop(String stop) {
        evening.bid(web, anna, "1", 10_00, "a");
        evening.say(SaleWord.bid("3", 10_00, anna.paddle()));
        evening.bid(web, ben, "1", 20_00, "b");
        evening.bid(web, ben, "3", 20_00, "c");
        cluster.run(500);
        assertThat(web.account(anna).lots()).hasSize(2);

        switch (stop) {
            case "withdrawal" ->
                Stream.of(SaleWord.withdraw("1", ""), SaleWord.of(SaleAction.RESTORE, "1", ""))
                        .forEach(evening::say);
            case "pause" -> Stream.of(SaleWord.pause(), SaleWord.resume()).forEach(evening::say);
            case "restart" -> web = evening.webNode();
            default -> {
                evening.say(SaleWord.closeLots(""));
                cluster.run(60_000);
                web = evening.webNode();
            }
        }
        cluster.run(2_000);

        assertThat(web.account(anna).lots()).extracting(Account.OwnLot::lot).containsExactlyInAnyOrder("1", "3");
    }

    @Test
    void shouldChangeALotThatMovesToAnotherBuyerAtTheSamePrice() {
        evening.say(SaleWord.bid("1", 50_00, 7));
        evening.say(SaleWord.closeLots("1"));
        cluster.run(5_000);
        Set<LotView.Correction> seen = new HashSet<>();
        for (GuestView buyer : List.of(anna, ben)) {
            Changes changes = evening.await(evening.clerk.client.ledger()).changes();
            evening.await(evening.clerk.client.record(changes.correct(SALE, "1", buyer.paddle(), null, 35_00L), ""));
            cluster.run(5_000);
            seen.add(web.sale(SALE).orElseThrow().lots().get(0).correction());
        }

        assertThat(seen).doesNotContainNull().hasSize(2);
    }
}
