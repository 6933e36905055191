package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.cli.command.CommandContext;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * Checks that every gavel-node command in a code block of any page names only commands and options that exist. Values
 * are not checked, so a page may use placeholders. ManualIT in desktop-app runs the recipes.
 */
class ManualSyntaxTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    /** The program where a shell would start it, and its arguments up to a pipe or a redirection. */
    private static final Pattern INVOCATION = Pattern.compile(
            "(?:^\\s*(?:\\$ |sudo )?|[|;&(]\\s*|-jar )(?:\\S*/)?gavel-node(?:\\.jar)? +((?:\"[^\"]*\"|'[^']*'|[^|;&<>)])+)");

    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)+");

    private final CommandLine syntax = new CommandLine(withoutValues(program()));

    @Test
    void shouldNameOnlyCommandsAndOptionsThatExist() throws IOException {
        List<String> mistakes = new ArrayList<>();
        int checked = 0;
        for (Path page : pages()) {
            for (String arguments : invocations(Files.readString(page))) {
                checked++;
                mistakes(arguments).forEach(mistake -> mistakes.add(PROJECT.relativize(page) + ": " + mistake));
            }
        }
        assertThat(mistakes).isEmpty();
        assertThat(checked).as("commands found in the pages").isGreaterThan(20);
    }

    @Test
    void shouldFindMistakesInEveryKindOfCodeBlock() {
        String page =
                """
            In prose, gavel-node --wrong is not a command.

                gavel-node bench sale --wrong-1

            ```sh
            java -jar target/gavel-node.jar sell "Our lots.xlsx" \\
                --wrong-2 live
            echo list | gavel-node client --as mika | grep --count lamp  # --fine
            gavel-node wrong-3
            ```
            """;
        List<String> found = invocations(page).stream().flatMap(this::mistakes).toList();
        assertThat(found).hasSize(3);
        for (int i = 0; i < found.size(); i++) {
            assertThat(found.get(i)).contains("'" + (i < 2 ? "--" : "") + "wrong-" + (i + 1) + "'");
        }
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.list(PROJECT);
                Stream<Path> docs = Files.walk(PROJECT.resolve("docs"))) {
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the arguments of each invocation in the fenced and indented code blocks. */
    private static List<String> invocations(String markdown) {
        List<String> found = new ArrayList<>();
        boolean fenced = false;
        for (String line : markdown.replaceAll("\\\\\\R", " ").lines().toList()) {
            if (line.strip().startsWith("```")) {
                fenced = !fenced;
            } else if (fenced || line.startsWith("    ")) {
                String code = line.replaceFirst("(^|\\s)#.*", "");
                INVOCATION
                        .matcher(code)
                        .results()
                        .forEach(match -> found.add(match.group(1).strip()));
            }
        }
        return found;
    }

    private Stream<String> mistakes(String arguments) {
        String[] words =
                WORD.matcher(arguments).results().map(MatchResult::group).toArray(String[]::new);
        if (words.length == 0 || words[0].equals("COMMAND")) {
            return Stream.empty();
        }
        try {
            syntax.parseArgs(GavelNode.meant(words));
            return Stream.empty();
        } catch (ParameterException e) {
            return Stream.of("gavel-node " + arguments + ": " + e.getMessage());
        }
    }

    private static CommandSpec program() {
        CommandContext context = new CommandContext(
                new Program(), InputStream.nullInputStream(), false, Map.of(), null, null, () -> false);
        return AllCommands.of(context).getCommandSpec();
    }

    /** Copies the names but not the converters, which would look up the hosts that a page uses as examples. */
    private static CommandSpec withoutValues(CommandSpec real) {
        CommandSpec copy = CommandSpec.create();
        for (OptionSpec option : real.options()) {
            copy.addOption(OptionSpec.builder(option.names())
                    .negatable(option.negatable())
                    .arity(option.arity())
                    .type(option.typeInfo().isBoolean() ? boolean.class : String[].class)
                    .build());
        }
        real.subcommands()
                .forEach((name, command) -> copy.addSubcommand(name, withoutValues(command.getCommandSpec())));
        if (real.parent() != null) {
            // A value may consist of several words, as in '--duration 2 min'.
            copy.addPositional(PositionalParamSpec.builder()
                    .index("0..*")
                    .arity("0..1")
                    .type(String[].class)
                    .build());
        }
        return copy;
    }
}
