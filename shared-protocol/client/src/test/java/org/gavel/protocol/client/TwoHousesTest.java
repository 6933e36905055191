package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Two rings of one network, or the same nodes before and after they were all started again, sell under one name (protocol.md section 8). */
class TwoHousesTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(2));
    private final FakeHouse house = new FakeHouse(network);
    private final FakeHouse another = new FakeHouse(network, 4_711);
    private final FakeHouse.Node first = house.node("amber").manages().leads();
    private final TestClient mika = new TestClient(network, "mika");

    @Test
    void shouldLookForItsOwnAfterACrashThoughTheOtherWasHeardOfLongBefore() {
        mika.get(mika.join());
        FakeHouse.Node stranger = another.node("zinc").manages().leads();
        sayThatItLeads(stranger);
        network.run(20_000);
        first.host.crash();
        var bid = mika.bid(2_000);
        network.run(500);
        assertThat(mika.endedBy).isNull();
        house.node("birch").manages().leads();
        assertThat(mika.get(bid).accepted()).isTrue();
        assertThat(house.bidSequences()).hasSize(1);
        assertThat(another.bidSequences()).isEmpty();
    }

    @Test
    void shouldBidInOneOfThemOnlyWhenBothAnswerAtOnce() {
        another.node("zinc").manages().leads();
        for (int i = 0; i < 5; i++) {
            another.append("{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"otto\"}");
        }
        var joined = mika.join();
        var bid = mika.bid(2_000);
        mika.get(joined);
        mika.get(bid);
        network.run(5_000);
        assertThat(house.bidSequences().size() + another.bidSequences().size()).as("bids in both").isEqualTo(1);
        assertThat(mika.types()).containsOnlyOnce("snapshot");
    }

    /** A window asks once a second: its board would show the one and the other in turn, and what is started from it would run in either. */
    @Test
    void shouldStayWithTheHouseThatAnsweredFirstAsLongAsThatOneAnswers() {
        FakeHouse.Node stranger = another.node("zinc").manages().leads();
        for (int i = 0; i < 20; i++) {
            mika.get(mika.call(AuctionClient::list));
            network.run(1_000);
        }
        FakeHouse.Node own = requests(first) > 0 ? first : stranger;
        FakeHouse.Node other = own == first ? stranger : first;
        assertThat(requests(other)).isZero();
        mika.get(mika.bid(2_000));
        assertThat(own.got).as("what it was shown there it bids for there").anyMatch(Message.Submit.class::isInstance);

        own.host.crash();
        mika.get(mika.call(AuctionClient::list));
        assertThat(requests(other)).isPositive();
    }

    /** A start is answered once its auction has an active, which takes longer than that where one of its nodes has just ended. */
    @Test
    void shouldNotStartInTheOtherOneWhatTheFirstIsStartingYet() {
        mika.get(mika.call(AuctionClient::list));
        FakeHouse.Node stranger = another.node("zinc").manages().leads();
        first.repliesToRequests = false;
        mika.call(c -> c.start(StartRequest.of("lamp", 60_000)));
        network.run(8_000);

        assertThat(requests(first)).isGreaterThan(1);
        assertThat(requests(stranger)).isZero();
    }

    /** Its own ring fell silent with the start in its log, and the next one refuses. */
    @Test
    void shouldNotCallAStartRefusedThatItsOwnHouseMayHaveTaken() {
        mika.get(mika.call(AuctionClient::list));
        FakeHouse.Node stranger = another.node("zinc").manages().leads();
        stranger.replyCode = ReplyCode.REFUSED;
        stranger.replyBody = "too few nodes";
        first.repliesToRequests = false;
        var start = mika.call(c -> c.start(StartRequest.of("lamp", 60_000)));
        network.run(100);
        assertThat(requests(first)).isEqualTo(2);
        first.host.crash();

        assertThat(mika.failure(start)).isInstanceOf(NoAnswerException.class).hasMessageStartingWith("too few nodes; the request was sent to another cluster earlier");
    }

    private static long requests(FakeHouse.Node node) {
        return node.got.stream().filter(AuctionMessage.Request.class::isInstance).count();
    }

    /** As a late answer does. */
    private void sayThatItLeads(FakeHouse.Node node) {
        node.host.execute(() -> node.links.sendUnreliable(mika.host.address(), PeerId.UNKNOWN, 0,
                new AuctionMessage.LookupReply(0, ViewId.NONE, node.ref, null, List.of(), FakeHouse.AUCTION, LookupState.RUNNING, 4_711, node.ref, null)));
    }
}
