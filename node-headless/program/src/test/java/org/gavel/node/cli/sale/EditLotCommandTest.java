package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits single lots through the terminal, against simulated nodes. */
class EditLotCommandTest {
    private Terminal terminal;

    @BeforeEach
    void prepareASale(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Bicycle,80,100\n2,Lamp,40,\n");
        terminal = new Terminal(5, folder);
        terminal.run("sell @lots.csv --name eve --way silent --each 2h --prepare --as clara");
    }

    @Test
    void shouldAddChangeAndRemoveLotsOfASaleThatAnotherClerkPrepared() {
        assertThat(terminal.run("event lot eve-1 --title Quilt --start-price 1 250 --as ben"))
                .isEqualTo("eve-1: lot 3 Quilt was added");
        assertThat(terminal.run("event lot eve-1 --lot 1 --title Tandem --as ben --json"))
                .contains("\"effect\":\"changed\"");
        assertThat(terminal.run("event lot eve-1 --lot 2 --remove --as ben")).endsWith("was removed");

        assertThat(terminal.run("sale eve-1"))
                .contains("Tandem", "Quilt", "1250.00")
                .doesNotContain("Lamp");
        assertThat(terminal.run("sale eve-1 --json --as ben"))
                .contains("\"reserveMet\":false")
                .doesNotContain("10000");
    }

    @Test
    void shouldProtectABid() {
        terminal.program.input = "begin\n";
        terminal.run("clerk eve-1 --as clara");
        terminal.run("bid eve-1/1 90 --as mika");

        assertThat(terminal.run(ExitCode.REFUSED, "event lot eve-1 --lot 1 --reserve none"))
                .contains("its prices cannot change");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 1 --title Jam"))
                .contains("90.00", "--yes");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 1 --remove"))
                .contains("has a bid", "--yes");
        assertThat(terminal.run("event lot eve-1 --lot 1 --title Jam --yes")).endsWith("was changed");
        assertThat(terminal.run("event lot eve-1 --lot 1 --remove --yes")).endsWith("was withdrawn");
    }

    @Test
    void shouldExplainMistakes() {
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1")).contains("say what to do");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --remove")).contains("needs --lot");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 9 --reserve 5"))
                .contains("has no lot 9");
        assertThat(terminal.run(ExitCode.REFUSED, "event lot eve-1 --lot 9 --remove"))
                .contains("no lot '9'");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 1 --reserve 1.250"))
                .contains("Reserve: ");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 1 --fixed-price 5"))
                .contains("has no start price");
    }
}
