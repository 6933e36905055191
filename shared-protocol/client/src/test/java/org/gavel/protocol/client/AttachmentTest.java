package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.gavel.protocol.client.session.Attachment;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests how a client finds the auctioneer, stays attached to it and finds its successor (protocol.md section 10). */
class AttachmentTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(2));
    private final FakeHouse house = new FakeHouse(network);
    private final FakeHouse.Node first = house.node("amber").manages().leads();
    private final TestClient mika = new TestClient(network, "mika");

    @Test
    void shouldResumeWithinFiftyMsOnceASuccessorAnswersAfterACrashHint() {
        mika.get(mika.join());
        first.host.crash();
        var bid = mika.bid(2_000);
        network.run(200);
        house.node("birch").manages().leads();
        double tookOverAt = network.nowMs();
        mika.get(bid);
        assertThat(network.nowMs() - tookOverAt).isLessThan(60);
    }

    /** Bids must not wait for the client's timeouts when a new auctioneer is already serving. */
    @Test
    void shouldFindASuccessorSoonAfterLookupsNamedAnUnresponsiveLeader() {
        house.node("cedar").manages();
        first.manager = false;
        mika.get(mika.join());
        for (int i = 0; i < 16; i++) {
            FakeHouse.Node silent = house.active;
            silent.host.pause(30_000);
            CompletableFuture<BidResult> bid = mika.bid(1_000L * i + 1_000);
            network.run(5_500 + 250 * i);
            silent.leads = false;
            house.node("birch-" + i).leads();
            double tookOverAt = network.nowMs();
            mika.get(bid);
            assertThat(network.nowMs() - tookOverAt)
                    .as("taken over " + (5_500 + 250 * i) + " ms after the bid")
                    .isLessThan(Attachment.ATTACH_MS + 50);
        }
    }

    @Test
    void shouldAcceptANewLeadersAnnouncement() {
        mika.get(mika.join());
        first.leads = false;
        FakeHouse.Node next = house.node("birch").leads();
        next.host.execute(() -> next.links.sendUnreliable(
                mika.host.address(), PeerId.UNKNOWN, 0, next.lookupReply(0, FakeHouse.AUCTION, next, null)));
        network.run(50);
        assertThat(next.participants).hasSize(1);
        assertThat(mika.notices).as("notified of the new auctioneer").containsExactly(NoticeKind.RESUMED);
        assertThat(mika.get(mika.bid(2_000)).accepted()).isTrue();
    }

    @Test
    void shouldNotFollowADeposedLeaderThatIsBehind() {
        mika.get(mika.join());
        mika.get(mika.bid(1_000));
        mika.get(mika.bid(2_000));
        FakeHouse.Node deposed = house.node("birch");
        deposed.leads = true;
        deposed.unaware = 2;
        inHouse(() -> deposed.links.sendUnreliable(
                mika.host.address(), PeerId.UNKNOWN, 0, deposed.lookupReply(0, FakeHouse.AUCTION, deposed, null)));
        network.run(200);
        assertThat(mika.get(mika.bid(3_000)).accepted()).isTrue();
        assertThat(deposed.got)
                .filteredOn(AuctionMessage.Attach.class::isInstance)
                .as("asked once")
                .hasSize(1);
        assertThat(deposed.got)
                .as("the deposed auctioneer receives no bid")
                .noneMatch(Message.Submit.class::isInstance);
        assertThat(mika.numbers())
                .isEqualTo(LongStream.rangeClosed(0, 4).boxed().toList());
    }

    @Test
    void shouldIgnoreALateDuplicateAnswerToItsAttach() {
        mika.get(mika.join());
        mika.get(mika.bid(1_000));
        mika.get(mika.bid(2_000));
        NodeRef client = first.participants.values().iterator().next();
        inHouse(() -> first.links.send(
                client, FakeHouse.GROUP, new AuctionMessage.Attached(FakeHouse.AUCTION, first.ref, 1, "")));
        network.run(2_000);
        assertThat(first.got)
                .filteredOn(AuctionMessage.Attach.class::isInstance)
                .as("asked once")
                .hasSize(1);
        assertThat(mika.notices).isEmpty();
        assertThat(mika.get(mika.bid(3_000)).accepted()).isTrue();
        assertThat(mika.numbers())
                .isEqualTo(LongStream.rangeClosed(0, 4).boxed().toList());
    }

    @Test
    void shouldLookAgainWhenTheLeaderHasSteppedDown() {
        mika.get(mika.join());
        first.leads = false;
        house.node("birch").leads();
        assertThat(mika.get(mika.bid(2_000)).accepted()).isTrue();
        assertThat(house.bidSequences()).hasSize(1);
    }

    /** Lookups are broadcast, so a client that repeats them without backing off loads every machine on the network. */
    @Test
    void shouldBackOffWhileLookupsNameANodeThatRejectsIt() {
        mika.get(mika.join());
        first.leads = false; // The manager still names this node as the auctioneer.
        inHouse(() -> first.participants
                .values()
                .forEach(p -> first.links.send(
                        p,
                        FakeHouse.GROUP,
                        new AuctionMessage.Detached(FakeHouse.AUCTION, DetachReason.NOT_AUCTIONEER, ""))));
        network.run(3_000);
        long before = lookups(first);
        network.run(10_000);
        assertThat(lookups(first) - before).as("lookups in ten seconds").isBetween(5L, 12L);

        house.node("birch").leads();
        assertThat(mika.get(mika.bid(12_500)).accepted()).isTrue();
    }

    /**
     * Two nodes each name a different auctioneer, and both of those have crashed. Every datagram to one of them causes
     * an immediate crash hint, and the next answer names the other. Without a backoff, the client would send thousands
     * of datagrams per second.
     */
    @Test
    void shouldBackOffWhileLookupsNameTwoCrashedNodes() {
        first.leads = false;
        FakeHouse.Node birch = house.node("birch").leads();
        mika.get(mika.join());
        FakeHouse otherHalf = new FakeHouse(network);
        otherHalf.node("cedar").manages();
        FakeHouse.Node delta = otherHalf.node("delta").leads();
        birch.host.crash();
        delta.host.crash();
        network.run(3_000);
        long before = lookups(first);
        network.run(10_000);

        assertThat(lookups(first) - before).as("lookups in ten seconds").isBetween(5L, 25L);
    }

    private static long lookups(FakeHouse.Node node) {
        return node.got.stream().filter(m -> m instanceof AuctionMessage.Lookup).count();
    }

    @Test
    void shouldReconnectAfterThreeMissedHeartbeats() {
        network.faults(Faults.NONE.withCrashHints(false));
        mika.get(mika.join());
        first.beats = false;
        first.leads = false;
        network.run(5_900);
        assertThat(mika.notices).isEmpty();
        house.node("birch").manages().leads();
        network.run(2_000);
        assertThat(mika.notices).containsExactly(NoticeKind.RECONNECTING, NoticeKind.RESUMED);
    }

    @Test
    void shouldNotSuspectTheLeaderAfterBeingFrozenItself() {
        mika.get(mika.join());
        mika.host.pause(20_000);
        network.run(23_000);
        assertThat(mika.notices).isEmpty();
    }

    private void inHouse(Runnable work) {
        first.host.execute(work);
    }
}
