package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import org.gavel.node.options.ExitCode;
import org.gavel.node.verification.simulation.World;

/** Types commands into a {@link Program} that reaches simulated nodes. {@code @name} is a file in the test's folder. */
public final class Terminal {
    public final Program program = new Program();
    public final World world;
    private final Path folder;

    public Terminal(int nodes, Path folder) {
        this.folder = folder;
        world = new World(1).startNodes(nodes);
        program.opener = new SimulatedHouse(world)::open;
    }

    /** Returns all that a command has printed, with its error lines last, and checks its exit code. */
    public String run(int exitCode, String command) {
        program.out.clear();
        program.err.clear();
        int code = program.run(Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
        assertThat(code).as("%s: %s", command, program.err).isEqualTo(exitCode);
        return (String.join("\n", program.out) + "\n" + String.join("\n", program.err)).strip();
    }

    /** Runs a command that a script must be refused, then again with {@code --yes}, and returns both outputs. */
    public String confirm(String command) {
        String refusal = run(ExitCode.USAGE, command);
        assertThat(refusal).contains("--yes");
        return refusal + "\n" + run(command + " --yes");
    }

    /** Runs a command that has to succeed. */
    public String run(String command) {
        return run(0, command);
    }
}
