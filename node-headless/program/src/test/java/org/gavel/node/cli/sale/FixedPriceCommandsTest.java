package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Terminal;
import org.gavel.node.server.auction.Auctioneer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sells tickets and an appeal through the terminal, against simulated nodes. */
class FixedPriceCommandsTest {
    private static final String HEADER = "lot,title,start price,fixed price,quantity,value\n";

    @TempDir
    Path folder;

    private Terminal terminal;

    @BeforeEach
    void writeTheList() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), HEADER + "1,Appeal,,50,,\n2,Ticket,,10,5,8\n3,Sofa,100,,,\n");
    }

    private String clerk(int exitCode, String line) {
        return terminal.run(exitCode, "clerk eve-1 --yes --as clara " + line);
    }

    @Test
    void shouldPreviewTheList() {
        assertThat(terminal.run("lots @lots.csv"))
                .containsPattern("1 +Appeal +50.00 +unlimited")
                .containsPattern("2 +Ticket +10.00 +5 +8.00");
        assertThat(terminal.run("lots @lots.csv --json"))
                .contains("\"fixedPriceCents\":1000,\"quantity\":5,\"valueCents\":800");
    }

    @Test
    void shouldSellTicketsToPaddlesAndBiddersUntilNoneIsLeft() {
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h --premium 10");
        assertThat(clerk(0, "#2 5 buy")).isEqualTo("paddle 5 bought one; lot 2 Ticket: 10.00 each, 1 sold, 4 left");
        assertThat(terminal.run("bid eve-1/2 --buy-now --count 2 --as ben"))
                .startsWith("you bought 2 of eve-1/2 for 20.00");
        assertThat(terminal.run(4, "bid eve-1/2 15 --as ben")).contains("takes no bids");
        assertThat(clerk(2, "#2 5 15")).contains("#2 5 buy");
        assertThat(clerk(2, "#3 5 8 buy")).contains("only one paddle can buy it");

        assertThat(clerk(4, "#2 5, 8 13 buy"))
                .containsSubsequence("paddle 5 bought", "paddle 8 bought", "none left", "paddle 13: lot 2 is sold out");
        assertThat(terminal.run(4, "bid eve-1/2 --buy-now --as ben --json")).contains("\"reasonCode\":\"sold-out\"");
        assertThat(terminal.run("sale eve-1 --as ben")).containsPattern("2 +Ticket +sold out +10.00 each .* 5 +0 +2\n");
        assertThat(terminal.run("results --as clara"))
                .containsPattern("2/4 +Ticket .*10.00")
                .doesNotContain("11.00");
    }

    private void beginSilentSale() {
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h");
    }

    @Test
    void shouldShowTheRightFormInPlaceOfRenamingAGuest() {
        beginSilentSale();
        clerk(0, "name 8 Anna");
        assertThat(clerk(2, "#2 8 x3 buy")).contains("'#2 8 8 buy'");
        assertThat(clerk(2, "#2 8 refund")).contains("'#2 8 undo'");
        assertThat(clerk(2, "#3 8 maxx 80")).contains("'#3 8 max 200'");
        assertThat(clerk(2, "2 8 buy")).endsWith("#2 8 buy");
        assertThat(clerk(2, "#3 8 Bert")).contains("'name 8 NAME'");
        assertThat(terminal.run("guests --as clara")).contains("Anna");
    }

    @Test
    void shouldUndoOnlyATicketThatThePaddleStillHolds() {
        beginSilentSale();
        clerk(0, "#2 101 101 buy");
        terminal.confirm("correct eve-1/2/2 --paddle 102 --as clara");
        assertThat(clerk(0, "#2 101 undo")).startsWith("took back the purchase by paddle 101");
        assertThat(terminal.run("checkout 102 --as clara")).contains("2/2");
        clerk(4, "#2 101 undo");
        assertThat(clerk(0, "#2 102 undo"))
                .startsWith("took back the purchase by paddle 102")
                .endsWith("5 left");
    }

    @Test
    void shouldSellAVoidedSeatAgain() {
        beginSilentSale();
        clerk(0, "#2 1 2 3 4 5 buy");
        clerk(0, "void 2/3");
        assertThat(clerk(0, "#2 6 buy")).endsWith("5 sold, none left");
        assertThat(terminal.run("results --as clara")).containsPattern("2/3 .*void");
        assertThat(terminal.confirm("ledger --reverse 1 --as clara")).contains("Restoring 2/3 oversells lot 2");
        assertThat(clerk(4, "#2 7 buy")).contains("sold out");
        assertThat(terminal.run("sale eve-1")).contains("6 sold, 1 too many");
        assertThat(clerk(0, "#2 6 undo")).endsWith("5 sold, none left");
    }

    @Test
    void shouldAskAPersonBeforeAVoidedSeatOversellsItsLot() {
        beginSilentSale();
        clerk(0, "#2 1 2 3 4 5 buy");
        clerk(0, "void 2/3");
        clerk(0, "void 2/4");
        clerk(0, "#2 6 buy");
        terminal.program.interactive = true;
        terminal.program.input = "no\n";

        terminal.run("ledger --reverse 2 --as clara");
        assertThat(terminal.run(4, "ledger --reverse 1 --as clara")).contains("Restoring 2/3 oversells lot 2");
        assertThat(terminal.run(4, "correct eve-1/2/3 --paddle 1 --as clara")).contains("oversells lot 2");
        assertThat(terminal.run("sale eve-1")).doesNotContain("too many");
        terminal.run("ledger --reverse 1 --yes --as clara");
    }

    @Test
    void shouldNameOnlyTheCorrectedPriceWhenATicketIsUndone() {
        beginSilentSale();
        clerk(0, "#2 5 buy");
        clerk(0, "correct 2/1 price 7");
        terminal.run("checkout 5 --paid cash --as clara");

        assertThat(clerk(0, "#2 undo")).contains("A refund of 7.00 is due").doesNotContain("for 10.00");
    }

    @Test
    void shouldLetAnotherGuestWithTheNumberOfAMergedPaddleBid() {
        terminal = new Terminal(9, folder);
        terminal.run("guests 4 Anna --as clara");
        terminal.run("guests 5 Bert --as clara");
        terminal.run("guests --merge 5 --into 4 --as clara");
        beginSilentSale();
        clerk(0, "#3 4 100");
        assertThat(clerk(4, "#3 5 200")).contains("same bill");
        terminal.run("sell @lots.csv --name day --as clara --way live");
        terminal.run("clerk day-2 --as clara name 5 Bert");
        terminal.run("clerk day-2 --as clara 5 buy");

        assertThat(clerk(0, "name 5 Carl")).contains("the bills are separate");

        assertThat(clerk(0, "#3 5 200")).contains("200.00 by Carl (5)");
    }

    @Test
    void shouldUndoOneTicketOfSeveralAndNameTheRefund() {
        beginSilentSale();
        terminal.run("bid eve-1/2 --buy-now --count 4 --as ben");
        terminal.run("checkout ben --paid cash --as clara");
        assertThat(clerk(0, "#2 undo")).contains("by ben (501);", "3 sold, 2 left", "A refund of 10.00 is due to ben");
    }

    @Test
    void shouldNotLetThePaddlesOfOneBillOutbidEachOther() {
        beginSilentSale();
        clerk(0, "name 4 Anna");
        clerk(0, "name 5 Bert");
        terminal.run("guests --merge 5 --into 4 --as clara");
        clerk(0, "#3 7 100");
        clerk(0, "#3 4 max 300");
        assertThat(clerk(4, "#3 5 max 200")).contains("paddle 4 is on the same bill");
        assertThat(clerk(4, "#3 5 250")).isEqualTo(clerk(4, "#3 5 350"));
        assertThat(clerk(0, "#3 5 max 400")).contains("110.00 by Bert (5)");
        assertThat(terminal.run("sale eve-1 --json --as clara")).containsPattern("runnerUp[^}]*\"paddle\":7");
        assertThat(clerk(0, "#3 6 350")).contains("outbid at once", "by Bert (5)");
        terminal.run("ledger --reverse 1 --as clara");
        assertThat(clerk(0, "#3 4 max 500")).containsPattern("4[1-9]\\d.00 by Anna");
    }

    @Test
    void shouldLeaveAChargeWithItsPaddleWhenAMergeIsReversed() {
        terminal.run("guests 4 Anna --as clara");
        terminal.run("guests 5 Bert --as clara");
        terminal.run("guests --merge 5 --into 4 --as clara");
        terminal.run("charge 5 12 Raffle --as clara");
        assertThat(terminal.run("checkout 4 --as clara")).contains("Raffle");
        terminal.confirm("ledger --reverse 3 --as clara");
        assertThat(terminal.run("checkout 5 --as clara")).contains("Raffle");
        assertThat(terminal.run("checkout 4 --as clara")).doesNotContain("Raffle");
    }

    @Test
    void shouldCorrectATicketToThePersonWhoIsNamedOnAJointBill() {
        beginSilentSale();
        clerk(0, "name 4 Anna");
        clerk(0, "name 5 Bert");
        terminal.run("guests --merge 5 --into 4 --as clara");
        clerk(0, "#2 9 buy");
        terminal.run("correct eve-1/2/1 --guest Bert --as clara");
        assertThat(clerk(0, "#2 5 undo")).startsWith("took back the purchase by Bert (5)");
    }

    @Test
    void shouldRepairSlipsBeforeAndAfterTheEnd() {
        terminal.run("sell @lots.csv --name eve --as clara --way live");
        assertThat(clerk(0, "5 8 13 buy --json").lines())
                .hasSize(3)
                .allMatch(line -> line.contains("\"type\":\"buy-now\""));
        assertThat(clerk(0, "8 undo")).startsWith("took back the purchase by paddle 8;");
        assertThat(clerk(4, "passed")).contains("lot 1 has sold 2");
        assertThat(clerk(0, "sold")).isEqualTo("lot 1 Appeal: sold, 2 sold");
        clerk(0, "end");

        clerk(0, "correct 1/3 paddle 5");
        terminal.run("correct eve-1/1/1 --price 70 --as clara");
        assertThat(terminal.run("checkout 5 --as clara")).contains("120.00");
    }

    @Test
    void shouldKeepThePurchasesOfAWithdrawnLotUntilTheSaleIsCancelled() {
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h");
        clerk(0, "#1 5 buy");
        clerk(0, "#2 5 buy");
        assertThat(clerk(0, "withdraw 2")).endsWith("its purchases stay on the bills");
        assertThat(terminal.run("checkout 5 --as clara")).contains("60.00");

        terminal.run("cancel eve-1 --as clara --yes");
        assertThat(terminal.run("sale eve-1")).contains("finished");
    }

    @Test
    void shouldKeepThePurchasesWhenTheNamesAreErased() {
        terminal.run("sell @lots.csv --name eve --as clara --way live");
        clerk(0, "name 5 Zenobia");
        clerk(0, "5 5 buy");
        clerk(0, "sold");
        clerk(0, "end");
        terminal.world.run(Auctioneer.LINGER_MS * 2);
        terminal.run("erase-names --as clara --yes");

        assertThat(terminal.run("checkout 5 --as clara")).contains("100.00").doesNotContain("Zenobia");
        assertThat(terminal.run("sale eve-1 --json"))
                .contains("\"lot\":\"1/2\"")
                .doesNotContain("Zenobia");
    }

    @Test
    void shouldChangeTheOfferButNotBelowTheNumberSold() throws IOException {
        terminal.run("sell @lots.csv --name eve --as clara --way silent --each 1h");
        clerk(0, "#2 5 8 13 buy");
        Files.writeString(folder.resolve("new.csv"), HEADER + "2,Ticket,,10,2,8\n");
        assertThat(terminal.run(4, "sell @new.csv --into eve-1 --as clara")).contains("a quantity of at least 3");

        Files.writeString(folder.resolve("new.csv"), HEADER + "2,Ticket,,12,9,7\n");
        assertThat(terminal.run("sell @new.csv --into eve-1 --as clara"))
                .contains(
                        "the value becomes 7.00; the fixed price becomes 12.00 for further purchases; the quantity becomes 9");
        assertThat(clerk(0, "#2 5 buy")).endsWith("12.00 each, 4 sold, 5 left");
    }
}
