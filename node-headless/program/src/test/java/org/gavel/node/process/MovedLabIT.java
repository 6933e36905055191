package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves the data folders of a cluster that is not an event, and starts its nodes with {@code --moved}. */
@Tag("release")
class MovedLabIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    Path home;

    private void start(Desks desks, int node, String folder, String options) throws IOException {
        desks.lan()
                .start(
                        node,
                        List.of(),
                        "node --bind lan --open --founders 3 --data " + home.resolve(folder + node) + options);
    }

    @Test
    void shouldWaitWithAMovedMajorityAndResumeWithAllNodes() throws Exception {
        try (Desks desks = new Desks(home)) {
            for (int node : NODES) {
                start(desks, node, "before", "");
            }
            desks.await(1, "status --bind lan", "10.77.0.1:", "10.77.0.2:", "10.77.0.3:");
            desks.await(1, "guests 47 Noa --bind lan", "named paddle 47");
            for (int node : NODES) {
                List<ProcessHandle> programs = desks.lan().programs(node);
                programs.forEach(ProcessHandle::destroyForcibly);
                programs.forEach(program -> program.onExit().join());
            }
            for (int node : NODES) {
                Desks.copy(home.resolve("before" + node), home.resolve("after" + node));
            }

            start(desks, 1, "after", " --moved");
            start(desks, 2, "after", " --moved");

            desks.await(1, "status --bind lan", "2 of 3 members reachable; moved or damaged data has no vote yet");
            desks.fail(1, "guests 48 Kim --bind lan --timeout 10s");

            start(desks, 3, "after", " --moved");

            desks.await(1, "guests 49 Ada --bind lan", "named paddle 49");
            assertThat(desks.succeed(1, "guests --bind lan")).contains("Noa");
        }
    }
}
