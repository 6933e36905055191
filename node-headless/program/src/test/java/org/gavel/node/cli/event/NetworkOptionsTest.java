package org.gavel.node.cli.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.event.EventNetwork;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that {@code event resume} changes only the options that were typed. */
class NetworkOptionsTest {
    private static final EventNetwork SAVED = new EventNetwork("eth7", 4711, List.of(Address.parse("127.0.0.2:0")));

    private static EventNetwork resume(String... arguments) {
        SavedEventCommand.Resume command = new SavedEventCommand.Resume();
        new CommandLine(command).parseArgs(arguments);
        return command.where.changing(SAVED);
    }

    @Test
    void shouldKeepWhatWasNotTyped() {
        assertThat(resume("fair")).isEqualTo(SAVED);
        assertThat(resume("fair", "--bind", "loopback")).isEqualTo(SAVED.withBind("loopback"));
        assertThat(resume("fair", "--port", "4712")).isEqualTo(new EventNetwork("eth7", 4712, SAVED.peers()));
    }
}
