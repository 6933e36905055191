package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the app says about the README's lab, which has four nodes on each of three machines. */
class LabTroubleTest {
    private WatchedWorld watched;
    private World world;
    private SimulatedClient user;
    private boolean storesData = true;

    private void open(String machineOfApp) {
        watched = new WatchedWorld(
                1, machineOfApp, WorldSettings.DEFAULTS.withLasting(storesData).withFounders(7));
        world = watched.world();
        user = world.newClientOn("mika", machineOfApp);
        watched.pollMarket(user.client());
    }

    private void startMachine(int number) {
        for (int i = 1; i <= 4; i++) {
            world.startNode(new Uid((4L * i + number) << 56), "pc-" + number);
        }
    }

    private void openWithAuction(String machineOfApp) {
        open(machineOfApp);
        List.of(1, 2, 3).forEach(this::startMachine);
        watch(6_000);
        user.start("lamp", 600_000);
        watch(4_000);
        assertThat(watched.view().groups()).hasSize(1);
    }

    /** Lets time pass, and returns every line of news that was shown. */
    private Set<String> watch(long ms) {
        Set<String> lines = new LinkedHashSet<>();
        watched.run(ms, tick -> lines.addAll(news()));
        return lines;
    }

    private List<String> news() {
        ClusterView view = watched.view();
        return News.of(view, view.banners(), "").lines();
    }

    @Test
    void shouldSayHowManyNodesANewClusterWaitsFor() {
        open("laptop");
        startMachine(1);
        watch(6_000);
        assertThat(news())
                .containsExactly(
                        "A new cluster waits for 7 nodes before its first auction, and has 4. Start 3 more, unless they are still starting.");

        startMachine(2);
        watch(6_000);
        assertThat(news()).containsExactly("Every node is responding.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "laptop | Connection lost: no node is responding. Check this computer's network, and then the other machines.",
                "pc-1 | This computer hears only 4 of 12 nodes. Check its network, and then the other machines."
            })
    void shouldNameNoNodeToRestartWhenItsOwnCableIsPulled(String machine, String cause) {
        openWithAuction(machine);
        List<SimulatedHost> here = new ArrayList<>(List.of(watched.host(), user.host()));
        List<SimulatedHost> there = new ArrayList<>();
        world.nodes().forEach(node -> (node.machine().equals(machine) ? here : there).add(node.host()));
        world.partition(here, there);
        watched.missEventsOf(Set.copyOf(FaultyCluster.uids(world.nodes().stream()
                .filter(node -> there.contains(node.host()))
                .toList())));

        assertThat(watch(20_000)).noneMatch(line -> line.contains("estart"));
        assertThat(news()).containsExactly(cause);
    }

    @Test
    void shouldSayThatAStoppedLabWasShutDown() {
        openWithAuction("laptop");
        world.nodes().forEach(SimulatedNode::terminate);

        assertThat(watch(15_000)).noneMatch(line -> line.contains("network"));
        assertThat(news()).containsExactly("All nodes were shut down. Start them again to continue.");
        assertThat(watched.view().nodes()).hasSize(12).allMatch(node -> node.cause() == DownCause.SHUT_DOWN);
    }

    @Test
    void shouldNotPromiseThatALabWithoutDataContinues() {
        storesData = false;
        openWithAuction("laptop");
        world.nodes().forEach(SimulatedNode::terminate);

        assertThat(watch(15_000)).noneMatch(line -> line.contains("Start them again"));
        assertThat(news())
                .containsExactly("All nodes were shut down. Too many logs are lost for a restart to help."
                        + " Nodes that run with --no-data keep no logs.");
    }

    @ParameterizedTest
    @EnumSource(names = {"ISOLATE", "PAUSE"})
    void shouldNotBlameItsOwnNetworkForInjectedFaults(InjectedFault.Kind kind) {
        openWithAuction("laptop");
        world.nodes().forEach(node -> node.inject(InjectedFault.of(kind, 30_000)));

        assertThat(watch(20_000)).noneMatch(line -> line.contains("Check"));
        assertThat(news()).contains("No node is responding because of the injected faults.");
        assertThat(watch(20_000)).noneMatch(line -> line.contains("Check"));
    }
}
