package org.gavel.node.cli.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the examples in docs/reference/history-checker.md pass, and fail once their race is switched on. */
class HistoryExamplesTest {
    private static final Path EXAMPLES = Path.of("../../docs/examples");

    @TempDir
    Path folder;

    private final Program program = new Program();

    private void check(String... command) throws IOException, InterruptedException {
        String right = folder.resolve("mine.jsonl").toString();
        String wrong = folder.resolve("race.jsonl").toString();
        run(Stream.concat(Stream.of(command), Stream.of(right)).toList());
        run(Stream.concat(Stream.of(command), Stream.of(wrong, "race")).toList());
        assertThat(program.run("check-history", right))
                .as(String.join("\n", program.out))
                .isZero();
        assertThat(program.run("check-history", wrong))
                .as(String.join("\n", program.out))
                .isEqualTo(4);
        assertThat(program.out.get(2)).contains(" was told at ", ", but ");
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Tag("ci")
    @Test
    void shouldCheckTheExampleInJava() throws Exception {
        // The example is compiled once, because 'java Auction.java' would compile it at each start.
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-Xlint:all",
                                "-Werror",
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                EXAMPLES.resolve("Auction.java").toString()))
                .isZero();
        check(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folder.toString(),
                "Auction");
    }

    @Test
    void shouldCheckTheExampleInPython() throws Exception {
        assumeTrue(hasPython(), "python3 is not installed");
        check("python3", EXAMPLES.resolve("auction.py").toString());
    }

    @Test
    void shouldFindTheRepeatedBidOfTheAssignment() throws Exception {
        assumeTrue(hasPython(), "python3 is not installed");
        String history = folder.resolve("lossy.jsonl").toString();
        // Chance decides which answers are lost. Here it is those of the accepted bids.
        String rigged = "import random, runpy, sys; random.random = lambda: not sys._getframe(1).f_locals['accepted'];"
                + " sys.argv.pop(0); runpy.run_path(sys.argv[0])";
        run(List.of("python3", "-c", rigged, EXAMPLES.resolve("auction.py").toString(), history, "lossy"));
        assertThat(program.run("check-history", history))
                .as(String.join("\n", program.out))
                .isEqualTo(4);
    }

    private static boolean hasPython() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(path -> Files.isExecutable(Path.of(path, "python3")));
    }
}
