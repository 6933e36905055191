package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.SalePaddle;
import org.gavel.node.client.StandingBids;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.web.view.BidAnswer;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that blocking a guest ends that guest's maxima. The lots and the lamp start at 10 and rise by 1. */
class BlockedMaximumsTest {
    private static final long MILLION = 1_000_000_00;

    private SimulatedCluster cluster;
    private WebEvening evening;
    private WebModel node;
    private GuestView joker;
    private GuestView anna;
    private String lamp;
    private int keys;

    private void begin(long seed) {
        cluster = new SimulatedCluster(TestSeed.or(seed))
                .items(List.of(Item.of("lamp", "Lamp", null, 10_00, 1_00, null)));
        evening = new WebEvening(cluster);
        cluster.start(10).settle();
        evening.beginSale(3);
        lamp = cluster.startAuction(evening.clerk, "lamp", WebEvening.LOT_MS).auctionId();
        cluster.await("whole groups", () -> cluster.isWhole(SALE) && cluster.isWhole(lamp), 10_000);
        node = evening.webNode();
        joker = evening.checkIn(node, "Joker");
        anna = evening.checkIn(node, "Anna");
    }

    private BidAnswer offer(GuestView guest, String auctionId, String lot, BidKind kind, long cents) {
        return evening.await(
                node.bid(guest, auctionId, lot, new GuestOffer(kind, cents, 1, false, ""), "key-" + ++keys));
    }

    private void maximum(GuestView guest, String auctionId, String lot, long cents) {
        assertThat(offer(guest, auctionId, lot, BidKind.MAXIMUM, cents).winning())
                .isTrue();
    }

    private boolean annaWins(String auctionId, String lot, long cents) {
        return offer(anna, auctionId, lot, BidKind.BID, cents).winning();
    }

    private void block(int paddle, boolean blocked) {
        evening.await(evening.clerk.client.web().block(paddle, blocked));
        cluster.run(100);
    }

    private AuctionState state(String auctionId) {
        return cluster.group(cluster.active(auctionId), auctionId).machine().state();
    }

    /** Names a paddle without telling the ring, as clients before version 0.8 did. */
    private void nameWithoutReservation(int paddle, String name) {
        SimulatedCluster.Running auctioneer = cluster.active(SALE);
        Message.Submit command = new Message.Submit(
                state(SALE).terms().seller(),
                1,
                1,
                1,
                SaleWord.paddle(paddle, name).toBytes());
        auctioneer.host.execute(() -> cluster.group(auctioneer, SALE).group().submit(command, 0));
        cluster.await(
                "the paddle", () -> state(SALE).participants().stream().anyMatch(one -> one.paddle() == paddle), 5_000);
    }

    @Test
    void shouldEndTheMaximaOfABlockedGuestAndKeepTheBids() {
        begin(1);
        Bidder watcher = cluster.bidder("watcher");
        watcher.client.watch(SALE, watcher.listener(SALE));
        maximum(joker, SALE, "1", MILLION);
        maximum(joker, lamp, "1", MILLION);
        maximum(anna, SALE, "3", 50_00);
        assertThat(annaWins(SALE, "1", 20_00)).isFalse();

        block(joker.paddle(), true);

        assertThat(node.account(joker).lots()).hasSize(2).allMatch(lot -> lot.maximumCents() == null);
        assertThat(state(SALE).lot("1").orElseThrow().standing().leader()).isEqualTo(joker.uid());
        assertThat(state(SALE).lot("1").orElseThrow().standing().priceCents()).isEqualTo(21_00);
        assertThat(state(SALE).maximumOf(anna.uid(), "3")).isEqualTo(50_00);
        assertThat(annaWins(SALE, "1", 22_00)).isTrue();
        assertThat(annaWins(lamp, "1", 11_00)).isTrue();
        assertThat(watcher.events.get(SALE)).extracting(AuctionEvent::type).containsOnly("snapshot", "bid");
    }

    @Test
    void shouldNotBringAMaximumBackByUndoOrRestoreAfterTheBlockIsLifted() {
        begin(1);
        maximum(joker, SALE, "1", 500_00);
        assertThat(annaWins(SALE, "1", 600_00)).isTrue();
        maximum(joker, SALE, "3", MILLION);
        evening.say(SaleWord.withdraw("3", ""));

        block(joker.paddle(), true);
        block(joker.paddle(), false);
        evening.say(SaleWord.undo("1", ""));
        evening.say(SaleWord.restore("3"));

        assertThat(annaWins(SALE, "1", 11_00)).isTrue();
        assertThat(annaWins(SALE, "3", 11_00)).isTrue();
        maximum(joker, SALE, "1", 30_00);
        cluster.run(3_000);
        assertThat(annaWins(SALE, "1", 20_00)).isFalse();
    }

    @Test
    void shouldListWhereAGuestIsTheHighBidder() {
        begin(1);
        maximum(joker, SALE, "1", MILLION);
        maximum(joker, SALE, "3", MILLION);
        maximum(joker, lamp, "1", MILLION);
        maximum(anna, SALE, "2", 20_00);
        GuestView idle = evening.checkIn(node, "Idle");
        AuctionHouse house = new ConfinedClient(evening.clerk.host, evening.clerk.client, "closed");

        assertThat(evening.await(StandingBids.of(house, joker.paddle())).bids())
                .map(bid -> bid.role() + " " + bid.auctionId() + "/" + bid.lot())
                .containsExactly("HIGH_BIDDER fair-1/1", "HIGH_BIDDER fair-1/3", "HIGH_BIDDER " + lamp + "/");
        assertThat(evening.await(StandingBids.of(house, anna.paddle())).bids())
                .map(StandingBids.Bid::lot)
                .containsExactly("2");
        assertThat(evening.await(StandingBids.of(house, idle.paddle())).bids()).isEmpty();
    }

    @Test
    void shouldNotNameAPaddleThatTheGuestSharesWithABidderInTheRoom() {
        begin(1);
        nameWithoutReservation(anna.paddle() + 1, "Ida");
        GuestView late = evening.checkIn(node, "Late");
        maximum(late, SALE, "1", MILLION);
        cluster.run(3_000);
        AuctionHouse house = new ConfinedClient(evening.clerk.host, evening.clerk.client, "closed");
        SaleInfo sale = evening.await(house.sale(SALE));

        Throwable refusal =
                evening.await(SalePaddle.find(house, sale, late.paddle()).handle((paddle, failure) -> failure));

        assertThat(refusal).hasMessageContaining("two bidders have paddle");
    }

    @Test
    void shouldTellAClientThatItsMaximumHasEnded() {
        begin(1);
        Bidder ben = cluster.bidder("ben");
        cluster.join(ben, SALE);
        evening.await(ben.client.say(lamp, SaleWord.maximum("", MILLION, 0)));
        assertThat(evening.await(ben.client.quote(lamp)).maximumCents()).isEqualTo(MILLION);

        block(
                state(SALE)
                        .participant(state(lamp).standing().leader())
                        .orElseThrow()
                        .paddle(),
                true);

        assertThat(evening.await(ben.client.quote(lamp)).maximumCents()).isNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldEndAMaximumAlthoughTheAuctioneerCrashes(long seed) {
        begin(seed);
        maximum(joker, SALE, "1", MILLION);
        SimulatedCluster.Running auctioneer = cluster.active(SALE);

        CompletableFuture<Void> blocked = evening.clerk.client.web().block(joker.paddle(), true);
        cluster.run(seed - 1);
        auctioneer.host.crash();
        evening.await(blocked);
        cluster.run(15_000);

        assertThat(annaWins(SALE, "1", 11_00)).isTrue();
    }
}
