package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of the manual as they are printed. To test another page, add it to {@link #GUIDES}.
 *
 * <p>Every code block labelled {@code sh} is run, from the top of the page down. Each line goes to a shell of its own
 * (so {@code cd} and variables do not carry over), and must exit with 0. A backslash continues a line. Output belongs
 * in a block labelled {@code text}, which is not compared. A block without a label is an error.
 *
 * <p>There are eight machines, 192.168.1.1 to 192.168.1.8, with the users user1 to user8. Each has an empty home and a
 * working folder with docs/examples and both jars, also under their paths in the build. The launchers
 * {@code gavel-node} and {@code gavel} are on the PATH. Standard input is empty, and the app draws into memory.
 *
 * <p>A comment directly above a block holds directives, separated by semicolons:
 *
 * <pre>{@code
 * <!-- test: on machines 1-5; keeps running -->
 * }</pre>
 *
 * <ul>
 *   <li>{@code not run, because REASON} excuses the block. It stands alone.
 *   <li>{@code afresh} begins an independent recipe on new machines, after stopping everything that runs.
 *   <li>{@code on machine 6} or {@code on machines 1-5} says where the block runs. The default is machine 1.
 *   <li>{@code keeps running} starts each line in its own terminal, and waits until a node is ready, the app draws, or
 *       any other program prints something.
 *   <li>{@code exits 4} is the exit code of the block's last command.
 *   <li>{@code prints "TEXT"} must occur in the block's output. It may be repeated.
 *   <li>{@code eventually} repeats the block until it passes.
 *   <li>{@code given lots "FILE"} first writes {@link SampleLots} to that file.
 *   <li>{@code shares "FILE"} afterwards copies that file to all other machines.
 * </ul>
 *
 * <p>A comment of several lines holds commands that readers do not see. Use it to wait for the cluster, or to check
 * what the text promises:
 *
 * <pre>{@code
 * <!-- test: on machine 6; exits 4; prints "operator"
 * gavel-node clerk sale-1 desk --bind lan --passphrase-file passphrase.txt
 * -->
 * }</pre>
 *
 * <p>Each run leaves the commands and their real output in target/manual, from where a writer can copy them.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("ci")
class ManualIT {
    static final String README = "README.md";
    static final List<String> GUIDES = List.of(
            "docs/tutorial.md",
            "docs/teacher-guide.md",
            "docs/operations.md",
            "docs/security.md",
            "docs/reference/desktop-app.md");

    @TempDir
    Path scratch;

    @Test
    void shouldRunTheReadmeAsPrinted() throws Exception {
        follow(README, Page.steps(README));
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("guides")
    void shouldRunAGuideAsPrinted(String page) throws Exception {
        follow(page, Page.steps(page));
    }

    /** A writer selects a single page with {@code -Dgavel.page=PATH}. */
    static List<String> guides() {
        String selected = System.getProperty("gavel.page");
        return selected == null ? GUIDES : List.of(selected);
    }

    private void follow(String page, List<Step> steps) throws IOException, InterruptedException {
        assertThat(steps).as("the blocks of " + page).anyMatch(step -> !step.excused);
        Walkthrough walkthrough = new Walkthrough(scratch);
        try {
            walkthrough.follow(steps);
        } finally {
            Path transcripts = Files.createDirectories(Path.of("target", "manual"));
            Files.writeString(transcripts.resolve(page.replace('/', '-') + ".txt"), walkthrough.transcript());
        }
    }
}
