package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.cluster.FaultyCluster.Shape;
import org.gavel.desktop.screens.cluster.Latecomers.Statement;
import org.gavel.desktop.screens.cluster.Latecomers.Witness;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Constructs the situations in which the apps, {@code status} and a refusal could tell different stories. */
@Tag("release")
class OneAccountTest {
    private static final String LAMP = "lamp-1";

    private final FaultyCluster cluster = new FaultyCluster(Shape.DEMO, 1);
    private final WatchingUser user = new WatchingUser(cluster, new Random(1));
    private final List<SimulatedNode> twoVoters = user.view().accounts().inFocus(LAMP).voters().stream()
            .limit(2)
            .map(voter -> cluster.node(voter.uid()))
            .toList();

    private Latecomers ask() {
        user.settle();
        return user.askLatecomers(LAMP);
    }

    @Test
    void shouldOfferToRestartNodesThatAreKeptDownBeforeAnythingThatLosesBids() {
        cluster.keepDown(twoVoters);
        Latecomers late = ask();

        assertThat(String.join(" ", late.status()))
                .containsSubsequence(
                        "lamp-1 is paused",
                        "Restart " + twoVoters.get(0).name(),
                        " or " + twoVoters.get(1).name(),
                        "'restart ",
                        "'heal'",
                        "'recover lamp-1'");
        assertThat(late.statements()).hasSize(3).allMatch(one -> one.state() == GroupState.PAUSED);
        user.obey(late.statements().get(1));
        user.requireBid(LAMP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellAnAppThatOpensLaterWhatTheFirstOneKnows(boolean areKeptDown) {
        if (areKeptDown) {
            cluster.keepDown(twoVoters);
        } else {
            cluster.stop("kill", twoVoters, SimulatedNode::kill);
        }
        Latecomers late = ask();

        assertThat(late.statements())
                .contains(Statement.of(Witness.LATE_APP, user.view().accounts().inFocus(LAMP)));
        assertThat(late.view().nodes())
                .extracting(NodeView::name)
                .contains(twoVoters.get(0).name(), twoVoters.get(1).name());
        assertThat(VotesModel.of(late.view(), LAMP, MoneyFormat.PLAIN).rows())
                .filteredOn(row -> FaultyCluster.uids(twoVoters).contains(row.uid()))
                .hasSize(2)
                .allSatisfy(
                        row -> assertThat(row.standing()).startsWith(row.kind().word()));
    }

    @Test
    void shouldNotDateAPauseThatBeganBeforeTheAppOpened() {
        cluster.keepDown(twoVoters);
        AuctionPauses pauses = new AuctionPauses();
        pauses.absorb(new Tick(ask().view(), List.of(), List.of(), false));

        assertThat(pauses.entries())
                .singleElement()
                .extracting(ActivityEntry::detail)
                .asString()
                .contains("while this app was not watching");
    }

    @Test
    void shouldShowANodeThatIsKeptDownInAReopenedApp() {
        cluster.keepDown(twoVoters.subList(0, 1));
        ClusterView view = ask().view();
        NodeView down = view.node(twoVoters.get(0).uid()).orElseThrow();

        assertThat(view.nodes()).hasSize(7);
        assertThat(InjectedFaults.of(view).note(down.uid())).isEqualTo("kept down");
        assertThat(view.responding()).isEqualTo(6);
        assertThat(NodeAction.RESTART.whyNot(down, view.power().of(down.uid()))).isEmpty();

        cluster.restart(twoVoters);
        assertThat(ask().status()).noneMatch(line -> line.contains("kept down"));
    }

    @Test
    void shouldNotCallTheSideThatTakesBidsReadOnly() {
        List<Uid> side = FaultyCluster.uids(twoVoters);
        cluster.inject(
                "cut off", side, FaultPlans.partition(List.of(side, cluster.others(side)), FaultyCluster.FOR_MS));
        user.settle();
        user.settle();

        assertThat(twoVoters).contains(cluster.leader(LAMP).orElseThrow());
        assertThat(user.view().banners())
                .extracting(Banner::details)
                .anyMatch(text -> text.contains("(without a manager)"))
                .noneMatch(text -> text.contains("read-only"));
    }

    @Test
    void shouldNotWaitForTheOnlyRunningVoterIfItHasLostItsLog() {
        cluster.stop(
                "kill",
                cluster.world.nodes().stream()
                        .filter(node -> FaultyCluster.replica(node, LAMP).isPresent())
                        .toList(),
                SimulatedNode::kill);
        user.watch(1_000);
        cluster.damage(twoVoters.get(0), true);
        cluster.restart(twoVoters.subList(0, 1));

        assertThat(ask().statements()).isNotEmpty().allMatch(one -> one.state() == GroupState.PAUSED);
        user.obey(Statement.of(Witness.APP, user.view().accounts().inFocus(LAMP)));
        user.requireBid(LAMP);
    }

    @Test
    void shouldAdviseARecoveryIfMostLogsAreLost() {
        cluster.stop("kill", twoVoters, SimulatedNode::kill);
        twoVoters.forEach(node -> cluster.damage(node, true));
        cluster.restart(twoVoters);

        assertThat(ask().statements())
                .hasSize(3)
                .allMatch(
                        one -> one.state() == GroupState.PAUSED && one.advice().contains("recover lamp-1"));
        AuctionClient operator = cluster.world.newClient("olga").client();
        operator.survivingReplicas().thenCompose(found -> operator.recover(found.get(0)));
        user.requireBid(LAMP);
    }

    @Test
    void shouldAdviseAcceptingTheFoldersIfMostLogsAreDoubtful() {
        cluster.stop(
                "kill",
                List.of(twoVoters.get(0), twoVoters.get(1), cluster.leader(LAMP).orElseThrow()),
                SimulatedNode::kill);
        twoVoters.forEach(node -> cluster.damage(node, false));
        cluster.restart(cluster.world.nodes());

        assertThat(ask().statements())
                .hasSize(3)
                .allMatch(
                        one -> one.state() == GroupState.PAUSED && one.advice().contains("--moved"));
        cluster.stop(
                "accept",
                twoVoters.stream().map(node -> cluster.node(node.uid())).toList(),
                node -> {
                    node.kill();
                    StoredDoubt.raise(node.host().diskContents(), true, () -> {});
                });
        cluster.restart(cluster.world.nodes());
        user.requireBid(LAMP);
    }
}
