package org.gavel.node.cli;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.Lines;

/** Lets the app's tests run a command of the terminal client, in order to compare the two. */
public final class InProcess {
    /** What a command has printed on both of its streams, and its exit code. */
    public record Result(int exitCode, String output) {}

    private InProcess() {}

    /** @param answer what a person types at the terminal, or null if a script runs the command */
    public static Result run(CommandContext.Opener opener, String answer, List<String> arguments) {
        StringBuilder output = new StringBuilder();
        Lines lines = new Lines() {
            @Override
            public void out(String line) {
                output.append(line).append('\n');
            }

            @Override
            public void err(String sentence) {
                out(sentence);
            }
        };
        byte[] input = (answer == null ? "" : answer + "\n").getBytes(StandardCharsets.UTF_8);
        CommandContext context = new CommandContext(
                lines,
                new ByteArrayInputStream(input),
                answer != null,
                Map.of("GAVEL_CONFIG", "none"),
                opener,
                null,
                () -> true);
        return new Result(GavelNode.run(context, arguments.toArray(String[]::new)), output.toString());
    }
}
