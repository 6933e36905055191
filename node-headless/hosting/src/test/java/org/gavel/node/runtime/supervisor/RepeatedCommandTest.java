package org.gavel.node.runtime.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the arguments with which a machine's nodes are started. */
class RepeatedCommandTest {
    @Test
    void shouldRepeatTheOptionsAfterTheNodesNumber() {
        assertThat(new RepeatedCommand(List.of("--data", "folder"), null, false).arguments(2, false))
                .containsExactly("node", "--node-number=2", "--await-turn", "--data", "folder");
    }

    @Test
    void shouldAcceptAMovedFolderOnlyAtTheFirstStart() {
        RepeatedCommand command = new RepeatedCommand(List.of("--moved"), null, false);

        assertThat(command.arguments(1, false)).contains("--moved");
        assertThat(command.arguments(1, true)).doesNotContain("--moved");
    }

    @Test
    void shouldTellANodeWhenNoPersonHasStartedIt() {
        RepeatedCommand typed = new RepeatedCommand(List.of(), null, false);

        assertThat(typed.arguments(1, false)).doesNotContain("--unattended");
        assertThat(typed.arguments(1, true)).contains("--unattended");
        assertThat(new RepeatedCommand(List.of("--unattended"), null, true).arguments(1, false))
                .containsOnlyOnce("--unattended");
    }
}
