package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.options.ExitCode.REFUSED;
import static org.gavel.node.options.ExitCode.USAGE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the desk follows the auctioneer's rules, and that {@code sale} shows what the desk has done. */
class RulesAfterTheCloseTest {
    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void beginASale() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(
                folder.resolve("lots.csv"),
                """
                lot,title,start price,increment,reserve,fixed price
                1,Lamp,50,5,,
                2,Sofa,200,10,500,
                3,Vase,10,5,,
                4,Ticket,,,,10
                """);
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        IntStream.rangeClosed(1, 4).forEach(paddle -> desk.run("guests " + paddle + " Guest" + paddle));
    }

    private void clerk(String... lines) {
        Stream.of(lines).forEach(line -> desk.run("clerk fair-1 " + line));
    }

    private void finishAfter(String... lines) {
        clerk(lines);
        clerk("close all");
        desk.world.run(5_000);
    }

    private String paper(int exitCode, String sheet, String options) throws IOException {
        Files.writeString(folder.resolve("paper.csv"), sheet);
        return desk.run(exitCode, ("correct fair-1 --paper @paper.csv " + options).strip());
    }

    private String lot(int number) {
        return desk.run("sale fair-1 --json").lines().toList().get(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--as stranger"})
    void shouldLetAPaperBidLoseThatIsLessThanAnIncrementHigher(String reader) throws IOException {
        clerk("#1 1 50", "close 1");

        assertThat(paper(0, "1 2 50.01", reader)).contains("the minimum bid was 55.00");

        assertThat(desk.run("results --json")).contains("\"paddle\":1", "\"priceCents\":5000");
    }

    @Test
    void shouldRankSuchABidBehindTheOneThatItHasNotBeaten() throws IOException {
        finishAfter("#1 1 50");
        paper(0, "1 2 50.01\n1 3 60", "");

        assertThat(desk.run("correct fair-1/1 --next-bidder")).contains("Guest1 (1) for 50.00");
        assertThat(desk.run("correct fair-1/1 --next-bidder")).contains("Guest2 (2) for 50.01");
    }

    @Test
    void shouldKeepTheAnswerOfAMaximumThatALaterLineOutbids() throws IOException {
        finishAfter("#1 1 max 100");
        paper(0, "1 2 70\n1 3 150", "");

        assertThat(desk.run("correct fair-1/1 --runner-up")).contains("Guest1 (1) for 75.00");
    }

    @Test
    void shouldSellAPassedLotAtTheMaximumAsAcceptDoes() throws IOException {
        finishAfter("#2 1 max 400");
        paper(0, "2 2 300", "");

        assertThat(desk.confirm("correct fair-1/2 --runner-up")).contains("Guest1 (1) for 400.00");
        assertThat(desk.confirm("correct fair-1/2 --next-bidder")).contains("Guest2 (2) for 300.00");
    }

    @Test
    void shouldNotSellAPassedLotAtItsLastBidForSomebodyWhoMayNotSeeTheMaximum() {
        finishAfter("#2 1 max 400", "desk close");

        assertThat(desk.run(REFUSED, "correct fair-1/2 --runner-up --yes --as stranger"))
                .contains("only the sale's clerks can see")
                .doesNotContain("400");
    }

    @Test
    void shouldNotLetTheMaximumOfABlockedGuestAnswer() throws IOException {
        finishAfter("#1 1 max 200");
        desk.run("guests --block 1 --yes");

        assertThat(paper(0, "1 2 70", "")).contains("70.00 by Guest2 (2) wins instead of Guest1 (1)");
    }

    @Test
    void shouldNotBringThatMaximumBackWhenTheGuestIsUnblockedDuringTheSale() throws IOException {
        clerk("#1 1 max 200", "close 1");
        desk.run("guests --block 1 --yes");
        desk.world.run(5_000);
        desk.run("guests --unblock 1");

        assertThat(paper(0, "1 2 70", "")).contains("70.00 by Guest2 (2) wins instead of Guest1 (1)");
    }

    @Test
    void shouldAskBeforeALineTakesAPaidLotOrGivesOneToAnUnknownPaddle() throws IOException {
        finishAfter("#1 1 50", "#3 2 10");
        desk.run("checkout 1 --paid cash --collected");
        String entries = desk.run("ledger");

        assertThat(paper(USAGE, "1 2 60", "")).contains("already collected", "already paid", "--yes");
        assertThat(paper(USAGE, "3 77 20", "")).contains("Paddle 77 has neither a name nor a bid");
        assertThat(paper(USAGE, "3 3 2000", "")).contains("at least ten times");
        assertThat(desk.run("ledger")).isEqualTo(entries);
        assertThat(paper(0, "1 2 60", "--yes")).contains("wins instead of Guest1 (1)");
    }

    @Test
    void shouldFollowTheHeaderOfAFileAndReadQuotedCells() throws IOException {
        finishAfter("#1 1 50", "#3 1 10");

        assertThat(paper(0, "Bidder,Lot,Bid\n2,3,70\n", "")).contains("lot 3 Vase: 70.00 by Guest2 (2) wins");
        assertThat(paper(0, "\"1\",\"4\",\"150\"\n", "")).contains("lot 1 Lamp: 150.00 by Guest4 (4) wins");
    }

    @Test
    void shouldShowThePresentResultsOfASaleAndMarkThem() {
        finishAfter("#1 1 50", "#3 1 10", "#4 1 buy", "#4 2 buy");
        desk.run("correct fair-1/1 --paddle 2 --price 70");
        desk.run("correct fair-1/2 --paddle 3 --price 500");
        desk.run("correct fair-1/3 --void");
        desk.run("correct fair-1/4/1 --void");

        assertThat(desk.run("sale fair-1"))
                .contains("3 of 4 lots sold")
                .containsPattern("Lamp +sold, corrected +70.00 +Guest2 \\(2\\)")
                .containsPattern("Sofa +sold, corrected +500.00 +Guest3 \\(3\\)")
                .containsPattern("Vase +voided +1")
                .containsPattern("Ticket +sold, corrected +10.00 each +1 ");
        assertThat(lot(1))
                .contains("\"state\":\"sold\"", "\"priceCents\":7000", "\"paddle\":2", "\"corrected\":true")
                .contains("\"hammerPriceCents\":5000", "\"hammerWinnerName\":\"Guest1 (1)\"");
        assertThat(lot(3)).contains("\"state\":\"passed\"", "\"voided\":true").doesNotContain("leader");
    }

    @Test
    void shouldShowACorrectionWhileTheSaleRunsUntilTheLotIsPutUpAgain() {
        clerk("#1 1 50", "close 1");
        desk.run("correct fair-1/1 --paddle 2");
        assertThat(lot(1)).contains("\"paddle\":2", "\"corrected\":true");

        desk.run("correct fair-1/1 --again");
        assertThat(lot(1)).contains("\"state\":\"open\"").doesNotContain("corrected");
    }
}
