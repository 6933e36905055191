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

/** Names and edits the lots of a running sale as people and spreadsheets write them. */
class TypedLotsTest {
    @TempDir
    Path folder;

    private Terminal terminal;

    @BeforeEach
    void beginASale() throws IOException {
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,fixed price\n001,Ticket,,12\n002,Lamp,40,\n003,Vase,5,\n3,Jam,5,\n");
        terminal = new Terminal(5, folder);
        terminal.run("sell @lots.csv --name eve --way silent --each 2h --as clara");
    }

    @Test
    void shouldEditALotWithoutItsZerosUnlessTheSaleHasBoth() {
        assertThat(terminal.run("event lot eve-1 --lot 2 --title Light")).endsWith("lot 002 Light was changed");
        assertThat(terminal.run("event lot eve-1 --lot #3 --value 9")).endsWith("lot 3 Jam was changed");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 03 --value 9"))
                .contains("no lot 03");
        assertThat(terminal.run("event lot eve-1 --lot 2 --remove")).contains("lot 002");
    }

    @Test
    void shouldBidSellAndCorrectWithoutTheZeros() {
        terminal.run("bid eve-1/2 50 --as mika");
        terminal.run("bid eve-1/1 --buy --as mika");
        terminal.run("clerk eve-1 #2 17 60 --as clara");
        terminal.run("clerk eve-1 close 2 --as clara");
        assertThat(terminal.run("correct eve-1/2 --price 65")).contains("002");
        assertThat(terminal.run("correct eve-1/1/1 --void")).contains("001/1");
    }

    @Test
    void shouldMatchAListThatLostItsZeros() throws IOException {
        assertThat(merge("2,Lamp,45")).contains("0 added, 1 changed");
        assertThat(merge("2,Rug,9\n002,Lamp,45")).contains("1 added, 0 changed");
    }

    @Test
    void shouldReadAPriceInScientificNotation() throws IOException {
        assertThat(merge("002,Lamp,4.550E+01\n003,Vase,\"1,25E+03\""))
                .contains("becomes 45.50", "becomes 1250.00", "'1,25E+03' may have been rounded");
    }

    private String merge(String rows) throws IOException {
        Files.writeString(folder.resolve("more.csv"), "lot,title,start price\n" + rows + "\n");
        return terminal.run("sell @more.csv --into eve-1 --as clara");
    }

    @Test
    void shouldChangeNothingIfThePhotoIsNoPicture() {
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 002 --start-price 33 --photo @lots.csv"))
                .contains("lots.csv");
        assertThat(terminal.run("sale eve-1")).doesNotContain("33.00");
    }

    @Test
    void shouldStopAScriptThatMakesTheHighBidderTheSeller() {
        terminal.run("bid eve-1/002 90 --max --as mika");
        terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 002 --seller Mika");
        assertThat(terminal.program.err.toString()).contains("high bidder", "#002 undo");
    }

    @Test
    void shouldRecogniseAHighBidderWhomTheDeskNamed() throws IOException {
        terminal.run("guests 17 Anna Berger");
        terminal.run("clerk eve-1 #002 17 60 --as clara");
        Files.writeString(folder.resolve("more.csv"), "lot,title,start price,seller\n002,Lamp,40,Anna Berger\n");
        terminal.run(ExitCode.USAGE, "sell @more.csv --into eve-1 --as clara");
        assertThat(terminal.program.err.toString()).contains("high bidder");
    }

    @Test
    void shouldWarnWithThePricesThatWerePaid() {
        terminal.run("bid eve-1/001 --buy --as mika");
        terminal.run("event lot eve-1 --lot 001 --fixed-price 15");
        assertThat(terminal.run(ExitCode.USAGE, "event lot eve-1 --lot 001 --title Dinner"))
                .contains("purchases at 12.00 for");
    }
}
