package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EraseNamesCommandTest {
    private Evening evening;

    @BeforeEach
    void sell(@TempDir Path folder) throws IOException {
        evening = new Evening(folder);
    }

    @Test
    void shouldSayBeforeAndAfterThatPhonesAreSignedOut() {
        evening.run("erase-names");
        assertThat(evening.program.err.toString()).contains("signs out all phones");

        assertThat(evening.succeed("erase-names --yes")).contains("All phones are signed out");
    }

    @Test
    void shouldFailWhileAMemberHasNotConfirmed() {
        SimulatedNode off = evening.follower();
        off.host().powerOff();

        assertThat(evening.expect(5, "erase-names --yes")).contains("Not confirmed by: " + off.name() + ".");
    }

    @Test
    void shouldFailUntilANodeThatLeftWithTheNamesHasRejoined() {
        SimulatedNode off = evening.follower();
        off.host().powerOff();
        evening.world.run(Evening.SETTLE_MS);
        assertThat(evening.succeed("status")).doesNotContain(off.name());

        assertThat(evening.expect(5, "erase-names --yes")).contains(off.name(), "data folder");
        assertThat(evening.expect(5, "erase-names --yes --json"))
                .contains("\"unconfirmed\":[\"" + off.name() + "\"]", "\"incomplete\":true");

        evening.world.restart(off, true, true);
        evening.world.run(Evening.SETTLE_MS);
        assertThat(evening.succeed("erase-names --yes --json")).contains("\"unconfirmed\":[]");
    }
}
