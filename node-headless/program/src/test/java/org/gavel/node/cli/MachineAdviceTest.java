package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the commands say about machines. A layout such as "aabbcc" names the machine of each node. */
class MachineAdviceTest {
    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
    private final Program program = new Program();

    @Test
    void shouldOfferToStopTheExtraNodesOfOneMachine() {
        startCluster("aabbccbb");
        assertThat(run("status"))
                .contains("It runs 4 nodes, and each other machine runs 2.")
                .contains("Stop 2 of the nodes at 10.0.0.2, or start one more node on another machine.");

        world.nodes().subList(6, 8).forEach(SimulatedNode::kill);
        world.run(30_000);
        assertThat(run("status")).doesNotContain("Losing");
    }

    @Test
    void shouldSayWhatWorksWhileTheRingIsReadOnly() {
        startCluster("aabb");
        nodesOn("a").forEach(SimulatedNode::powerOff);
        world.run(30_000);
        assertThat(run("status"))
                .contains("read-only: 2 of 4 members reachable")
                .contains("Running auctions continue if they have their own quorum. No auction or sale can start");
    }

    @Test
    void shouldNameTheLostMachineEvenIfItRanTheManager() {
        startCluster("aabbcc");
        world.run(5_000);
        nodesOn("c").forEach(SimulatedNode::powerOff);
        world.run(60_000);
        assertThat(run("status"))
                .contains("The nodes at 10.0.0.3 do not respond. Check their network, switch that machine on again");
    }

    @Test
    void shouldWarnTheSellerOfAnItemOnTwoMachines() {
        startCluster("aabb");
        assertThat(run("start", "lamp")).doesNotContain("Losing");
        assertThat(String.join("\n", program.err)).contains("would pause lamp-1", "third machine");
    }

    @Test
    void shouldWarnTheSellerOfAListOnTwoMachines(@TempDir Path folder) throws IOException {
        Path lots = Files.writeString(folder.resolve("lots.csv"), "lot,title,start price\n1,Sofa,100\n");
        startCluster("aabb");
        run("sell", lots.toString(), "--way", "timed");
        assertThat(String.join("\n", program.err)).contains("would pause sale-1", "third machine");
    }

    @Test
    void shouldNotWarnTheSellerOnThreeMachines() {
        startCluster("aabbcc");
        run("start", "lamp");
        assertThat(program.err).isEmpty();
    }

    @Test
    void shouldNotWarnAScriptThatAsksForJson() {
        startCluster("aabb");
        run("start", "lamp", "--json");
        assertThat(program.out).hasSize(1);
        assertThat(program.err).isEmpty();
    }

    @Test
    void shouldKeepTheManagerThroughAPartitionWithoutAQuorum() {
        ElectionAccounts accounts = new ElectionAccounts();
        world.traces(accounts::add);
        startCluster("aabb");
        world.partition(
                nodesOn("a").stream().map(SimulatedNode::host).toList(),
                nodesOn("b").stream().map(SimulatedNode::host).toList());
        world.run(25_000);
        world.heal();
        world.run(20_000);

        assertThat(accounts.take(Long.MAX_VALUE - 1)).singleElement().satisfies(account -> assertThat(account.leader())
                .isEqualTo(world.manager().uid()));
    }

    @Test
    void shouldExplainAReelectionAfterAnElectionWithoutAQuorum() {
        ElectionAccounts accounts = new ElectionAccounts();
        World durable = new World(1, WorldSettings.DEFAULTS.withLasting(true));
        durable.traces(accounts::add);
        durable.startNodes(4).run(10_000);
        List<SimulatedNode> crashed = List.of(durable.manager(), durable.nodes().get(0));
        // The second node dies after the pre-vote, so that an election begins.
        durable.network()
                .onTrace(
                        event -> event.type() == TraceKind.CANDIDATE
                                && crashed.get(1).isAlive()
                                && !crashed.get(0).isAlive(),
                        event -> crashed.get(1).kill());
        crashed.get(0).kill();
        durable.run(25_000);
        crashed.forEach(node -> durable.restart(node, true, true));
        durable.run(20_000);

        List<ElectionAccount> all = accounts.take(Long.MAX_VALUE - 1);
        assertThat(all.get(all.size() - 1).sentence(new NodeNameIndex()))
                .containsPattern(
                        "lost contact with \\w+, and an election found no quorum. After .* s, .* re-elected manager");
    }

    private void startCluster(String layout) {
        for (int i = 0; i < layout.length(); i++) {
            world.startNode(new Uid(0x0100L * (i + 1) << 48), layout.substring(i, i + 1));
        }
        program.opener = new SimulatedHouse(world)::open;
    }

    private List<SimulatedNode> nodesOn(String machine) {
        return world.nodes().stream()
                .filter(node -> node.machine().equals(machine))
                .toList();
    }

    private String run(String... arguments) {
        program.out.clear();
        assertThat(program.run(arguments)).as(program.err::toString).isZero();
        return String.join("\n", program.out);
    }
}
