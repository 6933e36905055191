package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.gavel.node.cli.Program;

/**
 * Compares commands with a transcript. A command such as {@code $ bid lamp-1 50} is followed by its output, its error
 * lines prefixed with {@code !}, and its exit code as in {@code [4]} unless that is 0. A time of under a second depends
 * on the simulated network's delays, and is written as {@code MOMENTS}. A closing time depends on the real clock, and
 * is written as {@code TIME}.
 */
public final class Transcript {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");
    private static final Pattern MOMENTS = Pattern.compile("(?<=\"(timeMs|soldAtMs)\":)[1-9]\\d{0,2}\\b");
    private static final Pattern TIME = Pattern.compile("(?<= (from|to) )(\\w{3} \\d+ \\w{3} )?\\d\\d:\\d\\d\\b");

    private final Program program;

    public Transcript(Program program) {
        this.program = program;
    }

    /** Runs the transcript's commands and compares their output with it. */
    public void check(String expected) {
        List<String> actual = new ArrayList<>();
        expected.lines().filter(line -> line.startsWith("$ ")).forEach(line -> actual.addAll(type(line)));
        assertThat(String.join("\n", actual)).isEqualTo(expected.strip());
    }

    private List<String> type(String line) {
        String[] words = WORD.matcher(line.substring(2))
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toArray(String[]::new);
        program.out.clear();
        program.err.clear();
        int code = program.run(words);
        List<String> actual = new ArrayList<>(List.of(line));
        program.out.forEach(output -> actual.add(
                TIME.matcher(MOMENTS.matcher(output).replaceAll("MOMENTS")).replaceAll("TIME")));
        program.err.forEach(sentence -> actual.add("! " + sentence));
        if (code != 0) {
            actual.add("[" + code + "]");
        }
        return actual;
    }
}
