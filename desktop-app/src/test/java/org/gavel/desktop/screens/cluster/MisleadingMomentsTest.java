package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.screens.cluster.FaultyCluster.Shape;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Constructs the moments that a teacher steers towards. {@link WatchingUser} also checks every frame of them. */
@Tag("release")
class MisleadingMomentsTest {
    private static final String LAMP = "lamp-1";

    private FaultyCluster cluster;
    private WatchingUser user;

    private void open(Shape shape) {
        cluster = new FaultyCluster(shape, 1);
        user = new WatchingUser(cluster, new Random(1));
    }

    private void kill(SimulatedNode victim) {
        cluster.stop("kill", List.of(victim), SimulatedNode::kill);
        user.settle();
    }

    private void cutOff(List<SimulatedNode> nodes) {
        List<Uid> side = FaultyCluster.uids(nodes);
        cluster.inject(
                "cut off", side, FaultPlans.partition(List.of(side, cluster.others(side)), FaultyCluster.FOR_MS));
        user.settle();
    }

    private GroupAccount lamp() {
        return user.view().accounts().auction(LAMP).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameTheVotersToRestartWhenOneFollowerIsLeft(boolean withoutManager) {
        open(Shape.DEMO);
        List<String> killed = new ArrayList<>();
        while (cluster.leader(LAMP).isPresent()) {
            killed.add(0, cluster.leader(LAMP).orElseThrow().name());
            kill(cluster.leader(LAMP).orElseThrow());
        }
        if (withoutManager) {
            kill(cluster.world.manager());
        }

        assertThat(user.news())
                .startsWith(
                        "Banker's lamp is paused: only 1 of its 3 votes is in reach, and 2 are needed.",
                        killed.stream().limit(2).sorted().collect(Collectors.joining(" or ", "Restart ", ".")))
                .noneMatch(line -> line.contains("safe"));
        assertThat(Header.quorumState(user.view())).isEqualTo(Header.State.NO_QUORUM);
        user.followAdvice();
        assertThat(user.activity())
                .extracting(ActivityEntry::headline)
                .containsSubsequence("Auction resumed", "Auction paused");
    }

    @Test
    void shouldLetTheElectionAndADeadMachineOutrankANodeThatIsKeptDown() {
        open(Shape.LAB);
        SimulatedNode auctioneer = cluster.leader(LAMP).orElseThrow();
        cluster.keepDown(List.of(auctioneer));
        user.settle();
        News news = News.of(user.view(), List.of(), "");
        assertThat(news.lines().get(0)).startsWith("Kept down: " + auctioneer.name());
        assertThat(news.urgency()).as("a fault would cover the election's card").isEqualTo(News.Urgency.WARNING);

        String other = auctioneer.machine().equals("pc-2") ? "pc-3" : "pc-2";
        cluster.stop(
                "power off",
                cluster.world.livingNodes().stream()
                        .filter(node -> node.machine().equals(other))
                        .toList(),
                SimulatedNode::powerOff);
        user.settle();

        assertThat(News.of(user.view(), List.of(), "").lines())
                .extracting(line -> line.split(" ")[0])
                .containsSubsequence("Machine", "Kept");
    }

    @Test
    void shouldSayThatTheSmallerSideTakesBidsWithTwoVotes() {
        open(Shape.LAB);
        cutOff(Stream.concat(
                        Stream.of(lamp().leader()),
                        lamp().voters().stream().map(GroupMember::uid).limit(2))
                .distinct()
                .map(cluster::node)
                .toList());

        assertThat(Split.of(user.view(), Partition.NONE).orElseThrow().sides())
                .extracting(side -> side.ability(lamp()))
                .containsExactly("1 of lamp-1's 3 votes: takes no bids", "2 of lamp-1's 3 votes: takes bids");
        user.requireBid(LAMP);
    }

    @Test
    void shouldNotInventACrashOrAReturnInAPartitionAfterAPowerCut() {
        open(Shape.DEMO);
        cluster.cutPower();
        user.followAdvice();
        long sinceMs = user.view().nowMs();
        cutOff(cluster.world.followers(LAMP));

        assertThat(user.activity())
                .filteredOn(entry -> entry.atMs() >= sinceMs)
                .extracting(ActivityEntry::kind)
                .contains(ActivityEntry.Kind.AUCTIONEER)
                .doesNotContain(ActivityEntry.Kind.DOWN, ActivityEntry.Kind.UP);
    }

    @Test
    void shouldNotCallSuspectedNodesSilentWhileTheHeaderCountsThem() {
        open(Shape.LAB);
        List<Uid> hit = FaultyCluster.uids(cluster.world.nodes().subList(0, 4));
        cluster.inject("delay at", hit, FaultPlans.delay(hit, 100, 1_500, FaultyCluster.FOR_MS));
        cluster.inject("loss at", hit, FaultPlans.loss(hit, 60, FaultyCluster.FOR_MS));
        List<ClusterView> disputed = new ArrayList<>();
        cluster.watched.run(30_000, tick -> disputed.add(tick.view()));
        disputed.removeIf(view ->
                view.responding() < 12 || view.nodes().stream().allMatch(node -> node.health() == NodeHealth.ALIVE));

        assertThat(disputed).isNotEmpty().allMatch(view -> MachineView.several(view).stream()
                .allMatch(machine -> machine.silentNodes(view) == 0));
    }

    @Test
    void shouldNotCallAnAuctionPausedThatRunsBeyondAPulledCable() {
        open(Shape.LAB);
        cluster.unplug("pc-1");
        user.settle();

        assertThat(user.news().get(0)).startsWith("This computer hears only 4 of 12 nodes.");
        assertThat(Header.quorumState(user.view())).isEqualTo(Header.State.OUT_OF_REACH);
        user.requireBid(LAMP);
    }

    @Test
    void shouldFindAFrozenVoterAgainThatCannotSendToTheOthers() {
        open(Shape.DEMO);
        List<SimulatedNode> frozen = cluster.world.followers(LAMP).subList(0, 2);
        List<Uid> muted = List.of(frozen.get(0).uid());
        cluster.inject("mute", muted, FaultPlans.oneWay(muted, cluster.others(muted), FaultyCluster.FOR_MS));
        cluster.freeze(frozen, 20_000);
        user.settle();
        assertThat(AccountWords.advice(lamp())).startsWith("Heal the network, and wait for ");

        user.watch(12_000);
        assertThat(user.view().responding()).isEqualTo(7);
    }

    @Test
    void shouldGiveAdviceWhenOneNodeHasNoPowerAndTheOthersAreIsolated() {
        open(Shape.EVENT);
        List<SimulatedNode> running = List.copyOf(cluster.world.nodes().subList(1, 3));
        cluster.cutPower();
        user.settle();
        cluster.restart(running);
        user.settle();
        List<Uid> isolated = FaultyCluster.uids(running);
        cluster.inject(
                "isolate",
                isolated,
                FaultPlans.each(isolated, InjectedFault.of(InjectedFault.Kind.ISOLATE, FaultyCluster.FOR_MS)));
        user.settle();

        assertThat(user.view().power().count(NodePower.OFF)).isOne();
        assertThat(user.news()).contains("The power is off on 1 of 3 nodes.", "Heal the network.");
        user.followAdvice();
    }
}
