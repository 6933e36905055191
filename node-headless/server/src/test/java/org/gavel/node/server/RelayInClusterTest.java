package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.client.relay.RelayListener;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.WebGuest;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests relays that bid for the same guests on nodes that crash. */
class RelayInClusterTest {
    private static final ClusterKey KEY =
            ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), SimulatedCluster.NAME);

    private SimulatedCluster cluster;
    private WebEvening evening;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("relay.seeds", 4));
    }

    private void beginSale(long seed, boolean secured) {
        cluster = new SimulatedCluster(TestSeed.or(seed));
        if (secured) {
            cluster.net.admit(Admission.to(SimulatedCluster.NAME, KEY, () -> {}));
        }
        evening = new WebEvening(cluster);
        cluster.start(7).settle();
        evening.beginSale(3);
        cluster.await("a whole group", () -> cluster.isWhole(SALE), 10_000);
    }

    private AuctionRelay relay(String name) {
        long group = cluster.auction(SALE).assignment().group();
        AuctionRelay relay = cluster.bidder(name).client.relay(SALE, group, new RelayListener() {});
        cluster.await("a connected relay", relay::isConnected, 10_000);
        return relay;
    }

    private WebGuest checkIn(String name) {
        return evening.await(evening.clerk.client.web().checkIn(name, WebEvening.token(name), GuestContact.NONE));
    }

    private static RelayedBid bid(WebGuest guest, String key, long cents) {
        return new RelayedBid(
                guest.uid(), guest.name(), guest.paddle(), RelayedBid.hashOf(key), BidKind.BID, "1", cents, 1);
    }

    /** Even seeds kill the auctioneer; odd ones freeze it, so that it wakes up with commands in its socket. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCountEachKeyOnceAcrossAFailover(long seed) {
        beginSale(seed, false);
        Bidder watcher = cluster.bidder("watcher");
        watcher.client.watch(SALE, watcher.listener(SALE));
        AuctionRelay one = relay("one");
        AuctionRelay two = relay("two");
        WebGuest anna = checkIn("Anna");
        SimulatedCluster.Running auctioneer = cluster.active(SALE);
        List<CompletableFuture<RelayAnswer>> ofOne = new ArrayList<>();
        List<CompletableFuture<RelayAnswer>> ofTwo = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            RelayedBid bid = bid(anna, "key-" + i, 10_00 + i * 1_00L);
            ofOne.add(one.bid(bid));
            cluster.run((seed + i) % 3);
            if (i == 5 + seed % 10 && seed % 2 == 0) {
                auctioneer.host.crash();
            } else if (i == 5 + seed % 10) {
                auctioneer.host.pause(12_000);
            }
            ofTwo.add(two.bid(bid));
        }

        List<Long> seqs = new ArrayList<>();
        for (int i = 0; i < ofOne.size(); i++) {
            RelayAnswer first = evening.await(ofOne.get(i));
            RelayAnswer second = evening.await(ofTwo.get(i));
            assertThat(first.accepted()).as(first.reason()).isTrue();
            assertThat(second)
                    .usingRecursiveComparison()
                    .ignoringFields("repeated")
                    .isEqualTo(first);
            assertThat(first.repeated()).isNotEqualTo(second.repeated());
            seqs.add(first.seq());
        }
        cluster.run(15_000);
        assertThat(cluster.active(SALE)).isNotSameAs(auctioneer);
        List<AuctionEvent> seen = watcher.events.get(SALE).stream()
                .filter(event -> !List.of("snapshot", "go-on").contains(event.type()))
                .toList();
        assertThat(seen).extracting(AuctionEvent::seq).isEqualTo(seqs);
        assertThat(seen).allSatisfy(event -> {
            assertThat(event.type()).isEqualTo("bid");
            assertThat(event.outcome().by()).isEqualTo(anna.uid().toString());
        });
        assertThat(cluster.group(cluster.active(SALE), SALE).machine().state().participants())
                .containsExactly(new Participant(anna.uid(), "Anna", 20, anna.paddle()));
        assertThat(evening.await(relay("late").bid(bid(anna, "key-0", 10_00))))
                .isEqualTo(new RelayAnswer(seqs.get(0), 10_00, 11_00, null, null, true));
    }

    @Test
    void shouldRefuseABlockedGuestAndGoOnForTheOthers() {
        beginSale(1, false);
        AuctionRelay relay = relay("one");
        WebGuest anna = checkIn("Anna");
        WebGuest ben = checkIn("Ben");
        evening.await(evening.clerk.client.web().block(anna.paddle(), true));
        cluster.run(1_000);
        CompletableFuture<RelayAnswer> refused = relay.bid(bid(anna, "a", 50_00));
        assertThat(evening.await(relay.bid(bid(ben, "b", 10_00))).accepted()).isTrue();
        assertThat(evening.await(refused).hasReason(ReasonCode.GUEST_BLOCKED)).isTrue();

        evening.await(evening.clerk.client.web().block(anna.paddle(), false));
        cluster.run(1_000);
        assertThat(evening.await(relay.bid(bid(anna, "a", 50_00))).accepted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseABlockedGuestWhileTheAuctioneerIsOutsideTheRing(boolean secured) {
        beginSale(1, secured);
        AuctionRelay relay = relay("one");
        WebGuest anna = checkIn("Anna");
        WebGuest ben = checkIn("Ben");
        evening.await(evening.clerk.client.web().block(anna.paddle(), true));
        cluster.run(1_000);
        SimulatedCluster.Running auctioneer = cluster.active(SALE);
        cluster.net.cut(auctioneer.host, cluster.inm().host);
        auctioneer.host.execute(() -> auctioneer.node.membership().reset("the ring has evicted this node"));

        RelayAnswer blocked = evening.await(relay.bid(bid(anna, "a", 50_00)));
        RelayAnswer other = evening.await(relay.bid(bid(ben, "b", 60_00)));

        assertThat(auctioneer.node.membership().phase()).isNotEqualTo(Membership.Phase.MEMBER);
        assertThat(cluster.active(SALE)).isSameAs(auctioneer);
        assertThat(blocked.hasReason(ReasonCode.GUEST_BLOCKED)).isTrue();
        assertThat(other.accepted()).isTrue();
    }

    @Test
    void shouldRelayOnlyForTheRingsGuestsInASecuredCluster() {
        beginSale(1, true);
        AuctionRelay relay = relay("one");
        WebGuest anna = checkIn("Anna");
        WebGuest stranger = new WebGuest(new Uid(0x5712), 777, "Nobody", false, List.of());
        WebGuest wrongPaddle = new WebGuest(anna.uid(), 13, "Anna", false, List.of());

        assertThat(evening.await(relay.bid(bid(stranger, "a", 10_00))).hasReason(ReasonCode.UNKNOWN_GUEST))
                .isTrue();
        assertThat(evening.await(relay.bid(bid(wrongPaddle, "a", 10_00))).hasReason(ReasonCode.UNKNOWN_GUEST))
                .isTrue();
        assertThat(evening.await(relay.bid(bid(anna, "a", 10_00))).accepted()).isTrue();
    }

    @Test
    void shouldWaitForAnAuctioneerThatHasNotHeardOfACheckIn() {
        beginSale(1, true);
        AuctionRelay relay = relay("one");
        cluster.net.cut(cluster.inm().host, cluster.active(SALE).host);
        WebGuest anna = checkIn("Anna");
        CompletableFuture<RelayAnswer> answer = relay.bid(bid(anna, "a", 10_00));
        long seq = relay.seq();
        cluster.run(500);
        assertThat(relay.seq()).as("the auctioneer has refused it").isGreaterThan(seq);
        assertThat(answer).isNotDone();

        cluster.net.heal();
        assertThat(evening.await(answer).accepted()).isTrue();
    }
}
