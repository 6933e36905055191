package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the questions and warnings that follow a likely slip at the checkout, against simulated nodes. */
class DeskSlipsTest {
    private static final int REFUSED = 4;

    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void closeASale() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,buy now,seller\n1,Lamp,10,50,7\n2,Sofa,20,,Di Voss\n3,Cake,5,,\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        Stream.of("#1 4 buy", "#2 5 max 200", "close all").forEach(line -> desk.run("clerk fair-1 " + line));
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
    void shouldWarnAScriptOfAnOverpaymentAndOfARefund() {
        assertThat(desk.run("checkout 4 --paid cash --amount 500 --json"))
                .contains("\"dueCents\":-45000", "owes 50.00, so 500.00 is 450.00 too much", "'ledger --reverse 1'");
        assertThat(desk.program.out).hasSize(1);

        assertThat(desk.run("checkout 4 --paid cash --amount 50"))
                .contains("50.00 is booked as a refund", "'ledger --reverse 2'");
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
    void shouldStillWarnWhenToldNotToAsk() {
        answer("no");

        assertThat(desk.run("checkout 4 --paid cash --amount 500 --yes"))
                .contains("450.00 too much", "'ledger --reverse 1'");
    }

    @Test
    void shouldDoubtAPaperBidOnALotBoughtAtOnceAfterItsBuyerWasCorrected() throws IOException {
        desk.run("correct fair-1/1 --paddle 5");
        answer("no");

        assertThat(enterOnPaper(REFUSED, "1 6 50.01")).contains("buy-now price");
    }

    @Test
    void shouldNotAskAboutAPartOrTheRestOfWhatIsDue() {
        answer("no");
        desk.run("checkout 4 --paid cash --amount 20");
        desk.run("checkout 4 --paid card --amount 30");

        assertThat(desk.run(REFUSED, "checkout 4 --paid card --amount 30")).contains("owes nothing");
    }

    @Test
    void shouldDoubtAPaperBidOnALotThatWasBoughtAtOnce() throws IOException {
        answer("no");
        assertThat(enterOnPaper(REFUSED, "1 6 50.01")).contains("buy-now price");

        desk.program.interactive = false;
        assertThat(enterOnPaper(0, "1 6 50.01")).contains("buy-now price", "entry 1:");
    }

    @Test
    void shouldDoubtAPaperBidThatAMaximumMayHaveBeatenWithoutGivingItAway() throws IOException {
        answer("no");
        assertThat(enterOnPaper(REFUSED, "2 6 30"))
                .contains("may have had a higher maximum")
                .doesNotContain("200");
        assertThat(enterOnPaper(REFUSED, "2 5 30")).contains("against their own");

        assertThat(enterOnPaper(0, "3 4 8")).contains("entry 1:");
        assertThat(enterOnPaper(0, "3 5 9")).contains("entry 2:");
    }

    @Test
    void shouldKnowASellerByPaddleAndByName() {
        desk.run("guests 7 Di Voss");

        assertThat(desk.run("results --totals")).containsPattern("Di Voss +2 +70.00");
        assertThat(desk.run("correct fair-1/1 --paddle 7")).contains("Di Voss (7) is the seller of lot 1.");
    }
}
