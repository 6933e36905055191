package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class HelpTest {
    /** An invocation ends at a pipe, a redirection or the end of its line. */
    private static final Pattern INVOCATION = Pattern.compile("(?:^  |\\| )gavel-node ((?:\"[^\"]*\"|'[^']*'|[^|>])+)");

    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");
    private static final Pattern FILE = Pattern.compile("photos|[\\w ]+\\.(csv|xlsx|txt|jsonl?|html|jpg|svg|conf)");

    /** These start processes, run for long, or need a network, a database or an event. They are only parsed. */
    private static final Pattern NOT_RUN = Pattern.compile(
            "(node|event|demo|bench|simulate|break-rule|catalogue|clusters|explain|log|operator) .*|.*--(watch|bind|event)\\b.*");

    /** These would wait for an auction's end or damage the shared cluster, so they get a fake one. */
    private static final Pattern FAKED = Pattern.compile("(join|kill|shutdown|pause|isolate|forget) .*");

    private static final SimulatedHouse HOUSE = new SimulatedHouse(5);

    private static final CommandLine SYNTAX = syntax();

    @TempDir
    Path folder;

    private final Program program = new Program();

    @Test
    void shouldListEachCommandOnOneLineWithTheBasicOnesFirst() {
        List<String> rows =
                help("").stream().filter(line -> line.matches("  [a-z].*")).toList();

        assertThat(rows.stream().map(row -> row.strip().split(" ")[0]))
                .startsWith("node", "list", "start", "join", "bid", "leave")
                .containsExactlyInAnyOrderElementsOf(SYNTAX.getSubcommands().keySet());
        assertThat(program.out)
                .allMatch(line -> line.length() <= 80 && !line.startsWith("     "))
                .containsSubsequence("Run and use auctions:", "Study faults and elections:", "Sell a list of lots:");
    }

    @Test
    void shouldListTheOwnOptionsBeforeTheSharedOnes() {
        assertThat(String.join("\n", help("bid")))
                .containsSubsequence("--max,", "--yes", "Shared options:", "--bind", "--json", "--help");
    }

    static Stream<String> commands() {
        return commands(SYNTAX).map(name -> name.substring("gavel-node ".length()));
    }

    private static Stream<String> commands(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command ->
                        Stream.concat(Stream.of(command.getCommandSpec().qualifiedName()), commands(command)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldListEachOptionOnceAndPrintExamplesThatRun(String command) throws IOException {
        CommandLine declared = SYNTAX;
        for (String word : command.split(" ")) {
            declared = declared.getSubcommands().get(word);
        }
        List<String> help = help(command);
        List<String> examples = Stream.of(
                        declared.getCommandSpec().usageMessage().footer())
                .filter(line -> INVOCATION.matcher(line).find())
                .toList();

        declared.getCommandSpec().options().stream()
                .filter(option -> !option.negatable())
                .forEach(option -> assertThat(help)
                        .as(option.longestName())
                        .filteredOn(line -> line.matches("[ *]{2,6}(\\S+, )*" + option.longestName() + "([=, \\[].*)?"))
                        .hasSize(option.hidden() ? 0 : 1));
        assertThat(help).as("unwrapped examples").containsAll(examples);
        for (String example : examples) {
            run(INVOCATION.matcher(example).results().findFirst().orElseThrow().group(1));
        }
    }

    /** The example's auction or guest may be unknown to this cluster, but the command must get as far as asking. */
    private void run(String arguments) throws IOException {
        List<String> words = new ArrayList<>();
        // Today's closing time may have passed when the test runs.
        String typed = arguments.replaceFirst("--closes (\\d+:\\d+)", "--closes 'tomorrow $1'");
        for (String quoted :
                WORD.matcher(typed).results().map(MatchResult::group).toList()) {
            String word = quoted.replaceAll("^[\"']|[\"']$", "");
            words.add(
                    FILE.matcher(word).matches()
                            ? ExampleFiles.provide(folder, word).toString()
                            : word);
        }
        if (NOT_RUN.matcher(arguments + " ").matches()) {
            assertThat(SYNTAX.parseArgs(words.toArray(String[]::new)).errors()).isEmpty();
            return;
        }
        Program example = new Program();
        example.interactive = !arguments.startsWith("client");
        example.input = example.interactive ? "no\n" : "list\n";
        if (!FAKED.matcher(arguments).matches()) {
            example.opener = HOUSE::open;
        }

        example.console = () -> new SimulatedHouse(5).console();
        int exitCode = example.run(words.toArray(String[]::new));

        assertThat(exitCode).as("%s: %s", arguments, example.err).isIn(0, ExitCode.REFUSED);
    }

    private List<String> help(String command) {
        assertThat(program.run((command + " --help").strip().split(" "))).isZero();
        return program.out;
    }

    private static CommandLine syntax() {
        CommandContext context = new CommandContext(
                new Program(), InputStream.nullInputStream(), false, Map.of(), null, null, () -> false);
        return AllCommands.of(context).setCaseInsensitiveEnumValuesAllowed(true);
    }
}
