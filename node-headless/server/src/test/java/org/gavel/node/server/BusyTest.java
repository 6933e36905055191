package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Commands that come while an active can take no more (protocol.md section 7, bounds). */
class BusyTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final Bidder mika = cluster.bidder("mika");

    /** Its client follows the auction all the time: it has no reason to send anything again by itself. */
    @Test
    void shouldAnswerABidThatCameWhileTooManyCommandsWereUnderWay() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, LAMP);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        followers.forEach(f -> cluster.net.cut(active.host, f.host));
        active.host.execute(() -> fill(cluster.group(active, LAMP).group()));
        cluster.run(1);
        long full = cluster.group(active, LAMP).group().lastIndex();
        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, 50_000, "");
        cluster.run(500);
        assertThat(bid).isNotDone();
        followers.forEach(f -> cluster.net.clog(f.host, active.host, 20));
        followers.forEach(f -> cluster.net.mend(active.host, f.host));
        while (cluster.group(active, LAMP).group().committedIndex() < full) { // no faster than its participants can follow
            followers.forEach(f -> cluster.net.clog(f.host, active.host, 20));
            cluster.run(20);
        }

        assertThat(cluster.await("its answer", bid, 60_000).accepted()).isTrue();
        assertThat(mika.notices).as("never cut: to rejoin would have helped").noneMatch(n -> n.startsWith("reconnecting"));
    }

    /** A second election nominates the active that serves: its next epoch knows nothing of what waited in the one before, and nobody could see that. */
    @Test
    void shouldTellItsClientsAtOnceWhenItServesInALaterEpoch() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, LAMP);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
        Running active = cluster.active(LAMP);
        ReplicatedGroup group = cluster.group(active, LAMP).group();
        long next = group.highestEpoch() + 1;
        active.host.execute(() -> group.takeOver(next));
        cluster.await("it serves again", () -> group.isServing() && group.epoch() == next, 1_000);
        int before = mika.events.get(LAMP).size();
        Bidder tove = cluster.bidder("tove");
        assertThat(cluster.bid(tove, LAMP, 50_000).accepted()).isTrue();

        cluster.await("mika hears of tove's bid", () -> mika.events.get(LAMP).size() > before, 500);
        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
    }

    private static void fill(ReplicatedGroup group) {
        byte[] body = "{\"type\":\"bid\",\"amountCents\":1}".getBytes(StandardCharsets.UTF_8);
        for (long client = 1; client <= 16; client++) {
            for (long sequence = 1; sequence <= 1_024; sequence++) {
                group.submit(new Message.Submit(new Uid(client << 40), 1, sequence, 1, body), 0);
            }
        }
        assertThat(group.submit(new Message.Submit(new Uid(17L << 40), 1, 1, 1, body), 0).kind()).isEqualTo(SubmitResult.Kind.BUSY);
    }
}
