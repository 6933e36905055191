package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs three machines of two real nodes, and reads the bills with the program's commands after machines are lost. */
@Tag("release")
class LostMachinesIT {
    private static final int NODES = 6;

    /** An auctioneer and three followers. */
    private static final int GROUP = 4;

    @TempDir
    Path home;

    private final List<LocalNode> nodes = new ArrayList<>();

    @Test
    void shouldPrintTheBillsAfterAWipedMachineStartsFirstAndAfterTwoAreGone() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            Terminal clara = new Terminal(cluster, home, "clara");
            for (int i = 0; i < NODES; i++) {
                nodes.add(startNew(cluster, "disk" + i));
            }
            cluster.awaitSettled(NODES);
            Files.writeString(home.resolve("lots.csv"), "Lot,Title,Start price\n1,Kettle,10\n2,Lamp,20\n");
            String first = clara.run("sell lots.csv --way live").text("saleId");
            clara.clerk(first, "13 50", "sold", "next", "14 20", "sold", "end");
            clara.run("checkout 13 --paid cash");
            cluster.awaitAllIdle();
            List<String> bills = bills(clara);

            DiskNodes.switchOff(nodes);
            nodes.set(0, startNew(cluster, "empty0"));
            nodes.set(1, startNew(cluster, "empty1"));
            cluster.awaitSettled(2);
            assertThat(clara.attempt("results").err()).contains("This cluster is new");
            for (int i = 2; i < NODES; i++) {
                nodes.set(i, cluster.processes().start(nodes.get(i).launch()));
            }
            cluster.awaitSettled(NODES);

            assertThat(bills(clara)).isEqualTo(bills).hasSize(2);
            assertThat(clara.run("results").err()).isEmpty();
            exportWhatOneMachineHas(cluster, clara);
        }
    }

    private void exportWhatOneMachineHas(ProcessCluster cluster, Terminal clara) throws Exception {
        String second = clara.run("sell lots.csv --way live --name second --title Second")
                .text("saleId");
        clara.clerk(second, "15 60", "sold", "next", "16 25");
        // A follower looks idle until its next status arrives.
        Eventually.USUALLY.holds(
                cluster::describe,
                () -> cluster.watched().statuses().stream()
                                .filter(status -> status.auctionId().equals(second))
                                .count()
                        == GROUP);
        NodeStatus auctioneer = cluster.awaitRole(Duty.ACTIVE);
        List<LocalNode> left = List.of(cluster.process(auctioneer), cluster.process(cluster.awaitRole(Duty.IDLE)));

        DiskNodes.switchOff(nodes.stream().filter(node -> !left.contains(node)).toList());
        Eventually.USUALLY.holds(
                "the sale is known to be paused",
                () -> clara.attempt("results --save part.csv").err().contains("'Second' cannot be reached"));

        assertThat(Files.readAllLines(home.resolve("part.csv")))
                .anyMatch(line -> line.matches(".*Kettle.*paddle 15.*60.*sold.*"))
                .anyMatch(line -> line.matches(".*Lamp.*paddle 16.*25.*still open.*"))
                .anyMatch(line -> line.contains("'Second'") && line.contains("possibly incomplete"));
    }

    private static List<String> bills(Terminal desk) {
        return Stream.of("checkout 13", "checkout 14")
                .flatMap(command -> desk.run(command).out().stream())
                .toList();
    }

    private LocalNode startNew(ProcessCluster cluster, String disk) {
        return cluster.startOne(List.of("--data", home.resolve(disk).toString(), "--founders", "4"));
    }
}
