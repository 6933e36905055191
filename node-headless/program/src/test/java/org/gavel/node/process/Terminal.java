package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.client.GavelClient;
import org.gavel.protocol.identity.Uid;

/** One user's terminal. Each command runs in the test's process, with a new connection to the real nodes. */
record Terminal(ProcessCluster cluster, Path folder, String user) {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");
    private static final Pattern FILE = Pattern.compile("\\w+\\.(csv|xlsx|html)");

    /** What a command printed, and its exit code. */
    record Output(int exitCode, List<String> out, String err) {
        List<JsonObject> objects() {
            return out.stream()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .toList();
        }

        String text(String field) {
            return objects().get(0).get(field).getAsString();
        }
    }

    /** Runs a command that must succeed. */
    Output run(String command) {
        return expect(0, command);
    }

    /** Runs a command that must end with the given exit code. */
    Output expect(int exitCode, String command) {
        Output output = attempt(command);
        assertThat(output.exitCode()).as("%s: %s", command, output).isEqualTo(exitCode);
        return output;
    }

    Output attempt(String command) {
        return execute(new Program(), command);
    }

    /** Sends clerk commands as a script that confirms every doubt, all of which must be accepted. */
    void clerk(String sale, String... commands) {
        Program program = new Program();
        program.input = String.join("\n", commands);
        Output output = execute(program, "clerk " + sale + " --yes");
        assertThat(output.exitCode())
                .as("%s: %s", List.of(commands), output.err())
                .isZero();
    }

    private GavelClient connect() {
        try {
            return cluster.client(user, new Uid(user.hashCode()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Output execute(Program program, String command) {
        program.opener = options -> connect();
        Stream<String> words = WORD.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .map(word -> FILE.matcher(word).matches() ? folder.resolve(word).toString() : word);
        Stream<String> options = Stream.of("--json", "--as", user);
        int exitCode = program.run(Stream.concat(words, options).toArray(String[]::new));
        return new Output(exitCode, program.out, String.join("\n", program.err));
    }
}
