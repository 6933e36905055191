package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the questions and warnings that follow a likely slip at the checkout, against simulated nodes. */
class DeskSlipsTest {
    private static final int USAGE = 2;
    private static final int REFUSED = 4;

    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void closeASale() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,buy now,seller,reserve\n1,Lamp,10,50,7,\n2,Sofa,20,,Di Voss,\n3,Cake,5,,,\n4,Clock,10,,,300\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        Stream.of("#1 4 buy", "#2 5 max 200", "close all").forEach(line -> desk.run("clerk fair-1 --yes " + line));
        desk.world.run(5_000);
    }

    private void answer(String answer) {
        desk.program.interactive = true;
        desk.program.input = answer + "\n";
    }

    private String enterOnPaper(int exitCode, String line) throws IOException {
        Files.writeString(folder.resolve("paper.txt"), line);
        return desk.run(exitCode, "correct fair-1 --paper @paper.txt");
    }

    @Test
    void shouldRequireYesOfAScriptForAnOverpaymentAndARefund() {
        assertThat(desk.run(USAGE, "checkout 4 --paid cash --amount 500")).contains("450.00 too much", "--yes");
        assertThat(desk.run("ledger")).contains("no entries");
        assertThat(desk.run("checkout 4 --paid cash --amount 500 --json --yes")).contains("\"dueCents\":-45000");
        assertThat(desk.program.out).hasSize(1);

        assertThat(desk.run(USAGE, "checkout 4 --paid cash --amount 50")).contains("refund", "--yes");
        assertThat(desk.run("checkout 4 --paid cash --amount 50 --yes")).contains("refund of 400.00 due");
    }

    @Test
    void shouldCallABillProvisionalOnlyWhileItsGuestIsWinningAnOpenLot() throws IOException {
        desk.run("sell @lots.csv --way silent --each 1h --name late --title Late");
        desk.run("clerk late-2 #3 9 5");
        assertThat(desk.run(REFUSED, "checkout 9 --paid cash")).contains("take no money now", "provisional");
        assertThat(desk.run("checkout 9")).contains("owes nothing so far", "late-2/3");
        assertThat(desk.run("checkout 4 --paid cash")).contains("Paid 50.00").doesNotContain("provisional", "open");
        assertThat(desk.run("checkout")).contains("1 guest is winning open lots");

        desk.run("clerk late-2 #3 4 8");

        assertThat(desk.run("checkout 9")).doesNotContain("provisional", "so far");
        assertThat(desk.run("checkout 4 --bills @bill.html"))
                .contains("paid, provisional")
                .containsPattern("late-2/3 .* 8.00");
        assertThat(Files.readString(folder.resolve("bill.html")))
                .contains("provisional", "8.00")
                .doesNotContain("Paid in full");
        assertThat(desk.run("checkout 4 --json"))
                .contains("\"provisional\":true,\"winning\":[{\"auctionId\":\"late-2\",\"itemId\":\"3\"");

        desk.run("clerk late-2 close all");
        assertThat(desk.run("checkout 4 --paid cash --bills @bill.html"))
                .contains("Paid 8.00")
                .doesNotContain("provisional");
        assertThat(Files.readString(folder.resolve("bill.html"))).contains("Paid in full");
    }

    @Test
    void shouldAskBeforeAPaperBidOfAnUnknownPaddleRaisesTheWinnersPrice() throws IOException {
        assertThat(enterOnPaper(USAGE, "2 88 150")).contains("Paddle 88 has neither a name nor a bid", "--yes");
        assertThat(desk.run("ledger")).contains("no entries");
    }

    @Test
    void shouldHaveClosedEveryLotWhenCloseAllReturns() throws IOException {
        Files.writeString(
                folder.resolve("many.csv"),
                IntStream.rangeClosed(1, 300)
                        .mapToObj(lot -> lot + ",Cake " + lot + ",5\n")
                        .collect(Collectors.joining("", "Lot,Title,Start price\n", "")));
        desk.run("sell @many.csv --way silent --each 1h --name late");
        desk.run("clerk late-2 #300 9 5");

        assertThat(desk.run("clerk late-2 close all")).contains("the lots are closed");

        assertThat(desk.run("checkout 9"))
                .contains("Cake 300", "Total 5.00: unpaid")
                .doesNotContain("provisional");
    }

    @Test
    void shouldKnowABidderOfASingleAuctionWhoHasWonNothing() {
        desk.run("start lamp --duration 1h --as sam");
        desk.run("bid lamp-2 100 --as ben");
        desk.world.run(3_000);
        assertThat(desk.run("checkout ben")).contains("ben owes nothing so far", "lamp-2", "100.00");
        desk.run("bid lamp-2 200 --as ada");
        desk.run("end lamp-2 --as sam");
        desk.world.run(3_000);

        assertThat(desk.run("checkout Ben")).isEqualTo("ben owes nothing");
        assertThat(desk.run(REFUSED, "checkout ben --paid cash")).contains("ben owes nothing; take no money");
        assertThat(desk.run(REFUSED, "checkout benn")).contains("no guest is known");
    }

    @Test
    void shouldRequireYesOfAScriptToCancelASale() {
        assertThat(desk.run(USAGE, "cancel fair-1")).contains("2 sold lots", "--yes");
        assertThat(desk.run("ledger")).contains("no entries");
    }

    @Test
    void shouldAskAPersonBeforeAnOverpaymentAndBeforeARefund() {
        answer("no");
        assertThat(desk.run(REFUSED, "checkout 4 --paid cash --amount 500 --collected"))
                .contains("450.00 too much");
        assertThat(desk.run("ledger")).contains("no entries");

        answer("yes");
        assertThat(desk.run("checkout 4 --paid cash --amount 500")).doesNotContain("--reverse");

        answer("no");
        assertThat(desk.run(REFUSED, "checkout 4 --paid cash --amount 50")).contains("Record the refund?");
        assertThat(desk.run(REFUSED, "checkout 4 --paid cash")).contains("450.00 is booked as a refund");
        assertThat(desk.run("checkout 4 --paid cash --yes --json")).contains("\"dueCents\":0");
    }

    @Test
    void shouldNotAskWhenToldNotTo() {
        answer("no");

        assertThat(desk.run("checkout 4 --paid cash --amount 500 --yes"))
                .contains("refund of 450.00 due")
                .doesNotContain("yes");
    }

    @Test
    void shouldLetAPaperBidLoseOnALotBoughtAtOnceAfterItsBuyerWasCorrected() throws IOException {
        desk.run("correct fair-1/1 --paddle 5");

        assertThat(enterOnPaper(0, "1 6 50.01")).contains("comes too late", "buy-now price");
        assertThat(result("1")).contains("\"paddle\":5", "\"priceCents\":5000");
    }

    @Test
    void shouldNotAskAboutAPartOrTheRestOfWhatIsDue() {
        answer("no");
        desk.run("checkout 4 --paid cash --amount 20");
        desk.run("checkout 4 --paid card --amount 30");

        assertThat(desk.run(REFUSED, "checkout 4 --paid card --amount 30")).contains("owes nothing");
    }

    @Test
    void shouldLetAPaperBidLoseOnALotThatWasBoughtAtOnce() throws IOException {
        assertThat(enterOnPaper(0, "1 6 80")).contains("comes too late", "buy-now price");
        assertThat(result("1")).contains("\"paddle\":4", "\"priceCents\":5000");
    }

    @Test
    void shouldAnswerAPaperBidWithTheWinnersMaximumWithoutGivingItAway() throws IOException {
        desk.run("guests 6 Ed Roth");
        assertThat(enterOnPaper(0, "2 6 150\n2 8 90"))
                .contains("does not beat the maximum of", "does not beat line 1")
                .doesNotContain("200");
        assertThat(result("2")).contains("\"paddle\":5", "\"priceCents\":16000");

        String ledger = desk.run("ledger");
        enterOnPaper(0, "2 6 150\n2 8 90");
        assertThat(desk.run("ledger")).isEqualTo(ledger);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2 6 120", "2 4 150"})
    void shouldSayHowToReplaceAMistypedPaperBidThatHasRaisedThePrice(String corrected) throws IOException {
        desk.run("guests 6 Ed Roth");
        enterOnPaper(0, "2 6 150");

        assertThat(enterOnPaper(USAGE, corrected))
                .contains("150.00 by Ed Roth (6)", "not on this sheet", "reverse entries 2 and 3");
        assertThat(desk.run(USAGE, "ledger --reverse 3")).contains("Entry 2", "price of lot 2");
        desk.run("ledger --reverse 2");
        desk.run("ledger --reverse 3");
        enterOnPaper(0, corrected);

        assertThat(result("2"))
                .contains("\"paddle\":5", corrected.endsWith("120") ? "\"priceCents\":13000" : "\"priceCents\":16000");
    }

    @Test
    void shouldSayHowToReplaceAMistypedPaperBidThatHasWon() throws IOException {
        enterOnPaper(0, "3 4 21");

        assertThat(enterOnPaper(USAGE, "3 4 12")).contains("21.00 by paddle 4", "reverse entry 1");
        enterOnPaper(0, "3 4 21\n3 4 12");
    }

    @Test
    void shouldNameOnlyTheEntriesThatAMistypedPaperBidHasCaused() throws IOException {
        enterOnPaper(0, "3 4 15\n3 5 21");
        assertThat(enterOnPaper(USAGE, "3 4 12\n3 5 21")).contains("reverse entry 2.");

        desk.run("guests 6 Ed Roth");
        enterOnPaper(0, "2 6 150");
        enterOnPaper(0, "2 4 155");
        assertThat(enterOnPaper(USAGE, "2 6 120")).contains("reverse entries 4 and 5");
    }

    @Test
    void shouldAskForTheOtherBidsIfOnlyTheRepairedLineIsEntered() throws IOException {
        Files.writeString(folder.resolve("paper.txt"), "3 5 210\n3 4 25");
        desk.run("correct fair-1 --paper @paper.txt --yes");
        desk.run("ledger --reverse 1");

        assertThat(enterOnPaper(USAGE, "3 5 21")).contains("25.00 by paddle 4", "Add its line");
        enterOnPaper(0, "3 5 21\n3 4 25");
        assertThat(result("3")).contains("\"paddle\":4", "\"priceCents\":2500");
    }

    @Test
    void shouldGiveARepairedLineItsPlaceInATie() throws IOException {
        Files.writeString(folder.resolve("paper.txt"), "3 5 200\n3 4 20");
        desk.run("correct fair-1 --paper @paper.txt --yes");
        desk.run("ledger --reverse 1");

        enterOnPaper(0, "3 5 20\n3 4 20");
        assertThat(result("3")).contains("\"paddle\":5", "\"priceCents\":2000");
    }

    @Test
    void shouldCountALosingPaperBidAgainOnceTheResultThatBeatItIsReversed() throws IOException {
        desk.run("guests 6 Ed Roth");
        enterOnPaper(0, "2 6 150\n2 4 120");
        desk.run("ledger --reverse 2");
        desk.run("ledger --reverse 3");

        assertThat(enterOnPaper(USAGE, "2 4 120")).contains("Line 1 was entered before, but would now change");
        assertThat(desk.run("correct fair-1 --paper @paper.txt --yes")).contains("who now pays 130.00");
        assertThat(result("2")).contains("\"paddle\":5", "\"priceCents\":13000");

        String ledger = desk.run("ledger");
        assertThat(ledger).containsOnlyOnce("120.00");
        enterOnPaper(0, "2 4 120");
        assertThat(desk.run("ledger")).isEqualTo(ledger);
    }

    @Test
    void shouldGiveATieToTheMaximumAndTheLotToAHigherPaperBid() throws IOException {
        desk.run("guests 6 Ed Roth");
        assertThat(enterOnPaper(USAGE, "2 6 200")).contains("ten times");
        desk.run("correct fair-1 --paper @paper.txt --yes");
        assertThat(result("2")).contains("\"paddle\":5", "\"priceCents\":20000");

        enterOnPaper(0, "2 6 220");
        assertThat(result("2")).contains("\"paddle\":6", "\"priceCents\":22000");
    }

    @Test
    void shouldSellOnPaperOnlyFromTheReserveUpwards() throws IOException {
        assertThat(enterOnPaper(0, "4 5 90")).contains("is below the reserve").doesNotContain("300");
        assertThat(result("4")).isEmpty();

        answer("yes");
        enterOnPaper(0, "4 5 90\n4 4 300");
        assertThat(result("4")).contains("\"paddle\":4", "\"priceCents\":30000");
    }

    @Test
    void shouldAskAboutAPaperBidOfTheWinnerOrAgainstAMovedMaximum() throws IOException {
        answer("no");
        assertThat(enterOnPaper(REFUSED, "2 5 30")).contains("against their own");

        desk.program.interactive = false;
        desk.run("correct fair-1/2 --paddle 4");
        assertThat(enterOnPaper(USAGE, "2 5 30")).contains("check whose maximum it was", "--yes");
    }

    @Test
    void shouldLetALaterPaperBidWinAnUnsoldLotFromAnEarlierOne() throws IOException {
        assertThat(enterOnPaper(0, "3 4 8")).contains("entry 1:");
        assertThat(enterOnPaper(0, "3 5 9")).contains("entry 2:");
    }

    private String result(String lot) {
        return desk.run("results --json")
                .lines()
                .filter(line -> line.contains("\"itemId\":\"" + lot + "\""))
                .findFirst()
                .orElse("");
    }

    @Test
    void shouldKnowASellerByPaddleAndByName() {
        desk.run("guests 7 Di Voss");

        assertThat(desk.run("results --totals")).containsPattern("Di Voss +2 +70.00");
        assertThat(desk.confirm("correct fair-1/1 --paddle 7")).contains("Di Voss (7) is the seller of lot 1.");
    }

    @Test
    void shouldPrintNoBillThatDiffersFromTheCheckout() {
        desk.run("start lamp --house --duration 10s");
        desk.run("bid lamp 50 --as ada");
        desk.world.run(60_000);

        assertThat(desk.run(USAGE, "results --premium 10 --bills @bills.html")).contains("differ from the checkout");
        assertThat(folder.resolve("bills.html")).doesNotExist();
        assertThat(desk.run("results --premium 10")).contains("55.00");
    }
}
