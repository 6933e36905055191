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
        return terminal.run(exitCode, "clerk eve-1 --as clara" + (terminal.program.interactive ? "" : " --yes"));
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
    void shouldCountTheSoldLotsOnceAllAreClosed() throws IOException {
        sell("--way silent --each 1h");

        assertThat(script(0, "bid 1 17 130", "bid 2 17 9", "close 2"))
                .containsPattern("9.00 by paddle 17: (closing|sold)$");
        assertThat(script(0, "close all")).isEqualTo("the lots are closed, 2 of 2 lots sold");
    }

    @Test
    void shouldRunAScriptForTheFirstRelease() throws IOException {
        sell("--way live");

        assertThat(script(
                        0,
                        "12 200",
                        "undo wrong paddle",
                        "12 300",
                        "undo 12 only waved",
                        "pause for lunch",
                        "resume # after lunch",
                        "desk please",
                        "name 2 007",
                        "2 1 250",
                        "going going gone",
                        "sold",
                        "undo",
                        "bid 1 13 1 500",
                        "sold",
                        "withdraw 2 broke at 5",
                        "end of sale"))
                .containsSubsequence(
                        "took back the bid of 200.00 by paddle 12; lot 1 Sofa: asking 100.00",
                        "took back the bid of 300.00 by paddle 12",
                        "1250.00 by 007 (2): sold",
                        "took back the sale to 007 (2) for 1250.00",
                        "1500.00 by paddle 13: sold",
                        "lot 2 Kite: withdrawn",
                        "eve-1 is finished");
    }

    @Test
    void shouldUndoARaisedMaximumAndSaySo() throws IOException {
        sell("--way silent --each 1h");

        assertThat(script(0, "#2 21 max 60", "#2 22 30", "#2 21 max 800", "#2 undo", "#2 23 70"))
                .containsSubsequence(
                        "took back the last change to the maximum of paddle 21; lot 2 Kite, 31.00 by paddle 21",
                        "70.00 by paddle 23")
                .doesNotContain("800");
        assertThat(terminal.run("clerk eve-1 undo 2 --as clara --json"))
                .contains("\"undone\":\"bid\"", "\"undonePaddle\":23", "\"undoneCents\":7000");
    }

    @Test
    void shouldShowTheMaximumAtWhichAcceptSellsOnlyInItsQuestion() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Sofa,10,100\n2,Kite,8,\n");
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h");
        assertThat(terminal.run("bid eve-1/1 --max 91.37 --as ben"))
                .contains("may still sell to you at your full maximum");
        script(0, "close 1");
        assertThat(terminal.run("sale eve-1 --json --as clara")).doesNotContain("9137", "acceptPrices");

        terminal.program.interactive = true;
        assertThat(script(0, "accept 1", "yes"))
                .contains("for 91.37? (yes/no)", "lot 1 Sofa, 91.37 by ben (501): sold");
    }

    @Test
    void shouldEndASaleWhoseLotsAreStillClosing() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "title,start price,reserve\n" + "Kite,8,20\n".repeat(150));
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h");

        assertThat(script(4, "close 3", "end")).contains("lot 1 is open");
        assertThat(script(0, "#1 17 30", "#2 17 9", "close 2", "accept 2", "close all", "end"))
                .contains("eve-1 is finished, 2 of 150");
    }

    @Test
    void shouldAcceptTheEndOfASaleThatHasEndedByItself() throws IOException {
        sell("--way silent --each 1h");

        assertThat(script(0, "#1 17 130", "close all", "end", "end")).contains("eve-1 is finished");
        assertThat(terminal.run("clerk eve-1 end --as clara --json"))
                .contains("\"type\":\"closed\"", "\"result\":\"accepted\"", "\"priceCents\":13000");
        assertThat(script(4, "pause")).containsPattern("has ended|is over").doesNotContain("without a sale");
    }
}
