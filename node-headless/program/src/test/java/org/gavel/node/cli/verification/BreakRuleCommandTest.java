package org.gavel.node.cli.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.Program;
import org.gavel.protocol.monitor.RecordingLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the refusals, output and exit codes of {@code break-rule}. */
class BreakRuleCommandTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @Test
    void shouldListTheRules() {
        assertThat(program.run("break-rule")).isZero();
        assertThat(program.out)
                .anyMatch(line -> line.startsWith("commit-at-one-of-three "))
                .anyMatch(line -> line.startsWith("no-epochs "));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            delimiter = '|',
            value = {
                "no-epoch5            | did you mean 'no-epochs'?",
                "gravity              | 'gavel-node break-rule' lists them",
                "no                   | there is no rule 'no'",
                "--seed 3             | name the rule to break",
                "no-epochs --seed one | --seed: 'one' is not a whole number",
            })
    void shouldRefuseWhatMakesNoSense(String options, String sentence) {
        assertThat(program.run(("break-rule " + options).split(" +"))).isEqualTo(2);
        assertThat(String.join("\n", program.err)).contains(sentence);
        assertThat(program.out).isEmpty();
    }

    @Test
    void shouldSayBeforeTheSearchThatTheRecordingCannotBeWritten() {
        String file = folder.resolve("none").resolve("lost.jsonl").toString();
        assertThat(program.run("break-rule", "no-claims", "--record", file)).isEqualTo(2);
        assertThat(String.join("\n", program.err)).contains("the recording " + file + " cannot be written");
    }

    @Test
    void shouldReportTheLostBidAndMarkItInTheRecording() throws IOException {
        Path file = folder.resolve("lost.jsonl");
        program.interactive = true;
        assertThat(program.run("break-rule", "answer-at", "--record", file.toString()))
                .isZero();
        assertThat(program.err).anyMatch(line -> line.contains("searching") && line.contains("'answer-at-once'"));
        assertThat(program.out)
                .anyMatch(line -> line.contains(": accepted, #"))
                .anyMatch(line -> line.contains("is lost: "));
        List<String> lines = Files.readAllLines(file);
        assertThat(lines.get(0)).contains("\"gavelTrace\":1");
        assertThat(lines)
                .anyMatch(line -> line.contains("\"kind\":\"" + "bid-lost" + "\""))
                .anyMatch(line -> line.contains(RecordingLines.LOST_MARK + "\""));
    }

    @Tag("release")
    @Test
    void shouldShowTheSameScenarioWithTheRuleKept() {
        assertThat(program.run("break-rule", "commit-at-one", "--seed", "2", "--keep"))
                .isZero();
        assertThat(program.out)
                .noneMatch(line -> line.contains("is lost: "))
                .contains("Nothing was lost or sold twice.");
    }
}
