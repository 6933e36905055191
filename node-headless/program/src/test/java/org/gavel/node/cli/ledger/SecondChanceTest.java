package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.NextBidder;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.BidsSheet;
import org.gavel.protocol.ledger.Amount;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who gets a lot when its buyer backs out, against a simulated cluster. */
class SecondChanceTest {
    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void beginASale() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,increment,reserve\n1,Lamp,10,5,\n2,Sofa,10,5,\n3,Vase,10,5,80\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
    }

    private void closeAfter(String... bids) {
        for (String bid : bids) {
            desk.run("clerk fair-1 --yes #1 " + bid);
        }
        desk.run("clerk fair-1 close 1");
    }

    private void enterPaper(String sheet) throws IOException {
        Files.writeString(folder.resolve("paper.txt"), sheet);
        desk.run("correct fair-1 --paper @paper.txt --reason sheets --yes");
    }

    private void assertSells(String option, String sale) {
        assertThat(desk.run("correct fair-1/1 --yes " + option)).contains("sold to paddle " + sale + ".00");
    }

    private void assertNobodyIsLeft() {
        assertThat(desk.run(4, "correct fair-1/1 --next-bidder")).contains(NextBidder.NONE_LEFT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--runner-up", "--next-bidder"})
    void shouldReturnToTheBidderWhomAPaperBidHasOutbid(String option) throws IOException {
        closeAfter("11 20", "12 100");
        enterPaper("1 13 130");

        assertSells(option, "12 for 100");
        assertSells("--runner-up", "12 for 100");
        assertSells("--next-bidder", "11 for 20");
        assertSells("--runner-up", "11 for 20");
        assertNobodyIsLeft();
    }

    @Test
    void shouldRankPaperBidsThatLostOrWereOutbid() throws IOException {
        closeAfter("11 20", "12 100");
        enterPaper("1 13 130\n1 14 120\n1 15 100");
        enterPaper("1 17 140");
        desk.run("correct fair-1/1 --void");

        assertSells("--runner-up", "13 for 130");
        assertSells("--next-bidder", "14 for 120");
        assertSells("--next-bidder", "12 for 100");
        assertSells("--next-bidder", "15 for 100");
        assertSells("--next-bidder", "11 for 20");
        assertNobodyIsLeft();
    }

    @Test
    void shouldAskAboutAPaperBidThatIsBelowTheStartPrice() throws IOException {
        closeAfter("11 20", "12 100");
        enterPaper("1 13 50\n1 14 5");

        assertThat(desk.confirm("correct fair-1/1 --next-bidder"))
                .contains("13 for 50")
                .doesNotContain("start price");
        assertThat(desk.run("correct fair-1/1 --next-bidder"))
                .contains("11 for 20")
                .doesNotContain("start price");
        assertThat(desk.confirm("correct fair-1/1 --next-bidder")).contains("5.00 is below the start price of 10.00");
    }

    @Test
    void shouldSayThatABidIsBelowTheReserveOnlyIfThatIsCertain() throws IOException {
        desk.run("clerk fair-1 #3 11 50");
        desk.run("clerk fair-1 close all");
        enterPaper("3 13 130\n3 14 120");

        assertThat(desk.confirm("correct fair-1/3 --next-bidder"))
                .contains("Paddle 14")
                .doesNotContain("reserve");
        assertThat(desk.run(ExitCode.USAGE, "correct fair-1/3 --next-bidder"))
                .contains("50.00 is below the reserve of 80.00", "--yes");
    }

    @Test
    void shouldRecordALosingPaperBidOnceAndBillNothingForIt() throws IOException {
        closeAfter("12 100");
        String sheet = "1 13 130\n1 14 120\n1 14 120\n1 13 130";
        enterPaper(sheet);
        String entries = desk.run("ledger");
        enterPaper(sheet);

        assertThat(desk.run("ledger")).isEqualTo(entries).hasLineCount(2).contains("paper bid of 120.00 by paddle 14");
        assertThat(desk.run("results")).doesNotContain("paddle 14");
    }

    @Test
    void shouldOfferAMistypedPaperBidAtItsCorrectedPrice() throws IOException {
        closeAfter("12 100");
        enterPaper("1 13 310");
        desk.run("correct fair-1/1 --price 130");
        enterPaper("1 14 140");

        assertSells("--runner-up", "13 for 130");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--runner-up", "--next-bidder"})
    void shouldSkipTheBuyersOwnBill(String option) {
        closeAfter("11 20", "12 50", "13 100");
        desk.run("guests --merge 12 --into 13");

        assertSells(option, "11 for 20");
        assertNobodyIsLeft();
    }

    @Test
    void shouldChangeNoBillWhenTheRunnerUpIsAskedForAgain() {
        closeAfter("11 20", "12 50", "13 100");
        assertSells("--runner-up", "12 for 50");
        desk.run("correct fair-1/1 --price 45");

        assertSells("--runner-up", "12 for 45");
    }

    @Test
    void shouldStayWithTheRunnerUpAfterACheaperSaleByHand() {
        closeAfter("11 20", "12 50", "13 100");
        desk.confirm("correct fair-1/1 --paddle 14 --price 15");

        assertSells("--runner-up", "12 for 50");
        assertSells("--runner-up", "12 for 50");
        assertSells("--next-bidder", "11 for 20");
        assertNobodyIsLeft();
    }

    @Test
    void shouldStayWithTheRunnerUpWhoseBillIsMergedLater() {
        closeAfter("11 20", "12 50", "13 100");
        assertSells("--runner-up", "12 for 50");
        desk.run("guests --merge 12 --into 13");

        assertSells("--runner-up", "12, 13 for 50");
    }

    @Test
    void shouldEndTheHistoryAndTheSheetOfBidsWithTheNewBuyer() {
        closeAfter("11 35", "12 50");
        desk.run("guests 14 Dora");
        desk.run("correct fair-1/1 --runner-up --reason left");
        desk.run("correct fair-1/1 --paddle 14");

        assertThat(desk.run("bids fair-1/1"))
                .containsPattern("sale corrected +paddle 11 +35.00 +clerk .* left")
                .containsPattern("sale corrected +Dora \\(14\\) +35.00 [^\n]*$");
        assertThat(desk.run("bids fair-1/1 --as guest"))
                .contains("sale corrected")
                .doesNotContain("left");

        AuctionHouse house = desk.program.opener.open(desk.program.opened);
        assertThat(BidsSheet.read(house, house.ledger().join(), null, Path.of("results.xlsx"))
                        .join()
                        .rows())
                .anyMatch(row -> row.contains("sale corrected") && row.contains("Dora (14)"));
    }

    @Test
    void shouldListALosingPaperBidOnTheSheetOfBids() throws IOException {
        closeAfter("11 20", "12 50");
        desk.run("guests 14 Dora");
        enterPaper("1 14 40");

        AuctionHouse house = desk.program.opener.open(desk.program.opened);
        assertThat(BidsSheet.read(house, house.ledger().join(), null, Path.of("results.xlsx"))
                        .join()
                        .rows())
                .filteredOn(row -> row.contains("losing paper bid"))
                .singleElement()
                .satisfies(row -> assertThat(row).contains("1", "Dora (14)", new Amount(40_00, (String) row.get(7))));
    }

    @Test
    void shouldForgetADeclineWhoseEntryIsReversed() {
        closeAfter("11 20", "12 50", "13 100");
        assertSells("--next-bidder", "12 for 50");
        desk.run("ledger --reverse 1");

        assertSells("--next-bidder", "12 for 50");
    }

    @Test
    void shouldNotEnterAPaperBidAgainAfterItsBidderHasBackedOut() throws IOException {
        closeAfter("41 90", "42 210");
        desk.run("clerk fair-1 #2 41 20");
        desk.run("clerk fair-1 close 2");
        enterPaper("1 46 260");
        assertSells("--runner-up", "42 for 210");

        enterPaper("1 46 260\n2 47 30");

        assertThat(desk.run("results")).contains("paddle 42", "paddle 47").doesNotContain("paddle 46");
        assertThat(desk.run("correct fair-1 --paper @paper.txt"))
                .contains("260.00 by paddle 46 was entered before, and changes nothing; if it should win");
    }

    @Test
    void shouldTakeAFileAgainAfterALotOfItWasVoidedOrPutUpAgain() throws IOException {
        closeAfter("42 210");
        enterPaper("1 46 260");
        desk.run("correct fair-1/1 --void");
        enterPaper("1 46 260");
        desk.run("correct fair-1/1 --again");
        enterPaper("1 46 260");
        closeAfter("41 20");
        enterPaper("1 46 260");

        assertThat(desk.run("ledger")).hasLineCount(2);
    }

    @Test
    void shouldLetALosingLineWinOnceAMistypedOneIsReversedAndReplaced() throws IOException {
        closeAfter("42 210");
        enterPaper("1 46 2200\n1 47 240");
        desk.run("ledger --reverse 1");

        enterPaper("1 46 220\n1 47 240");

        assertThat(desk.run("results")).contains("paddle 47", "240.00").doesNotContain("paddle 46");
        assertSells("--runner-up", "46 for 220");
    }

    @Test
    void shouldGoOnToTheRunnerUpAfterAPassedLotWasSoldToItsHighBidder() {
        desk.run("clerk fair-1 #3 41 40");
        desk.run("clerk fair-1 #3 42 70");
        desk.run("clerk fair-1 close all");
        desk.confirm("correct fair-1/3 --paddle 42 --price 70");

        assertThat(desk.run("correct fair-1/3 --runner-up --yes")).contains("sold to paddle 41 for 40.00");
        assertThat(desk.run("correct fair-1/3 --runner-up --yes")).contains("sold to paddle 41 for 40.00");
    }

    @Test
    void shouldGoOnAfterASaleByHandToTheRunnerUp() {
        closeAfter("11 20", "12 50", "13 100");
        desk.run("correct fair-1/1 --paddle 12 --price 50");

        assertSells("--runner-up", "11 for 20");
    }

    @Test
    void shouldLetNoOldLineWinBecauseOfANewOneThatLoses() throws IOException {
        closeAfter("42 210");
        enterPaper("1 46 260\n1 47 240");
        desk.run("correct fair-1/1 --paddle 42 --price 210");

        enterPaper("1 46 260\n1 47 240\n1 48 50");

        assertThat(desk.run("results")).contains("paddle 42").doesNotContain("paddle 47");
    }

    @Test
    void shouldSayThatNobodyIsLeftAfterTheOnlyOtherBidderGotASecondChance() throws IOException {
        closeAfter("12 100");
        enterPaper("1 13 130");
        assertSells("--runner-up", "12 for 100");

        assertNobodyIsLeft();
    }

    @Test
    void shouldSayThatNobodyIsLeftForAPassedLot() {
        desk.run("clerk fair-1 #3 41 40");
        desk.run("clerk fair-1 #3 42 70");
        desk.run("clerk fair-1 close all");
        desk.confirm("correct fair-1/3 --paddle 42 --price 70");
        desk.run("correct fair-1/3 --runner-up --yes");

        assertThat(desk.run(4, "correct fair-1/3 --next-bidder")).contains(NextBidder.NONE_LEFT);
    }
}
