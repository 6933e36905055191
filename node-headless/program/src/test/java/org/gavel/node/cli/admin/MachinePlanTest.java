package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.gavel.node.cli.Program;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how a machine's options are divided among its nodes. */
class MachinePlanTest {
    private static final InetSocketAddress METRICS = new InetSocketAddress("127.0.0.1", 9480);

    @Test
    void shouldGiveTheFirstNodeTheOptionsUnchanged() {
        MachinePlan first = new MachinePlan(1);

        assertThat(first.name("amber")).isEqualTo("amber");
        assertThat(first.uid(new Uid(7))).isEqualTo(new Uid(7));
        assertThat(first.data(Path.of("hall"))).isEqualTo(Path.of("hall"));
        assertThat(first.firstFolder(null)).isEqualTo(1);
        assertThat(first.listen(5000)).isEqualTo(5000);
        assertThat(first.metrics(METRICS)).isEqualTo(METRICS);
    }

    @Test
    void shouldShareNothingWithTheSecondNode() {
        MachinePlan second = new MachinePlan(2);

        assertThat(second.name("amber")).isEqualTo("amber-2");
        assertThat(second.uid(new Uid(7))).isNull();
        assertThat(second.data(Path.of("hall"))).isEqualTo(Path.of("hall", "node-2"));
        assertThat(second.firstFolder(null)).isEqualTo(2);
        assertThat(second.firstFolder("amber")).isEqualTo(1);
        assertThat(second.listen(5000)).isEqualTo(5001);
        assertThat(second.listen(0)).isZero();
        assertThat(second.listen(null)).isNull();
        assertThat(second.metrics(METRICS)).isEqualTo(new InetSocketAddress("127.0.0.1", 9481));
    }

    @Test
    void shouldLetAtMostOneSideOfAPartitionReachTheFounders() {
        for (int machines = 1; machines <= NodeCommand.MACHINES_MAX; machines++) {
            for (int nodes = 1; nodes <= NodeCommand.NODES_MAX; nodes++) {
                int smallerSide = machines / 2 * nodes;
                assertThat(MachinePlan.founders(machines, nodes)).isGreaterThan(smallerSide);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 3", "3, 1, 3", "3, 2, 4", "4, 2, 5", "30, 1, 16", "1, 4, 3"})
    void shouldNeedNoMoreThanAMajorityOfTheNodes(int machines, int nodes, int founders) {
        assertThat(MachinePlan.founders(machines, nodes)).isEqualTo(founders);
    }

    @ParameterizedTest
    @CsvSource({
        "--nodes 0, --nodes must be 1 to 16",
        "--nodes 17, --nodes must be 1 to 16",
        "--machines 0, --machines must be 1 to 100",
        "--nodes 2 --listen 45453, 45453 to 45454",
        "--nodes 2 --listen 65535, choose another --listen",
        "--nodes 2 --metrics 65535, lower port for --metrics",
        "--nodes 2 --web 65535, lower port for --web",
        "--web 65536, write it like 8080",
        "--web :8080, write it like 8080",
        "--web http://hall:8080, write it like 8080",
        "--nodes 2 --name aaaaaaaaaabbbbbbbbbbccccccccccddddddddd, --name is too long for 2 nodes"
    })
    void shouldExplainOptionsThatDoNotFitBeforeAnyNodeStarts(String options, String message) {
        Program program = new Program();

        assertThat(program.run(("node " + options).split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(program.err).singleElement().asString().contains(message);
    }
}
