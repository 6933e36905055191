package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a new guest is never billed for what was entered for a paddle before they came. */
class UsedPaddlesTest {
    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void closeTwoLots() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,increment\n1,Lamp,10,5\n2,Sofa,10,5\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        desk.run("guests 11 Anna");
        desk.run("guests 13 Carl");
        desk.run("clerk fair-1 #1 11 20");
        desk.run("clerk fair-1 #2 12 30 --yes");
        desk.run("clerk fair-1 close all");
    }

    private int checkIn(String name) {
        return desk.program
                .opener
                .open(desk.program.opened)
                .checkIn(name, name + "-".repeat(30))
                .join()
                .paddle();
    }

    @Test
    void shouldNotAllotThePaddlesOfACorrectionOrOfPaperBids() throws IOException {
        desk.confirm("correct fair-1/1 --paddle 501 --price 300");
        Files.writeString(folder.resolve("paper.txt"), "2 502 130\n2 503 120");
        desk.confirm("correct fair-1 --paper @paper.txt");

        assertThat(checkIn("Dora")).isEqualTo(504);
        assertThat(checkIn("Emil")).isEqualTo(505);
        assertThat(desk.run("results")).contains("paddle 501", "paddle 502").doesNotContain("Dora", "Emil");
    }

    @Test
    void shouldNotAllotThePaddleOfAReversedEntry() {
        desk.confirm("correct fair-1/1 --paddle 501");
        desk.run("ledger --reverse 3");

        assertThat(checkIn("Dora")).isEqualTo(502);
    }

    private void eraseNames() {
        desk.world.run(60_000);
        desk.run("erase-names --yes");
    }

    private String importList(int exitCode, String rows) throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "paddle,name\n" + rows);
        return desk.run(exitCode, "guests --import @guests.csv");
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 12})
    void shouldRefuseAListThatGivesAnErasedBuyersPaddleToANewGuest(int paddle) throws IOException {
        eraseNames();
        importList(0, "20,Dora\n");
        String bills = desk.run("results");

        assertThat(importList(ExitCode.REFUSED, "21,Emil\n" + paddle + ",Fay\n"))
                .contains("paddle " + paddle + " to Fay", "nothing was imported");
        assertThat(desk.run("results")).isEqualTo(bills);
        assertThat(desk.run("guests")).doesNotContain("Emil", "Fay");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseAListThatPutsANewGuestOnAnErasedGuestsBill(boolean keepsName) throws IOException {
        desk.run("guests --merge 13 --into 11");
        if (!keepsName) {
            desk.run("ledger --reverse 2");
        }
        eraseNames();

        assertThat(importList(ExitCode.REFUSED, "13,Fay\n")).contains("paddle 13 to Fay", "nothing was imported");
    }

    @Test
    void shouldRefuseAListThatGivesANewGuestTheChargesOfANamelessPaddle() throws IOException {
        desk.run("charge 13 4 Wine");
        desk.run("ledger --reverse 2");
        eraseNames();

        assertThat(importList(ExitCode.REFUSED, "13,Fay\n")).contains("paddle 13 to Fay", "nothing was imported");
    }

    @Test
    void shouldGiveANewGuestAnErasedGuestsPaddleThatWasNeverUsed() throws IOException {
        eraseNames();

        importList(0, "13,Fay\n");

        assertThat(desk.run("guests")).contains("Fay");
    }

    @Test
    void shouldNameABuyerFromAListIfNoNamesWereErased() throws IOException {
        importList(0, "12,Ben\n");

        assertThat(desk.run("results")).contains("Ben (12)");
    }
}
