package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.ClusterStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node of a rehearsal still runs, and the real cluster has the same name and a sale of the same name. */
class LeftoverNodeTest {
    private static final String WARNING = "two clusters are named 'lab'";
    private static final long SLOW_MS = 300;

    private static final String ALONE =
            "The cluster is read-only, with 1 of 5 nodes responding, so what was entered last may be missing.";

    @TempDir
    Path folder;

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true)).startNodes(5);
    private final SimulatedHouse house = new SimulatedHouse(world);
    private final Program program = new Program();
    private SimulatedNode leftover;
    private List<SimulatedNode> real;
    private List<SimulatedNode> slow = List.of();

    @BeforeEach
    void rehearseAndSell() throws IOException {
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price\n1,Sofa,100\n");
        program.opener = house::open;
        house.onOpen = client -> {
            client.client().onWarning(program::err);
            slow.forEach(node -> world.clog(node.host(), client.host(), SLOW_MS));
        };
        sellTo("tester");
        leftover = world.manager();
        world.nodes().stream().filter(node -> node != leftover).forEach(node -> node.host()
                .powerOff());
        world.run(30_000);

        real = world.startNodes(5).nodes().subList(5, 10);
        world.partition(
                List.of(leftover.host()), real.stream().map(SimulatedNode::host).toList());
        world.run(30_000);
        world.heal();
        slow = List.of(leftover);
        sellTo("mika");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReadFromTheClusterWithAQuorumAndWarnWhicheverAnswersFirst(boolean leftoverFirst) {
        slow = leftoverFirst ? real : List.of(leftover);

        for (String read :
                List.of("results", "results --json", "results evening-1", "sale evening-1", "join evening-1 --json")) {
            assertThat(run(read)).as(read).contains("mika").doesNotContain("tester");
            assertWarnedOnce(read);
        }
        for (String read : List.of("list --json", "status --json")) {
            assertThat(run(read)).as(read).doesNotContain("read-only").contains("\"warning\":\"" + WARNING);
            assertWarnedOnce(read);
        }
    }

    @Test
    void shouldNotWaitWhenTheClusterHasAQuorum() {
        long startMs = world.nowMs();

        run("results");

        assertThat(world.nowMs() - startMs).isLessThan(50);
    }

    @Test
    void shouldAnswerFromALoneNodeWithinASecondAndWarnOnlyThatItIsAlone() {
        real.forEach(node -> node.host().powerOff());
        slow = List.of();
        long startMs = world.nowMs();

        assertThat(run(5, "results")).contains("tester");
        assertThat(world.nowMs() - startMs).isLessThan(1_000);
        assertThat(program.err).containsExactly(ALONE);
    }

    @Test
    void shouldGiveTheSameWarningWithEveryReadOfALoneNode() {
        real.forEach(node -> node.host().powerOff());
        slow = List.of();

        for (String read : List.of("ledger", "results", "checkout", "guests", "list", "status", "sale evening-1")) {
            for (String command : List.of(read, read + " --json")) {
                run(read.equals("list") || read.equals("status") ? 0 : 5, command);
                assertThat(program.err).as(command).containsOnlyOnce(ALONE);
            }
        }
        assertThat(run("list --json")).contains("\"doubt\":\"" + ALONE);
        assertThat(run("status --json")).contains("\"doubt\":\"" + ALONE);
    }

    @Test
    void shouldWarnWhenNeitherClusterHasAQuorum() {
        real.subList(1, 5).forEach(node -> node.host().powerOff());
        world.run(30_000);

        run(5, "results");

        assertThat(program.err)
                .hasSize(2)
                .endsWith(ALONE)
                .first()
                .asString()
                .contains(
                        WARNING,
                        "neither has a quorum",
                        leftover.name(),
                        real.get(0).name());
    }

    @Test
    void shouldStopWarningOnceTheLeftoverNodeIsOff() {
        leftover.host().powerOff();
        world.run(10_000);

        assertThat(run("status --json")).doesNotContain("warning");
        assertThat(program.err).isEmpty();
    }

    /** The desktop app keeps one client and polls. */
    @Test
    void shouldMoveAnOpenClientToTheClusterWithAQuorum() {
        SimulatedClient app = world.newClient("app");
        real.forEach(node -> world.cut(node.host(), app.host()));
        assertThat(status(app).inm()).isEqualTo(leftover.uid().toString());

        world.heal();
        status(app);
        world.run(1_000);

        assertThat(status(app).inm()).isEqualTo(world.manager().uid().toString());
    }

    private ClusterStatus status(SimulatedClient client) {
        var answer = client.client().status();
        assertThat(world.runUntil(answer::isDone, 20_000)).isTrue();
        return answer.join();
    }

    private void assertWarnedOnce(String read) {
        assertThat(program.err).as(read).singleElement().asString().contains(WARNING, leftover.name());
    }

    private void sellTo(String buyer) {
        assertThat(program.run(
                        "sell",
                        folder.resolve("lots.csv").toString(),
                        "--way",
                        "live",
                        "--name",
                        "evening",
                        "--as",
                        "clara"))
                .as("%s", program.err)
                .isZero();
        run("bid evening-1/1 120 --as " + buyer);
        run("clerk evening-1 sold --as clara");
        run("clerk evening-1 end --as clara");
        world.run(30_000);
    }

    private String run(String command) {
        return run(0, command);
    }

    private String run(int exitCode, String command) {
        program.out.clear();
        program.err.clear();
        assertThat(program.run(command.split(" ")))
                .as("%s: %s", command, program.err)
                .isEqualTo(exitCode);
        return String.join("\n", program.out);
    }
}
