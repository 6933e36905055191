package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.clerk.ClerkWorkflow;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes a clerk's ordinary slips against a simulated cluster, and repairs them. */
class ClerkSlipsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @BeforeEach
    void startTheCluster() throws IOException {
        program.opener = new SimulatedHouse(5)::open;
        Files.writeString(
                folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Lamp,40,\n2,Sofa,100,150\n3,Jam,2,\n");
    }

    private void sellTheLampAndBidOnTheSofa() {
        assertThat(program.run("sell", folder.resolve("lots.csv").toString(), "--way", "live", "--as", "clara"))
                .isZero();
        for (String command : new String[] {"47", "sold", "next", "48"}) {
            assertThat(clerk(command)).isZero();
        }
    }

    private int clerk(String command) {
        program.out.clear();
        program.err.clear();
        return program.run("clerk", "sale-1", command, "--as", "clara");
    }

    @Test
    void theHelpListsTheClerkCommandsOnce() {
        for (String[] arguments : List.of(new String[] {"clerk", "--help"}, new String[] {"help", "clerk"})) {
            program.out.clear();
            assertThat(program.run(arguments)).isZero();
            assertThat(String.join("\n", program.out))
                    .containsOnlyOnce("Clerk commands:")
                    .containsSubsequence("Clerk commands:", "reoffer 12", "Examples:");
        }
    }

    @Test
    void undoWithALotNeverChangesAnotherLot() {
        sellTheLampAndBidOnTheSofa();
        assertThat(clerk("undo 1")).isEqualTo(4);
        assertThat(String.join("\n", program.err)).contains("lot 1 is sold", "correct sale-1/1");
        clerk("once");
        assertThat(program.out).containsExactly("lot 2 Sofa, 100.00 by paddle 48: asking 110.00, going once");
    }

    @Test
    void aPersonIsAskedAboutAWordThatCouldMeanSomethingElse() {
        sellTheLampAndBidOnTheSofa();
        for (String slip : List.of(
                "end 2",
                "pause 2",
                "begin 3",
                "resume 2",
                "once 3",
                "desk Ben",
                "undo 48",
                "3 1 050",
                "undo 2 48",
                "withdraw 2 3",
                "withdraw 2 and 3",
                "49 120 130",
                "name 49 130")) {
            prompt(true, slip, "no");
            assertThat(program.err)
                    .as(slip)
                    .anyMatch(line -> line.endsWith("(yes/no)"))
                    .anyMatch(line -> line.equals(ClerkWorkflow.DECLINED));
        }
        for (String slip : List.of("extend 2 10", "49 max 120 130", "correct 1 48", "void 1 2")) {
            assertThat(clerk(slip)).as(slip).isEqualTo(2);
        }
        assertThat(clerk("undo because 48 only waved")).isZero();
        assertThat(program.out).containsExactly("took back the bid of 100.00 by paddle 48; lot 2 Sofa: asking 100.00");
    }

    @Test
    void aPaddleAfterUndoShowsHowToTakeBackItsBid() {
        sellTheLampAndBidOnTheSofa();
        prompt(true, "#2 undo 48", "no");
        assertThat(String.join("\n", program.err)).contains("#2 48 undo");
        assertThat(program.run("clerk", "sale-1", "#2 48 undo", "--as", "clara", "--yes"))
                .isZero();
    }

    private void prompt(boolean atTerminal, String... lines) {
        program.out.clear();
        program.err.clear();
        program.interactive = atTerminal;
        program.input = String.join("\n", lines);
        program.run("clerk", "sale-1", "--as", "clara");
        program.interactive = false;
    }

    @Test
    void aClerkAtATerminalIsAskedBeforeALikelySlip() {
        sellTheLampAndBidOnTheSofa();
        prompt(true, "49 1101", "no", "name 47 Anna", "74", "no", "47", "sold", "yes", "end", "");
        assertThat(program.err)
                .filteredOn(line -> line.endsWith("(yes/no)"))
                .containsExactly(
                        "1101.00 is at least ten times the asking price of 110.00. "
                                + "Record 1101.00 by paddle 49 on lot 2? (yes/no)",
                        "Paddle 74 was never handed out. Record 110.00 by paddle 74 on lot 2? (yes/no)",
                        "The reserve of lot 2 has not been reached. Sell it to Anna (47) for 110.00 anyway? (yes/no)",
                        "1 lot is still waiting, and a sale that has ended cannot continue. End the sale? (yes/no)");
        assertThat(program.out).contains("lot 2 Sofa, 110.00 by Anna (47): sold");
        assertThat(clerk("next")).isZero();
    }

    @Test
    void aScriptStopsAtADoubtAndSendsNothingAfterIt() {
        sellTheLampAndBidOnTheSofa();

        prompt(false, "49 200", "50 9000", "sold");

        assertThat(program.err)
                .singleElement()
                .asString()
                .contains("'50 9000' and the lines after it were not sent", "ten times", "--yes");
        assertThat(program.out).containsExactly("lot 2 Sofa, 200.00 by paddle 49: asking 220.00");
    }

    @Test
    void aScriptSellsBelowTheReserveWithAccept() {
        sellTheLampAndBidOnTheSofa();
        assertThat(clerk("sold")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("reserve of lot 2 has not been reached", "--yes");

        prompt(false, "accept", "next", "49", "sold", "end");

        assertThat(program.err).isEmpty();
        assertThat(program.out).endsWith("sale-1 is finished, 3 of 3 lots sold");
    }

    @Test
    void aQuestionStaysWhileTheClerkTypesOn() {
        sellTheLampAndBidOnTheSofa();

        prompt(true, "49 1100", "50 1200", "sold", "yes");

        assertThat(program.err)
                .contains("One more bid waits for your answer.", "'sold' was not sent. " + ClerkWorkflow.ANSWER_FIRST);
        assertThat(String.join("\n", program.out))
                .containsSubsequence("1100.00 by paddle 49", "1200.00 by paddle 50")
                .doesNotContain(": sold");
    }

    @Test
    void aPaddleThatHasWaitedBidsThePriceOfItsTurnOnceThatIsConfirmed() {
        sellTheLampAndBidOnTheSofa();

        prompt(true, "49 1100", "50", "51", "52 115", "no", "yes");

        assertThat(program.err)
                .contains(
                        "The asking price has risen from 110.00 while this bid waited. Record 120.00 by paddle 51 on lot 2? (yes/no)")
                .anyMatch(line -> line.startsWith("paddle 52: 115.00 is not enough"));
        assertThat(String.join("\n", program.out)).containsSubsequence("110.00 by paddle 50", "120.00 by paddle 51");
    }

    @Test
    void aMaximumIsComparedWithTheReserveToo() throws IOException {
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Rug,20,500\n");
        program.run("sell", folder.resolve("lots.csv").toString(), "--way", "silent", "--each", "1h", "--as", "clara");

        assertThat(clerk("#1 22 max 400")).isZero();
        assertThat(clerk("#1 23 max 5000")).isEqualTo(2);
    }

    @Test
    void theRoomMayOpenLowAndBidHalfAnIncrement() {
        sellTheLampAndBidOnTheSofa();
        assertThat(clerk("49 105")).isEqualTo(2);

        prompt(true, "49 105", "yes", "50 105", "accept", "next", "50 1", "yes", "sold");

        assertThat(program.err)
                .filteredOn(line -> line.endsWith("(yes/no)"))
                .containsExactly(
                        "105.00 is below the asking price of 110.00. Record 105.00 by paddle 49 on lot 2? (yes/no)",
                        "1.00 is below the start price of 2.00. Record 1.00 by paddle 50 on lot 3? (yes/no)");
        assertThat(program.out).contains("lot 2 Sofa, 105.00 by paddle 49: sold", "lot 3 Jam, 1.00 by paddle 50: sold");
    }

    @Test
    void thePromptCorrectsVoidsAndNamesThroughTheLedger() {
        sellTheLampAndBidOnTheSofa();
        prompt(
                false,
                "correct sale-1/1 --paddle 48 --price 45",
                "void 3",
                "accept",
                "void 2 because she left",
                "next",
                "passed",
                "end",
                "name 48 Ben");
        assertThat(program.err).singleElement().asString().contains("lot 3 of 'lots' is not sold yet");
        program.out.clear();
        program.run("checkout", "48", "--json");
        assertThat(String.join("", program.out)).contains("\"owedCents\":4500", "Ben");
    }

    @Test
    void aPaddleKeepsItsNameInTheNextSale() {
        program.opener = new SimulatedHouse(8)::open;
        sellTheLampAndBidOnTheSofa();
        clerk("name 47 Anna");
        program.run(
                "sell",
                folder.resolve("lots.csv").toString(),
                "--way",
                "silent",
                "--each",
                "1h",
                "--name",
                "tables",
                "--as",
                "clara");
        program.out.clear();
        program.run("clerk", "tables-2", "bid 3 47 5", "--as", "clara");
        assertThat(program.out).containsExactly("lot 3 Jam, 5.00 by Anna (47): asking 5.50");
    }
}
