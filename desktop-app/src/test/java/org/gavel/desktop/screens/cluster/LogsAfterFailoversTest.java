package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Test;

/** Tests what an app that opens after two failovers shows of the logs. */
class LogsAfterFailoversTest {
    private static final String LAMP = "lamp-1";
    private static final long LIMIT_MS = 30_000;

    private final World world = new World(1).startNodes(8);

    private ClusterView afterTwoFailovers(long factor) {
        world.runUntil(world::isSettled, LIMIT_MS);
        SimulatedClient ada = world.newClient("ada");
        world.runUntil(world.newClient("sela").start("lamp", 600_000)::isDone, LIMIT_MS);
        for (long cents : List.of(4_000L, 4_500L, 5_000L)) {
            world.runUntil(ada.bid(LAMP, cents * factor)::isDone, LIMIT_MS);
        }
        for (int failover = 0; failover < 2; failover++) {
            world.active(LAMP).kill();
            world.run(15_000);
        }
        WatchedWorld late = new WatchedWorld(world, "late-machine");
        late.run(3_000, tick -> {});
        return late.view();
    }

    @Test
    void shouldKeepTheBidsInEveryLogAndMarkTheEpochs() {
        VotesModel model = VotesModel.of(afterTwoFailovers(1), LAMP, new MoneyFormat("€"));
        assertThat(world.active(LAMP).status().auction().entries()).noneMatch(EntrySummary::isNotable);
        assertThat(model.rows()).hasSize(4).allSatisfy(row -> assertThat(row.cells())
                .filteredOn(cell -> !cell.epoch().isEmpty())
                .extracting(cell -> cell.epoch() + " " + cell.text())
                .endsWith("1 €50", "2 no-op", "3 no-op"));
    }

    @Test
    void shouldSayInTheWholeLogWhoJoinedLeftOrBecameAVoter() {
        ClusterView view = afterTwoFailovers(1);
        List<String> changes =
                world
                        .active(LAMP)
                        .logPage(new LogPage.Query(view.accounts().inFocus(LAMP).group(), 0))
                        .lines()
                        .stream()
                        .flatMap(line -> Stream.ofNullable(line.changes()).flatMap(List::stream))
                        .toList();
        String second = world.nodes().stream()
                .filter(node -> !node.isAlive())
                .findFirst()
                .orElseThrow()
                .name();
        assertThat(changes)
                .contains(second + " leaves", world.active(LAMP).name() + " stops voting")
                .anyMatch(change -> change.matches("\\w+ joins"))
                .anyMatch(change -> change.matches("\\w+ becomes a voter"));
    }

    @Test
    void shouldKeepTheLastBidInSightIfItIsLarge() {
        MoneyFormat money = new MoneyFormat("EUR");
        assertThat(VotesModel.of(afterTwoFailovers(888_888), LAMP, money).rows())
                .hasSize(4)
                .allSatisfy(row -> assertThat(texts(row)).contains(money.format(5_000L * 888_888)));
    }

    @Test
    void shouldShowTheRingsJoinsEvictionsAndStarts() {
        ClusterView view = afterTwoFailovers(1);
        assertThat(texts(VotesModel.of(view, "", MoneyFormat.PLAIN).rows().get(0)))
                .anyMatch(text -> world.nodes().stream()
                        .anyMatch(node -> !node.isAlive() && text.equals("−" + view.nameOf(node.uid()))));
        SimulatedNode newcomer = world.startNode(new Uid(0x42L << 48));
        world.run(5_000);
        assertThat(world.active(LAMP)
                        .inside()
                        .logPage(new LogPage.Query(Links.RING_GROUP, 0))
                        .lines())
                .extracting(LogLine::summary)
                .contains(
                        new EntrySummary(EntrySummary.START, null, null),
                        new EntrySummary(
                                EntrySummary.ADMIT, null, newcomer.uid().toString()));
    }

    @Test
    void shouldNameAllNodesThatAreKeptDownInOneSentence() {
        WatchedWorld watched = new WatchedWorld(world, "app-machine");
        watched.run(5_000, tick -> {});
        for (int i = 1; i <= 3; i++) {
            world.livingNodes().get(0).inject(InjectedFault.of(InjectedFault.Kind.KEEP_DOWN, i * 100_000L));
            watched.run(1_000, tick -> {});
        }
        assertThat(News.of(watched.view(), List.of(), "").lines())
                .filteredOn(line -> line.startsWith("Kept down"))
                .singleElement()
                .asString()
                .matches("Kept down: \\w+, \\w+, \\w+\\..*");
    }

    private static List<String> texts(VotesModel.Row row) {
        return row.cells().stream().map(EntryCell::text).toList();
    }
}
