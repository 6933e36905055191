package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.access.OperatorLog;
import org.gavel.node.server.state.access.OperatorLog.Command;
import org.junit.jupiter.api.Test;

/** Checks that the ring's state records operators' commands. */
class OperatorLogTest {
    private final RingState ring = new RingState();

    private void write(Command command) {
        assertThat(ring.apply(new AccessCommand.Said(command).toBytes()).accepted())
                .isTrue();
    }

    private static Command command(long request) {
        return new Command(request, 1_000 + request, "anna", "release lamp-" + request);
    }

    @Test
    void shouldKeepTheMostRecentCommandsWithoutDuplicates() throws Exception {
        LongStream.rangeClosed(1, OperatorLog.KEPT_MAX + 2).forEach(request -> write(command(request)));
        write(command(OperatorLog.KEPT_MAX));

        RingState copy = new RingState();
        copy.restore(ring.snapshot());

        assertThat(copy.access().operators().all())
                .hasSize(OperatorLog.KEPT_MAX)
                .doesNotHaveDuplicates()
                .startsWith(command(3))
                .endsWith(command(OperatorLog.KEPT_MAX + 2))
                .isEqualTo(ring.access().operators().all());
    }

    @Test
    void shouldTruncateLongText() throws Exception {
        write(new Command(1, 1, "anna".repeat(100), "kill " + "x".repeat(1_000)));

        RingState copy = new RingState();
        copy.restore(ring.snapshot());

        assertThat(copy.access().operators().all()).singleElement().satisfies(command -> assertThat(
                        command.operator().length() + command.text().length())
                .isLessThanOrEqualTo(400));
    }
}
