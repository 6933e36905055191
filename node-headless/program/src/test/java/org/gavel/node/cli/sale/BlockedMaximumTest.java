package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The auctioneer ends a blocked guest's maxima, so a clerk must not be told that one is recorded. */
class BlockedMaximumTest {
    private static final int REFUSED = 4;

    @ParameterizedTest
    @ValueSource(strings = {"", " --yes"})
    void shouldRefuseAMaximumUntilTheGuestIsUnblocked(String option, @TempDir Path folder) throws IOException {
        Terminal desk = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,increment\n1,Lamp,50,5\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        desk.run("guests 1 Ada");
        desk.run("guests 2 Ben");
        desk.run("guests --block 1");

        assertThat(desk.run(REFUSED, "clerk fair-1 #1 1 max 200" + option))
                .contains("Ada (1) is blocked", "Unblock the guest first");
        assertThat(desk.run("sale fair-1")).doesNotContain("Ada");

        desk.run("guests --unblock 1");
        desk.run("clerk fair-1 #1 1 max 200" + option);
        desk.world.run(5_000);
        assertThat(desk.run("clerk fair-1 #1 2 60")).contains("65.00 by Ada (1)");
    }
}
