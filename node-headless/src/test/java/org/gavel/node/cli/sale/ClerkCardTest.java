package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the lines of the clerk's card into the terminal, against simulated nodes. */
class ClerkCardTest {
    @TempDir
    Path folder;

    private Terminal terminal;

    private void sell(String options) throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,step\n1,Sofa,100,10\n2,Kite,8,1\n");
        terminal.run("sell @lots.csv --name eve --as clara " + options);
    }

    private String script(int exitCode, String... lines) {
        terminal.program.input = String.join("\n", lines) + "\n";
        return terminal.run(exitCode, "clerk eve-1 --as clara");
    }

    @Test
    void shouldTakeTheLinesOfASilentSale() throws IOException {
        sell("--way silent --each 1h");

        assertThat(script(0, "#1 17 130", "#1 undo", "17 Anna Berger", "#1 17 max 200", "#2 17", "/extend all 5m"))
                .containsSubsequence(
                        "130.00 by paddle 17",
                        "lot 1 Sofa: asking 100.00",
                        "Paddle 17 is Anna Berger",
                        "the maximum of paddle 17 is recorded",
                        "lot 2 Kite, 8.00 by Anna Berger (17)",
                        "the last open lot ends in");
        assertThat(script(0, "# 2 undo is a comment", "#")).isEmpty();
        assertThat(script(4, "#9 undo", "17 sold")).containsSubsequence("no lot '9'", "'sold' is a command");

        terminal.program.input = "# A comment\nclerk eve-1 #2 undo\n";
        assertThat(terminal.run("client --as clara")).contains("lot 2 Kite: asking 8.00");
    }

    @Test
    void shouldOpenALotByItsNumber() throws IOException {
        sell("--way live");

        assertThat(script(0, "P", "#2", "17 EUR 9"))
                .containsSubsequence("lot 2 Kite: asking 8.00", "9.00 by paddle 17");
    }

    @Test
    void shouldNotCountTheSoldLotsWhileTheyAreClosing() throws IOException {
        sell("--way silent --each 1h");

        assertThat(script(0, "bid 1 17 130", "bid 2 17 9", "close 2"))
                .containsPattern("9.00 by paddle 17: (closing|sold)$");
        assertThat(script(0, "close all")).isEqualTo("the open lots are closing; 'sale eve-1' shows the results");
    }
}
