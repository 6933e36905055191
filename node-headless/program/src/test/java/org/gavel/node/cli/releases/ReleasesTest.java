package org.gavel.node.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.cli.releases.Output.Mismatch;
import org.gavel.node.cli.releases.Step.Detail;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that today's build gives programs everything that the last release gave them. */
@Tag("ci")
class ReleasesTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/org/gavel/node/cli/releases");

    static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.walk(RECORDINGS)) {
            return files.filter(Files::isRegularFile)
                    .map(RECORDINGS::relativize)
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void shouldGiveAScriptWhatTheReleaseGaveIt(Path script, @TempDir Path folder) throws Exception {
        List<Step> steps = Step.parse(Files.readAllLines(RECORDINGS.resolve(script)));
        assertThat(steps).as("%s is recorded", script).anyMatch(step -> !step.recorded()
                .isEmpty());
        List<String> breaks = new ArrayList<>();
        Replay replay = new Replay(folder);
        try {
            for (Step step : steps) {
                if (OS.WINDOWS.isCurrentOs() && step.title().contains("/dev/stdout")) {
                    continue; // Windows has no such file.
                }
                List<String> found = breaks(step, replay.perform(step));
                if (!found.isEmpty()) {
                    breaks.add("\n" + step.title() + " " + replay.errors() + "\n  " + String.join("\n  ", found));
                }
            }
        } finally {
            replay.stopNodes();
        }
        assertThat(breaks).withFailMessage("%s: %s", script, breaks).isEmpty();
    }

    /** A step must differ exactly where it says so, so that an accepted difference hides no other. */
    private static List<String> breaks(Step step, List<String> today) {
        List<Mismatch> mismatches = new ArrayList<>(Output.compare(step.recorded(), today));
        List<String> breaks = new ArrayList<>();
        for (String key : step.words(Detail.DIFFERS)) {
            if (!mismatches.removeIf(mismatch -> mismatch.key().equals(key))) {
                breaks.add(key + " no longer differs");
            }
        }
        mismatches.forEach(mismatch -> breaks.add(mismatch.description()));
        return breaks;
    }

    @Test
    void shouldAllowAdditionsButNoticeEveryLossOrChange() {
        List<String> recorded = List.of("exit 0", "columns A | B", "{\"a\":1,\"b\":[{\"c\":\"*\"}]}");

        assertThat(Output.compare(
                        recorded, List.of("exit 0", "columns A | B | C", "{\"n\":0,\"a\":1,\"b\":[{\"c\":\"*\"}]}")))
                .isEmpty();
        assertThat(Output.compare(recorded, List.of("exit 4", "columns B | A", "{\"a\":\"1\",\"b\":[{}]}")))
                .extracting(Mismatch::key)
                .containsExactly("a", "c", "exit", "columns");
        assertThat(Output.compare(recorded, List.of("exit 0", "columns A | B")))
                .extracting(Mismatch::key)
                .containsExactly("lines");
    }
}
