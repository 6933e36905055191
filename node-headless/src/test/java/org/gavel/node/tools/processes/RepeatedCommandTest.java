package org.gavel.node.tools.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the arguments with which a machine's nodes are started. */
class RepeatedCommandTest {
    @Test
    void shouldPassAnyTextInAscii() {
        String folder = "Füße + \"50 %\" $1 \\ 🔨";
        List<String> arguments = new RepeatedCommand(List.of("--data", folder), null, List.of()).arguments(2, false);

        assertThat(arguments).allMatch(argument -> argument.matches("[ -~]*"));
        assertThat(RepeatedCommand.decode(arguments.toArray(String[]::new)))
                .containsExactly("node", "--node-number=2", "--data", folder);
    }

    @Test
    void shouldLeaveAUsersArgumentsUnchanged() {
        assertThat(RepeatedCommand.decode("node", "--name", "a+%41")).containsExactly("node", "--name", "a+%41");
    }

    @Test
    void shouldAcceptAMovedFolderOnlyAtTheFirstStart() {
        RepeatedCommand command = new RepeatedCommand(List.of("--moved"), null, List.of());

        assertThat(command.arguments(1, false)).contains("--moved");
        assertThat(command.arguments(1, true)).doesNotContain("--moved");
    }

    @Test
    void shouldLeaveJavaAloneIfTheUserHasTunedIt() {
        assertThat(JvmFlags.unlessTuned(List.of("-Dx=y", "--enable-native-access=ALL-UNNAMED"), JvmFlags.WEB_NODE))
                .isEqualTo(JvmFlags.WEB_NODE);
        for (String flag : List.of("-Xmx48m", "-XX:MaxRAMPercentage=5", "-XX:+UseZGC", "-XX:TieredStopAtLevel=4")) {
            assertThat(JvmFlags.unlessTuned(List.of(flag), JvmFlags.WEB_NODE)).isEmpty();
        }
    }
}
