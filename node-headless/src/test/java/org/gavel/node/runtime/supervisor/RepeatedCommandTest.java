package org.gavel.node.runtime.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the arguments with which a machine's nodes are started. */
class RepeatedCommandTest {
    @Test
    void shouldRepeatTheOptionsAfterTheNodesNumber() {
        assertThat(new RepeatedCommand(List.of("--data", "folder"), null).arguments(2, false))
                .containsExactly("node", "--node-number=2", "--data", "folder");
    }

    @Test
    void shouldAcceptAMovedFolderOnlyAtTheFirstStart() {
        RepeatedCommand command = new RepeatedCommand(List.of("--moved"), null);

        assertThat(command.arguments(1, false)).contains("--moved");
        assertThat(command.arguments(1, true)).doesNotContain("--moved");
    }
}
