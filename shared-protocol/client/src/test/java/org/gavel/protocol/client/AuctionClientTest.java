package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Sessions (protocol.md sections 7 'Exactly once' and 10). */
class AuctionClientTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(2));
    private final FakeHouse house = new FakeHouse(network);
    private final FakeHouse.Node first = house.node("amber").manages().leads();
    private final TestClient mika = new TestClient(network, "mika");

    @Test
    void shouldTellEveryEventInOrderAndHideWhatSaysNothing() {
        house.append("{\"type\":\"open\",\"result\":\"accepted\"}");
        assertThat(mika.get(mika.join()).seq()).isEqualTo(2);
        inHouse(() -> {
            house.appendEmpty();
            house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\",\"endsAtMs\":60000}");
            house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\",\"endsAtMs\":65000}");
            house.append("{\"type\":\"close\",\"result\":\"void\",\"reason\":\"too early\"}");
            house.append("{\"type\":\"closed\",\"result\":\"accepted\",\"winner\":\"00000000000000aa\",\"sold\":true,\"priceCents\":5}");
            first.deliver(3);
        });
        network.run(100);
        assertThat(mika.types()).containsExactly("snapshot", "joined", "bid", "bid", "extended", "closed");
        assertThat(mika.numbers()).containsExactly(1L, 2L, 4L, 5L, 5L, 7L);
        assertThat(mika.ended).isTrue();
        assertThat(mika.endedBy).isNull();
        assertThat(first.got).anySatisfy(m -> assertThat(m).isEqualTo(new Message.DeliveredUpTo(7)));
    }

    @Test
    void shouldJoinBeforeTheFirstBidAndAnswerWithTheBidsPlace() {
        BidResult result = mika.get(mika.bid(12_500));
        assertThat(result.accepted()).isTrue();
        assertThat(result.seq()).isEqualTo(2);
        assertThat(result.reason()).isNull();
        assertThat(house.outcomes.get(0)).contains("join");
    }

    @Test
    void shouldAnswerEachBidOnceWhenTheActiveDiesBetweenCommitAndDelivery() {
        mika.get(mika.join());
        first.mute = true;
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            bids.add(mika.bid(1_000L * i));
        }
        network.run(20);
        assertThat(house.bidSequences()).hasSize(20);
        assertThat(bids).noneMatch(CompletableFuture::isDone);
        first.host.crash();
        house.node("birch").manages().leads();
        bids.forEach(mika::get);
        assertThat(house.bidSequences()).as("no bid twice").doesNotHaveDuplicates().hasSize(20);
        assertThat(bids.stream().map(b -> b.join().seq()).toList()).isEqualTo(LongStream.rangeClosed(2, 21).boxed().toList());
        assertThat(mika.numbers()).isEqualTo(LongStream.rangeClosed(0, 21).boxed().toList());
        assertThat(mika.notices).containsExactly(NoticeKind.RECONNECTING, NoticeKind.RESUMED);
    }

    @Test
    void shouldSendAgainWhatTheOldActiveNeverCommitted() {
        mika.get(mika.join());
        network.cut(mika.host, first.host);
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            bids.add(mika.bid(1_000L * i));
        }
        network.run(100);
        first.host.crash();
        house.node("birch").manages().leads();
        bids.forEach(mika::get);
        assertThat(house.bidSequences()).containsExactly(2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void shouldAskAgainFromTheFirstMissingNumberWhenThereIsAGap() {
        mika.get(mika.join());
        inHouse(() -> {
            house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\"}");
            house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"ada\"}");
            first.deliver(3);
        });
        network.run(50);
        assertThat(mika.numbers()).containsExactly(0L, 1L, 2L, 3L);
        assertThat(first.got).filteredOn(m -> m instanceof AuctionMessage.Attach).last()
                .satisfies(m -> assertThat(((AuctionMessage.Attach) m).fromIndex()).isEqualTo(2));
    }

    @Test
    void shouldNoticeByHeartbeatsThatTheTailWasLost() {
        mika.get(mika.join());
        inHouse(() -> house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\"}"));
        network.run(2_500);
        assertThat(mika.numbers()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldNameSkippedNumbersByASnapshot() {
        mika.get(mika.join());
        network.cut(first.host, mika.host);
        inHouse(() -> {
            for (int i = 0; i < 50; i++) {
                house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\"}");
            }
            house.firstKept = 40;
        });
        network.run(7_000);
        network.mend(first.host, mika.host);
        network.run(3_000);
        assertThat(mika.types()).containsExactly("snapshot", "joined", "snapshot");
        assertThat(mika.numbers()).containsExactly(0L, 1L, 51L);
    }

    @Test
    void shouldRefuseTheBidThatWouldBeUnanswered1025() {
        mika.get(mika.join());
        first.mute = true;
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        mika.host.execute(() -> {
            for (int i = 0; i < 1_025; i++) {
                bids.add(mika.client.bid(FakeHouse.AUCTION, 1_000 + i, null));
            }
        });
        network.run(1);
        assertThat(bids.subList(0, 1_024)).noneMatch(CompletableFuture::isDone);
        assertThat(mika.failure(bids.get(1_024))).isInstanceOf(RefusedException.class).hasMessageContaining("1024");
    }

    @Test
    void shouldTellTheCallerWhenNoAnswerComesInTimeAndKeepTheCommandUnderWay() {
        mika.get(mika.join());
        network.cut(mika.host, first.host);
        var bid = mika.bid(2_000);
        assertThat(mika.failure(bid)).isInstanceOf(NoAnswerException.class).hasMessageContaining("may yet take effect");
        assertThat(house.bidSequences()).isEmpty();
        network.mend(mika.host, first.host);
        network.run(3_000);
        assertThat(house.bidSequences()).containsExactly(2L);
    }

    @Test
    void shouldRefuseAnUnknownAuction() {
        var bid = mika.call(c -> c.bid("lmap-3", 2_000, null));
        assertThat(mika.failure(bid)).isInstanceOf(RefusedException.class).hasMessageContaining("'lmap-3'");
    }

    /** Its active ended before it answered, and the successor has no place left for this client. */
    @Test
    void shouldNotCallABidRefusedThatWasAccepted() {
        mika.get(mika.join());
        first.mute = true;
        var accepted = mika.bid(2_000);
        network.run(100);
        assertThat(house.bidSequences()).hasSize(1);
        first.host.crash();
        mika.bid(3_000);
        network.run(100);
        var neverSent = mika.bid(4_000);
        house.node("birch").manages().leads().refusal = "too many participants";

        assertThat(mika.failure(accepted)).isInstanceOf(NoAnswerException.class).hasMessage("too many participants; commands that were already sent may have taken effect");
        assertThat(mika.failure(neverSent)).isInstanceOf(RefusedException.class);
    }

    /** It was cut off while a thousand later auctions ended, or all nodes were started again. */
    @Test
    void shouldGiveUpAnAuctionThatTheHouseHasForgotten() {
        TestClient olga = new TestClient(network, "olga", ClientSettings.defaults("gavel", new Uid(0x78), "olga").withTimeoutMs(0));
        olga.get(olga.join());
        first.mute = true;
        var bid = olga.bid(2_000);
        network.run(100);
        first.host.crash();
        house.node("birch").manages();
        house.active = null;
        house.auctionState = LookupState.UNKNOWN;
        network.run(20_000);
        assertThat(bid).as("it may be another half of the cluster that answers").isNotDone();

        assertThat(olga.failure(bid)).isInstanceOf(NoAnswerException.class).hasMessageStartingWith("the cluster no longer knows lamp-3");
        assertThat(olga.ended).isTrue();
    }

    @Test
    void shouldSayThatNoClusterWasHeard() {
        first.host.crash();
        assertThat(mika.failure(mika.bid(2_000))).isInstanceOf(NoClusterException.class);
    }

    @Test
    void shouldTellTheStoredResultOfAFinishedAuction() {
        house.append("{\"type\":\"closed\",\"result\":\"accepted\",\"winner\":\"00000000000000aa\",\"sold\":true,\"priceCents\":9900}");
        first.leads = false;
        house.active = null;
        house.auctionState = LookupState.FINISHED;
        assertThat(mika.get(mika.join()).over()).isTrue();
        assertThat(mika.types()).containsExactly("closed");
        BidResult late = mika.get(mika.bid(20_000));
        assertThat(late.accepted()).isFalse();
        assertThat(late.reason()).isEqualTo("the auction is over");
        assertThat(late.priceCents()).isEqualTo(9_900);
    }

    @Test
    void shouldEndTheSessionWithTheLeaveAndStartAFreshOneAfterwards() {
        mika.get(mika.join());
        assertThat(mika.get(mika.call(c -> c.leave(FakeHouse.AUCTION))).seq()).isEqualTo(2);
        assertThat(mika.ended).isTrue();
        assertThat(mika.get(mika.bid(3_000)).seq()).isEqualTo(4);
    }

    @Test
    void shouldWatchWithoutTakingPart() {
        house.append("{\"type\":\"open\",\"result\":\"accepted\"}");
        mika.host.execute(() -> mika.client.watch(FakeHouse.AUCTION, mika));
        network.run(50);
        inHouse(() -> {
            house.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\"}");
            first.deliver(2);
        });
        network.run(50);
        assertThat(mika.types()).containsExactly("snapshot", "bid");
        assertThat(house.log).hasSize(2);
    }

    @Test
    void shouldTellWhoBidBeforeWatchingHowTheAuctionStandsAtOnce() {
        mika.get(mika.bid(2_000));
        mika.get(mika.bid(3_000));
        mika.host.execute(() -> mika.client.watch(FakeHouse.AUCTION, mika));
        network.run(50);
        assertThat(mika.types()).containsExactly("snapshot");
        assertThat(mika.numbers()).as("the join and both bids are in it").containsExactly(3L);
        assertThat(mika.get(mika.bid(4_000)).seq()).isEqualTo(4);
        assertThat(mika.types()).containsExactly("snapshot", "bid");
        assertThat(first.got).filteredOn(AuctionMessage.Attach.class::isInstance).as("for the bids, and for whom it is told to").hasSize(2);
    }

    @Test
    void shouldAnswerTheBidsUnderWayOnceWhereWatchingBeginsAmongThem() {
        mika.get(mika.bid(2_000));
        first.mute = true;
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            bids.add(mika.bid(2_000 + 100L * i));
        }
        network.run(20);
        assertThat(bids).noneMatch(CompletableFuture::isDone);
        first.mute = false;
        mika.host.execute(() -> mika.client.watch(FakeHouse.AUCTION, mika));
        bids.forEach(mika::get);
        assertThat(bids.stream().map(b -> b.join().seq()).toList()).containsExactly(3L, 4L, 5L, 6L, 7L);
        assertThat(house.bidSequences()).as("no bid twice").doesNotHaveDuplicates().hasSize(6);
        assertThat(mika.types()).startsWith("snapshot");
        assertThat(mika.numbers()).doesNotHaveDuplicates().isSorted();
    }

    /** A snapshot stood for the first of two bids, and its own answer never came: that the second one was accepted says nothing about it. */
    @Test
    void shouldNotJudgeABidByALaterOneThatWasAnsweredFirst() {
        mika.get(mika.bid(2_000));
        first.mute = true;
        CompletableFuture<BidResult> unanswered = mika.bid(3_000);
        CompletableFuture<BidResult> later = mika.bid(4_000);
        network.run(20);
        first.mute = false;
        first.lacksTheFirst = true;
        first.unaware = 1;
        mika.host.execute(() -> mika.client.watch(FakeHouse.AUCTION, mika));
        network.run(20);
        inHouse(() -> first.deliver(4));
        assertThat(mika.get(later).accepted()).isTrue();

        house.append("{\"type\":\"closed\",\"result\":\"accepted\",\"leader\":\"00000000000000aa\",\"priceCents\":9000}");
        first.host.crash();
        house.active = null;
        house.auctionState = LookupState.FINISHED;
        house.node("birch").manages();
        assertThat(mika.failure(unanswered)).isInstanceOf(NoAnswerException.class);
    }

    @Test
    void shouldTellASuccessorsSnapshotToWhoBeganToWatchAfterTheCrash() {
        mika.get(mika.bid(2_000));
        first.host.crash();
        network.run(200);
        mika.host.execute(() -> mika.client.watch(FakeHouse.AUCTION, mika));
        network.run(20);
        house.node("birch").manages().leads();
        network.run(5_000);
        assertThat(mika.types()).containsExactly("snapshot");
        assertThat(mika.numbers()).containsExactly(2L);
    }

    @Test
    void shouldKeepTwoTerminalsOfOneBidderApart() {
        TestClient other = new TestClient(network, "mika");
        var one = mika.bid(2_000);
        var two = other.bid(2_100);
        assertThat(List.of(mika.get(one).seq(), other.get(two).seq())).doesNotHaveDuplicates();
        assertThat(house.bidSequences()).hasSize(2);
    }

    @Test
    void shouldAnswerEachOfManyBidsOnceAndInOrderOverABadNetworkAndThreeTakeOvers() {
        network.faults(Faults.NONE.withLoss(10).withDuplicates(5).withReordering(5));
        var joined = mika.join();
        mika.get(joined);
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 100; i++) {
                bids.add(mika.bid(1_000 + bids.size()));
            }
            network.run(7);
            house.active.host.crash();
            house.node("successor" + round).manages().leads();
            network.run(500);
        }
        bids.forEach(mika::get);
        assertThat(house.bidSequences()).as(network.describe()).isEqualTo(LongStream.rangeClosed(2, 301).boxed().toList());
        assertThat(mika.numbers()).isSorted().doesNotHaveDuplicates();
        assertThat(bids).allSatisfy(bid -> assertThat(bid.join().accepted()).isTrue());
    }

    @Test
    void shouldNotMultiplyItsCommandsWhenTheActiveGoesOnAskingForThem() {
        mika.get(mika.join());
        first.lacksTheFirst = true;
        List<CompletableFuture<BidResult>> bids = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            bids.add(mika.bid(1_000 + i));
        }
        network.run(1_000);
        assertThat(first.submits).as("12 bids, sent at most once in 100 ms").isLessThanOrEqualTo(12 * 12);
        first.lacksTheFirst = false;
        bids.forEach(mika::get);
        assertThat(house.bidSequences()).hasSize(12);
    }

    private void inHouse(Runnable work) {
        first.host.execute(work);
    }
}
