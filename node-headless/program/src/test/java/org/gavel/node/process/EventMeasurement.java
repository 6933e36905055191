package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a large event on three computers through failures while phones bid, checks every bill, and reports the waits
 * and the memory. It needs Linux, root and the packaged jar. The build does not run this class.
 *
 * <p>A bid's wait includes the phone's repetitions. The property {@code gavel.percent} sets a slow computer's share of
 * a core. The memory is the sum of resident sizes, which counts Java's own files twice.
 */
class EventMeasurement {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void shouldKeepSellingOnAnyTwoComputers() throws Exception {
        run(EventTrial.Kind.FAULTS);
    }

    @Test
    void shouldKeepSellingWithATenthOfACoreEach() throws Exception {
        run(EventTrial.Kind.SLOW_FAULTS);
    }

    @Test
    void shouldNeedLittleMemoryForOneSale() throws Exception {
        run(EventTrial.Kind.MEMORY);
    }

    /** Java cannot enter a network namespace, so the desk and the phones get a process of their own. */
    private void run(EventTrial.Kind kind) throws Exception {
        List<String> flags = new ArrayList<>(List.of("-Dgavel.nodeJar=target/gavel-node.jar"));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("gavel."))
                .forEach(name -> flags.add("-D" + name + "=" + System.getProperty(name)));
        List<String> command = new ArrayList<>(List.of("unshare", "--net"));
        command.addAll(new JvmLauncher(System.getProperty("java.class.path"), EventTrial.class.getName(), flags)
                .command(JvmFlags.NODE, List.of(kind.name(), folder.toString())));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        Process trial = builder.start();
        try (BufferedReader output = trial.inputReader()) {
            output.lines().forEach(System.out::println);
        }
        assertThat(trial.waitFor())
                .as("the exit code of the trial in %s", folder)
                .isZero();
    }
}
