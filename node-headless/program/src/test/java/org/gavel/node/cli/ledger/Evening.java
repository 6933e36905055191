package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;

/** Five simulated nodes with disks, after a sale in which Anna (47) has bought a lamp for 80 euros and paid for it. */
final class Evening {
    /** After this time, the nodes have noticed a failure and have dropped the log of a finished sale. */
    static final long SETTLE_MS = 60_000;

    final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true)).startNodes(5);
    final Program program = new Program();
    private final Path folder;

    Evening(Path folder) throws IOException {
        this.folder = folder;
        program.opener = new SimulatedHouse(world)::open;
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price\n1,Lamp,40\n");
        succeed("sell @lots.csv --way live --name Evening --currency EUR");
        succeed("guests 47 Anna Berger");
        succeed("clerk evening-1 47 80");
        succeed("clerk evening-1 sold");
        succeed("cards --lots @lots.html");
        succeed("clerk evening-1 end");
        succeed("checkout 47 --paid cash");
        world.run(SETTLE_MS);
    }

    /** Runs a command, in which {@code @name} stands for a file in the test's folder. */
    int run(String command) {
        program.out.clear();
        program.err.clear();
        return program.run(Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    /** Returns the standard output of a command that must exit with this code. */
    String expect(int exitCode, String command) {
        assertThat(run(command)).as("%s: %s", command, program.err).isEqualTo(exitCode);
        return String.join("\n", program.out);
    }

    String succeed(String command) {
        return expect(0, command);
    }

    SimulatedNode follower() {
        return world.livingNodes().stream()
                .filter(node -> node != world.manager())
                .findFirst()
                .orElseThrow();
    }

    /** Leaves only a node that has missed a charge of 70 euros to Anna, and one to a new guest with paddle 48. */
    void keepOnlyANodeThatMissedTheEnd() {
        SimulatedNode early = follower();
        early.host().powerOff();
        succeed("charge 47 70 Donation");
        succeed("guests 48 Ben Okafor");
        succeed("charge 48 5 Cake");
        world.livingNodes().forEach(node -> node.host().powerOff());
        world.restart(early, true, true);
        world.run(SETTLE_MS);
    }
}
