package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.GroupMembers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Who is elected while a change of an auction's acceptors is known committed to some of its nodes only (protocol.md sections 6 and 7). */
class ElectionAfterAChangeTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(2));

    /** Its followers hold the newest configuration, do not know it committed, and hear from the deposed active that it lives. */
    @Test
    void shouldElectInAConfigurationThatOnlyTheDeposedActiveKnowsCommitted() {
        startLamp(6);
        cluster.run(1_000);
        Configuration present = cluster.group(cluster.active(LAMP), LAMP).group().committedConfiguration();

        allElectThoughOnlyTheDeposedActiveKnowsCommitted(present.acceptors(), present.payload());
    }

    /** As above, and that configuration leaves a member out: the active drops what this one passes on, so it must get no token. */
    @Test
    void shouldSendNoTokenToAMemberThatSuchAConfigurationLeavesOut() {
        startLamp(6);
        cluster.run(1_000);
        Running active = cluster.active(LAMP);
        List<NodeRef> members = cluster.group(active, LAMP).members();
        NodeRef beforeTheActive = members.get(Math.floorMod(members.indexOf(active.node.self()) - 1, members.size()));
        List<NodeRef> others = members.stream().filter(n -> !n.equals(beforeTheActive)).toList();
        List<Acceptor> acceptors = cluster.alive().stream().filter(n -> others.contains(n.node.self()))
            .map(n -> new Acceptor(n.node.self(), cluster.group(n, LAMP).logId())).toList();
        active.host.execute(() -> cluster.group(active, LAMP).roster().replace(others));

        allElectThoughOnlyTheDeposedActiveKnowsCommitted(acceptors, GroupMembers.payload(others));
    }

    /** As an active finds it that inherited an entry of another's time, and is deposed before its own is committed. */
    @Test
    void shouldElectAmongFollowersWhoseNewestConfigurationLeavesTheirDeposedActiveOut() {
        startLamp(6);
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        ReplicatedGroup log = cluster.group(active, LAMP).group();
        long before = log.latestConfiguration().index();
        String withoutIt = GroupMembers.payload(followers.stream().map(f -> f.node.self()).toList());
        active.host.execute(() -> log.reconfigure(log.committedConfiguration().acceptors(), withoutIt));
        cluster.await("committed", () -> followers.stream().allMatch(f -> cluster.group(f, LAMP).group().committedConfiguration().index() > before), 1_000);
        active.host.execute(() -> log.outdatedBy(50));
        cluster.await("deposed", () -> !cluster.group(active, LAMP).isAuctioneer(), 1_000);

        cluster.await("an active", () -> cluster.active(LAMP) != null && cluster.group(cluster.active(LAMP), LAMP).isAuctioneer(), 10_000);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    /**
     * Two of the three acceptors before have ended, the active among them. Those who came for them hold the newest configuration, and the only one who knows it
     * committed is a newcomer that it does not count.
     */
    @Test
    void shouldElectInAConfigurationThatOnlyANewcomerKnowsCommitted() {
        startLamp(9);
        cluster.active(LAMP).host.crash();
        cluster.followers(LAMP).get(0).host.crash();
        cluster.await("another active", () -> cluster.active(LAMP) != null, 10_000);
        Running active = cluster.active(LAMP);
        ReplicatedGroup log = cluster.group(active, LAMP).group();
        cluster.await("a new configuration", () -> log.latestConfiguration().index() > 0, 10_000);
        // The acknowledgements are held back, so that every follower has the entry before it is committed.
        cluster.followers(LAMP).forEach(f -> cluster.net.clog(f.host, active.host, 20));
        while (cluster.followers(LAMP).stream().anyMatch(f -> !log.latestConfiguration().equals(latest(f, LAMP)))) {
            cluster.net.step();
        }
        Configuration newest = log.latestConfiguration();
        List<Running> counted = cluster.followers(LAMP).stream().filter(f -> newest.contains(f.uid())).toList();
        Running newcomer = cluster.followers(LAMP).stream().filter(f -> !counted.contains(f)).findFirst().orElseThrow();
        counted.forEach(f -> cluster.net.cut(active.host, f.host));
        cluster.await("the newcomer knows", () -> newest.equals(cluster.group(newcomer, LAMP).group().committedConfiguration()), 1_000);
        assertThat(counted).hasSize(2).as("do not know").allMatch(f -> cluster.group(f, LAMP).group().committedConfiguration().index() == 0);
        active.host.crash();

        cluster.await("an active", () -> cluster.active(LAMP) != null, 20_000);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 20_000);
    }

    /** Its followers have committed a configuration that never reached its own disk. They take no token of the view before, and hear that it lives. */
    @Test
    void shouldElectWhenTheActiveIsBackFromAPowerCutWithAnOlderConfiguration() {
        cluster.lasting().withoutCrashHints();
        startLamp(6);
        cluster.run(1_000);
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        ReplicatedGroup log = cluster.group(active, LAMP).group();
        Configuration before = log.committedConfiguration();
        active.host.storeDelay(60_000);
        active.host.execute(() -> log.reconfigure(before.acceptors(), before.payload()));
        cluster.await("committed", () -> followers.stream().allMatch(f -> cluster.group(f, LAMP).group().committedConfiguration().index() > before.index()), 1_000);

        active.host.powerOff();
        Running back = cluster.restartWithDisk(active);
        cluster.run(10);
        assertThat(latest(back, LAMP).index()).isEqualTo(before.index());

        cluster.await("an active and three whole copies", () -> cluster.isWhole(LAMP), 20_000);
    }

    private void allElectThoughOnlyTheDeposedActiveKnowsCommitted(List<Acceptor> acceptors, String payload) {
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        ReplicatedGroup log = cluster.group(active, LAMP).group();
        long before = log.latestConfiguration().index();
        followers.forEach(f -> cluster.net.cut(f.host, active.host));
        active.host.execute(() -> log.reconfigure(acceptors, payload));
        cluster.await("all hold it", () -> followers.stream().allMatch(f -> cluster.group(f, LAMP).group().latestConfiguration().index() > before), 1_000);
        followers.forEach(f -> cluster.net.cut(active.host, f.host));
        followers.forEach(f -> cluster.net.mend(f.host, active.host));
        cluster.await("committed at the active", () -> log.committedConfiguration().index() > before, 1_000);
        active.host.execute(() -> log.outdatedBy(50));
        cluster.await("deposed", () -> !cluster.group(active, LAMP).isAuctioneer(), 1_000);
        followers.forEach(f -> active.host.execute(() -> active.node.linkLayer().close(f.node.self()))); // or its word of the commit would be sent again
        followers.forEach(f -> cluster.net.mend(active.host, f.host));
        cluster.run(100);
        assertThat(followers).as("do not know").allMatch(f -> cluster.group(f, LAMP).group().committedConfiguration().index() == before);
        List<TraceEvent> skipped = new ArrayList<>();
        cluster.net.traces(e -> {
            if (e.kind().equals("skipped")) {
                skipped.add(e);
            }
        });

        cluster.await("an active", () -> cluster.active(LAMP) != null && cluster.group(cluster.active(LAMP), LAMP).isAuctioneer(), 10_000);
        assertThat(skipped).as("all take part").isEmpty();
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    private void startLamp(int nodes) {
        cluster.start(nodes).settle();
        assertThat(cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId()).isEqualTo(LAMP);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    private Configuration latest(Running node, String auctionId) {
        return cluster.group(node, auctionId).group().latestConfiguration();
    }
}
