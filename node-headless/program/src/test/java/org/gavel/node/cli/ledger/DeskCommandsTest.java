package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.gavel.node.cli.Terminal;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the desk against simulated nodes. A silent sale of three lots is prepared. */
class DeskCommandsTest {
    private static final String SALE = "fair-1";

    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void prepare() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,reserve,seller,value\n1,Lamp,40,,Miller,75\n2,Sofa,100,300,,\n3,Cake,5,,Miller,\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair --currency EUR --prepare");
    }

    private void clerk(String... lines) {
        Stream.of(lines).forEach(line -> desk.run("clerk " + SALE + " " + line));
    }

    private void sellTheLamp() {
        clerk("begin", "#1 4 60", "close all");
        desk.world.run(5_000);
    }

    @Test
    void shouldChangeTheCurrencyOfAPreparedSaleOnlyBeforeTheFirstBid() {
        assertThat(desk.run("event set --currency CHF --title Gala --goal 5,000"))
                .contains("Title: Gala", "Goal: 5000.00 CHF");
        clerk("begin", "#1 4 60");

        assertThat(desk.run(ExitCode.REFUSED, "event set --currency USD")).contains("already has bids");
        clerk("close all");
        desk.world.run(5_000);
        assertThat(desk.run(ExitCode.REFUSED, "event set --currency USD")).contains("already have bills");
        assertThat(desk.run("checkout 4")).contains("Total 60.00 CHF");
        assertThat(desk.run("event set --json")).contains("\"currency\":\"CHF\"", "\"goalCents\":500000");
    }

    @Test
    void shouldRefuseAWrongSettingAndSaveNoOther() {
        assertThat(desk.run(ExitCode.USAGE, "event set --wifi Hall --payment-note " + "x".repeat(601)))
                .contains("shorten it to 600");
        assertThat(desk.run("event set")).contains("Wi-Fi: none");
    }

    @Test
    void shouldPrintTheOrganisationTheValueAndHowToPayOnAnUnpaidBill() throws IOException {
        sellTheLamp();
        desk.run("event set --organisation <b>Club --payment-note Bank\n<i>https://pay.example/?to={paddle}&x");

        desk.run("checkout 4 --bills @bill.html");
        assertThat(Files.readString(folder.resolve("bill.html")))
                .contains("&lt;b&gt;Club", "Stated value", ">75.00<", "Bank<br>&lt;i&gt;", "Paddle 4")
                .contains("href=\"https://pay.example/?to=4&amp;x\"")
                .doesNotContain(SALE, "<i>");

        desk.run("checkout 4 --paid cash --bills @bill.html");
        assertThat(Files.readString(folder.resolve("bill.html"))).doesNotContain("pay.example");
    }

    @Test
    void shouldBreakTheTotalDownInTheTerminalAndTheSpreadsheet() throws IOException {
        sellTheLamp();
        desk.run("charge 4 15 Donation");
        desk.run("checkout 4 --paid card --amount 50");

        assertThat(desk.run("results --totals --save @results.xlsx"))
                .startsWith(
                        """
                        Raised 75.00 EUR: paid (card) 50.00 EUR, still due 25.00 EUR

                        FROM                  AMOUNT
                        Auction lots          60.00 EUR
                        Donations and extras  15.00 EUR

                        DONOR   SOLD  AMOUNT
                        Miller  1     60.00 EUR
                        """);
        try (ReadableWorkbook saved =
                new ReadableWorkbook(folder.resolve("results.xlsx").toFile())) {
            assertThat(saved.findSheet("Totals").orElseThrow().read())
                    .extracting(row -> row.getCellText(0) + " " + row.getCellText(1))
                    .contains("Raised 75.00", "Paid (card) 50.00", "Still due 25.00");
        }
        assertThat(desk.run(ExitCode.USAGE, "results fair-1 --totals")).contains("without a sale");
    }

    @Test
    void shouldSayHowToNameALotThatWasGivenWithoutItsSale() {
        clerk("begin", "#1 4 60", "close all");
        desk.world.run(5_000);

        assertThat(desk.run(ExitCode.USAGE, "correct 1 --price 70")).contains("as in fair-1/1");
    }

    @Test
    void shouldEnterPaperBidsOnlyIfEveryLineCanBeReadAndOnlyOnce() throws IOException {
        clerk("begin");
        Files.writeString(folder.resolve("paper.csv"), "Lot;Paddle;Amount\n1;5;70\n");
        assertThat(desk.run(ExitCode.USAGE, "correct fair-1 --paper @paper.csv"))
                .contains("line 2: lot 1 is still open");
        clerk("#1 4 60", "close all");
        desk.world.run(5_000);

        Files.writeString(folder.resolve("paper.csv"), "1 5 70\n9 5 10\n3 five\n3 5 130 150\n3,5,130,150\n");
        assertThat(desk.run(ExitCode.USAGE, "correct fair-1 --paper @paper.csv"))
                .contains("line 2: the sale has no lot 9", "line 3: give the lot", "nothing was recorded")
                .contains("line 4: '130 150' may be two", "line 5: '130,150' may be two");
        assertThat(desk.run("ledger")).contains("no entries");

        Files.writeString(folder.resolve("paper.csv"), "#1 5 65\n1\t6\t70 €\n1,7,70\n\n3 5 4\n2 5 \"120,50\"\n");
        assertThat(desk.confirm("correct fair-1 --paper @paper.csv"))
                .contains(
                        "65.00 EUR by paddle 5 does not beat line 2",
                        "70.00 EUR by paddle 6 wins instead of paddle 4",
                        "70.00 EUR by paddle 7 does not beat line 2",
                        "is below the start price of 5.00 EUR",
                        "120.50 EUR by paddle 5 is below the reserve");
        assertThat(desk.run("correct fair-1 --paper @paper.csv")).doesNotContain("entry", "wins");
        assertThat(desk.run("results --totals")).startsWith("Raised 70.00 EUR");

        desk.run("correct fair-1/1 --void");
        assertThat(desk.run("correct fair-1 --paper @paper.csv")).doesNotContain("entry", "wins");
        Files.writeString(folder.resolve("paper.csv"), "1 5 90\n");
        assertThat(desk.run(ExitCode.USAGE, "correct fair-1 --paper @paper.csv"))
                .contains("lot 1 was voided");
    }

    @Test
    void shouldNameAPaperBidderAndAskAboutACollectedLot() throws IOException {
        sellTheLamp();
        desk.run("guests 5 Baker");
        desk.run("checkout 4 --paid cash --collected");
        Files.writeString(folder.resolve("paper.csv"), "1 5 70\n");

        assertThat(desk.confirm("correct fair-1 --paper @paper.csv"))
                .contains("70.00 EUR by Baker (5) wins")
                .contains("Lot 1 was already collected by paddle 4.");
        assertThat(desk.run("checkout")).contains("Lamp was collected by paddle 4, but is sold to Baker (5).");

        desk.run("checkout 5 --paid cash --collected");
        assertThat(desk.run("checkout")).doesNotContain("was collected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--paddle 5", "--guest Miller", "--runner-up"})
    void shouldWarnOfTheSellerAndOfACollectedLotHoweverTheBuyerIsChosen(String buyer) {
        clerk("begin", "#1 5 50", "#1 4 60", "close 1");
        desk.run("guests 5 Miller");
        desk.run("checkout 4 --paid cash --collected");

        assertThat(desk.confirm("correct fair-1/1 " + buyer))
                .contains("Miller (5) is the seller of lot 1.", "Lot 1 was already collected by paddle 4.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--void", "--again"})
    void shouldWarnBeforeACollectedLotComesOffItsBill(String option) {
        clerk("begin", "#1 4 60", "close 1");
        desk.run("checkout 4 --paid cash --collected");

        assertThat(desk.confirm("correct fair-1/1 " + option)).contains("Lot 1 was already collected by paddle 4.");
    }

    @Test
    void shouldRefuseADoubtfulVoidOfAClerksScript() {
        sellTheLamp();
        desk.run("checkout 4 --paid cash --collected");

        assertThat(desk.confirm("clerk fair-1 void 1")).contains("Lot 1 was already collected by paddle 4.");
    }

    @Test
    void shouldNotCountAVoidedLotAsSoldInAClerksAnswer() {
        sellTheLamp();
        desk.run("correct fair-1/1 --void");

        assertThat(desk.run("clerk fair-1 end")).contains("is finished, 0 of");
    }

    @Test
    void shouldKnowTheRunnerUpOfASaleThatIsLeftOutOfTheBills() {
        clerk("begin", "#1 5 50", "#1 4 60", "close all");
        desk.world.run(5_000);
        desk.run("ledger --exclude fair-1");

        assertThat(desk.run("correct fair-1/1 --runner-up")).doesNotContain("neither a name nor a bid");
    }

    @Test
    void shouldNotWarnOfACollectedLotWhosePriceAloneChanges() {
        sellTheLamp();
        desk.run("checkout 4 --paid cash --collected");

        assertThat(desk.confirm("correct fair-1/1 --paddle 4 --price 70")).doesNotContain("already collected");
    }

    @Test
    void shouldWarnOfALotThatReturnsToItsFirstBuyerAfterAnotherHasCollectedIt() {
        sellTheLamp();
        desk.run("checkout 4 --paid cash --collected");
        desk.confirm("correct fair-1/1 --paddle 5");
        desk.run("checkout 5 --paid cash --collected");
        desk.confirm("correct fair-1/1 --paddle 4");

        assertThat(desk.run("checkout")).contains("Lamp was collected by paddle 5, but is sold to paddle 4.");
        desk.run("checkout 4 --collected");
        assertThat(desk.run("checkout")).doesNotContain("was collected");
    }

    @Test
    void shouldWarnOfACollectedLotThatIsSoldAgain() {
        clerk("begin", "#1 4 60", "close 1");
        desk.run("checkout 4 --paid cash --collected");
        desk.confirm("correct fair-1/1 --again");
        clerk("#1 5 50", "close 1");

        assertThat(desk.run("checkout")).contains("Lamp was collected by paddle 4, but is sold to paddle 5.");
    }

    private void sellATicket() throws IOException {
        Files.writeString(folder.resolve("more.csv"), "lot,title,fixed price,quantity\n4,Ticket,5,10\n");
        desk.run("sell @more.csv --into " + SALE);
        clerk("begin", "#4 7 buy");
    }

    @Test
    void shouldGiveAPurchaseTheSameNumberOnTheBillAndInTheWorkbook() throws IOException {
        sellATicket();

        desk.run("results --save @results.xlsx --bills @bills.html");

        assertThat(folder.resolve("bills.html")).content().containsPattern("No\\. <bdi>4/1<");
        try (ReadableWorkbook book =
                new ReadableWorkbook(folder.resolve("results.xlsx").toFile())) {
            assertThat(book.getFirstSheet().read())
                    .extracting(row -> row.getCellText(0))
                    .contains("4/1");
        }
    }

    @Test
    void shouldVoidAPurchaseInARunningSale() throws IOException {
        sellATicket();

        assertThat(desk.run(ExitCode.REFUSED, "correct fair-1/4/1 --again")).contains("--void");
        desk.run("results --save @results.csv");
        assertThat(folder.resolve("results.csv")).content().contains("4 (1)");
        assertThat(desk.run(ExitCode.REFUSED, "correct fair-1/4 --void")).contains("own number, such as fair-1/4/1");
        desk.run("correct fair-1/4/1 --void");
        assertThat(desk.run("sale fair-1")).containsPattern("Ticket .* 0 +10");
    }

    @Test
    void shouldCancelASaleInWhichATicketWasSold() throws IOException {
        sellATicket();

        desk.run("cancel fair-1 --yes");

        assertThat(desk.run("sale fair-1 --json")).contains("\"state\":\"finished\"");
        assertThat(desk.run("checkout")).contains("no bills");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "begin", "begin,#1 4 60,close 1,#3 4 9,pause"})
    void shouldCancelASaleAtAnyStageAndMakeRoomForAnother(String before) {
        clerk(before.isEmpty() ? new String[0] : before.split(","));

        assertThat(desk.run("cancel fair-1 --json --yes")).contains("\"kind\":\"cancellation\"");

        assertThat(desk.run("results")).doesNotContain("Lamp", "fair-1");
        assertThat(desk.run(ExitCode.REFUSED, "cancel fair-1")).contains("already cancelled");
        desk.run("sell @lots.csv --way timed --each 1m --name second --currency EUR");
        desk.run("cancel second --yes");
        assertThat(desk.run("sale second-2 --json"))
                .contains("\"state\":\"finished\"")
                .doesNotContain("\"sold\"");
    }

    @Test
    void shouldSayWhoIsDueARefundAfterACancellationAndBillTheSaleAgainOnRequest() {
        sellTheLamp();
        desk.run("checkout 4 --paid cash");

        assertThat(desk.confirm("cancel fair-1")).contains("Paddle 4 would have paid 60.00 EUR too much.");

        desk.run("ledger --reverse 2");
        assertThat(desk.run("checkout 4")).contains("Total 60.00 EUR: paid");
    }
}
