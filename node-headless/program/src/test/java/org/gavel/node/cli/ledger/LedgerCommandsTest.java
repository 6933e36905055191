package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.cli.sale.Transcript;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ledger's commands against simulated nodes. Paddle 47 has bought lot 1, and paddle 48 came second. */
class LedgerCommandsTest {
    private final Program program = new Program();
    private final World world = new World(1).startNodes(5);

    @TempDir
    Path folder;

    @BeforeEach
    void sellTheFirstLot() throws IOException {
        program.opener = new SimulatedHouse(world)::open;
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Lamp,40,\n2,Sofa,100,777\n");
        succeed("sell @lots.csv --way live --name Evening --premium 10 --currency EUR");
        clerk("evening-1", "48 50", "47 60", "sold");
    }

    /** Runs a command, in which {@code @name} stands for a file in the test's folder. */
    private int run(String command) {
        program.out.clear();
        program.err.clear();
        return program.run(Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    private List<String> succeed(String command) {
        assertThat(run(command)).as("%s: %s", command, program.err).isZero();
        return List.copyOf(program.out);
    }

    private void clerk(String sale, String... commands) {
        Arrays.stream(commands).forEach(command -> succeed("clerk --yes " + sale + " " + command));
    }

    private List<JsonObject> json(String command) {
        return succeed(command + " --json").stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private void assertBill(String command, long owedCents, long dueCents, boolean paid) {
        assertThat(json(command)).singleElement().satisfies(bill -> {
            assertThat(bill.get("owedCents").getAsLong()).isEqualTo(owedCents);
            assertThat(bill.get("dueCents").getAsLong()).isEqualTo(dueCents);
            assertThat(bill.get("paid").getAsBoolean()).isEqualTo(paid);
        });
    }

    @Test
    void shouldEraseNamesOnlyAfterTheSaleAndAConfirmation() {
        succeed("guests 47 Anna Berger");
        assertThat(run("erase-names --yes")).isNotZero();
        assertThat(program.err.toString()).contains("'lots' is still running");
        clerk("evening-1", "next", "passed");
        // The sale's nodes keep its log for a client that has not acknowledged the end.
        SimulatedClient away = world.newClient("away");
        world.runUntil(away.join("evening-1")::isDone, 10_000);
        world.cut(away.host(), world.active("evening-1").host());
        world.network().withoutDetours();
        run("clerk evening-1 end --yes");
        assertThat(run("erase-names")).isNotZero();
        assertThat(program.err.toString()).contains("1 bill is unpaid", "results --save", "--yes");

        assertThat(run("erase-names --yes")).isNotZero();
        assertThat(program.err.toString()).contains("has just ended");
        world.run(60_000);
        succeed("erase-names --yes");
        assertThat(program.out.toString()).contains("Erased on: ", "What remains:");
        assertThat(succeed("checkout 47").toString())
                .contains("Guest ", "66.00 EUR")
                .doesNotContain("Berger");
        assertThat(json("erase-names --yes").get(0).getAsJsonArray("confirmed")).hasSize(5);
    }

    @Test
    void shouldCorrectALotAndCheckOutItsBuyerAfterTheSale() {
        clerk("evening-1", "next", "passed");
        run("clerk evening-1 end --yes");
        new Transcript(program)
                .check(
                        """
                $ correct evening-1/1 --paddle 48 --price 70 --reason misheard
                entry 1: corrected evening-1/1 (hammer price 60.00 EUR): sold to paddle 48 for 70.00 EUR
                $ guests 48 Anna Berger
                entry 2: named paddle 48 as Anna Berger
                $ charge 48 20 Raffle tickets
                entry 3: charged Anna Berger (48) 20.00 EUR for Raffle tickets
                $ checkout
                BIDDER            ITEMS  TO PAY     STATUS
                Anna Berger (48)  1      97.00 EUR  unpaid
                1 unpaid bill, 97.00 EUR due
                $ checkout 48 --paid cash --collected
                Bill for Anna Berger (48)
                ITEM         TITLE           PRICE      PREMIUM   AMOUNT     COLLECTED
                evening-1/1  Lamp            70.00 EUR  7.00 EUR  77.00 EUR  yes
                entry 3      Raffle tickets                       20.00 EUR
                Paid 97.00 EUR (cash, entry 4)
                Total 97.00 EUR: paid, collected
                $ checkout 48 --paid card
                ! Anna Berger (48) has already paid; take no money
                [4]
                $ checkout 47
                paddle 47 owes nothing
                $ results
                ITEM  TITLE  PRICE      BIDDER            STATUS                AT THE HAMMER
                1     Lamp   70.00 EUR  Anna Berger (48)  corrected             60.00 EUR by paddle 47
                2     Sofa                                not sold: nobody bid

                BIDDER            ITEMS  TO PAY     STATUS
                Anna Berger (48)  1      97.00 EUR  paid, collected
                Raised 97.00 EUR: paid (cash) 97.00 EUR
                """);
        assertThat(succeed("ledger").get(0)).contains("corrected evening-1/1").endsWith("reason: misheard");
    }

    @Test
    void shouldKeepTheTotalAndShowWhatRemainsDue() {
        assertBill("checkout 47", 6_600, 6_600, false);
        assertBill("checkout 47 --paid card --amount 16", 6_600, 5_000, false);
        assertBill("checkout 47 --paid cash", 6_600, 0, true);
        assertBill("checkout 47 --undo-payment", 6_600, 5_000, false);
        assertThat(run("correct evening-1/1 --void")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("would be due a refund");
        succeed("correct evening-1/1 --void --yes");
        assertBill("checkout 47", 0, -1_600, true);
    }

    @Test
    void shouldSellToTheRunnerUpAndReverseThatEntry() {
        succeed("correct evening-1/1 --runner-up");
        assertBill("checkout 48", 5_500, 5_500, false);
        assertThat(json("results").get(0).get("hammerPriceCents").getAsLong()).isEqualTo(6_000);
        succeed("ledger --reverse 1");
        assertBill("checkout 47", 6_600, 6_600, false);
        assertThat(json("ledger"))
                .extracting(entry -> entry.get("reversed").getAsBoolean())
                .containsExactly(true, false);
    }

    @Test
    void shouldBillTheSecondSaleOfALotThatWasPutUpAgain() {
        succeed("correct evening-1/1 --again");
        assertThat(json("results")).isEmpty();
        clerk("evening-1", "next 1", "48 45", "sold");
        assertBill("checkout 48", 4_950, 4_950, false);
        assertBill("checkout 47", 0, 0, true);
    }

    @Test
    void shouldKeepCurrenciesApartAndLeaveARehearsalOut() {
        clerk("evening-1", "end");
        assertThat(succeed("results")).anyMatch(line -> line.matches("2 +Sofa +not sold: never offered"));
        succeed("sell @lots.csv --way live --name Tokyo --currency JPY");
        clerk("tokyo-2", "47 300", "sold");

        assertThat(json("checkout 47"))
                .extracting(bill -> bill.get("owedCents").getAsLong())
                .containsExactly(6_600L, 30_000L);
        assertThat(succeed("checkout")).endsWith("2 unpaid bills, 66.00 EUR and 300 JPY due");
        succeed("ledger --exclude tokyo-2");
        assertBill("checkout 47", 6_600, 6_600, false);
    }

    @Test
    void shouldRecordNothingForAnUnclearCommand() {
        for (String unclear : List.of(
                "correct evening-1/1",
                "correct evening-1/1 --void --price 5",
                "correct evening-1 --void",
                "checkout --paid cash",
                "checkout 47 --amount 5",
                "checkout 47 --paid cheque",
                "guests 47")) {
            assertThat(run(unclear)).as(unclear).isEqualTo(2);
        }
        for (String refused : List.of("correct evening-1/9 --void", "correct evening-1/2 --void", "checkout 99")) {
            assertThat(run(refused)).as(refused).isEqualTo(4);
        }
        program.interactive = true;
        program.input = "no\n";
        assertThat(run("correct evening-1/1 --paddle 74")).isEqualTo(4);
        assertThat(run("correct evening-1/1 --price 6000")).isEqualTo(4);
        program.environment = Map.of("GAVEL_CONFIG", "none", "GAVEL_PAID", "cash");
        succeed("checkout 47");
        assertThat(json("ledger")).isEmpty();
    }

    @Test
    void shouldPrintCardsForAnImportedGuestListWithoutTheReserve() throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "Name,Paddle\nAnna Berger,47\nBo Lind,7\n");
        succeed("guests --import @guests.csv");
        succeed("ledger --title Gala");
        succeed("cards --paddles @paddles.html --lots @lots.html");

        assertThat(folder.resolve("paddles.html"))
                .content(StandardCharsets.UTF_8)
                .containsSubsequence("Gala", ">7<", "Bo Lind", ">47<", "Anna Berger");
        assertThat(folder.resolve("lots.html"))
                .content(StandardCharsets.UTF_8)
                .contains("Sofa", "EUR\u00a0100.00")
                .doesNotContain("777");
    }

    @Test
    void shouldAskBeforeReplacingAFileThatGavelDidNotWrite() throws IOException {
        String list = Files.readString(folder.resolve("lots.csv"));

        assertThat(run("results --bills @bills.pdf")).isEqualTo(2);
        assertThat(run("results --save @results.ods")).isEqualTo(2);
        program.interactive = true;
        program.input = "no\n";
        assertThat(run("results --bills @bills.html --save @lots.csv")).isEqualTo(4);
        assertThat(program.err.toString()).contains("Gavel did not write it");
        assertThat(folder.toFile().list()).containsExactly("lots.csv");
        assertThat(folder.resolve("lots.csv")).hasContent(list);

        program.interactive = false;
        succeed("results --save @lots.csv --yes");
        succeed("results --save @lots.csv");
        assertThat(folder.resolve("lots.csv")).content(StandardCharsets.UTF_8).contains("paddle 47");
    }

    @Test
    void shouldRefundAPartOfWhatWasOverpaid() {
        succeed("checkout 47 --paid cash");
        succeed("correct evening-1/1 --void --yes");
        succeed("charge 47 16 Dinner");
        assertBill("checkout 47 --paid cash --amount 20 --yes", 1_600, -3_000, true);

        assertThat(run("checkout 47 --paid cash --amount 31")).isEqualTo(4);
        assertThat(program.err.toString()).contains("refund of only 30.00 EUR");

        succeed("charge 47 500 Tea --currency JPY");
        assertThat(run("checkout 47 --paid cash --amount 10")).isEqualTo(4);
        succeed("checkout 47 --paid cash --amount 200 --currency JPY");
        assertThat(json("checkout 47 --paid cash --amount 30 --currency EUR --yes"))
                .extracting(bill -> bill.get("dueCents").getAsLong())
                .containsExactly(0L, 30_000L);
    }

    @Test
    void shouldSaveUnderAnyNameThatPromisesNoOtherFormat() {
        succeed("results --save @r.txt --bills @bills");
        succeed("results --save @r.txt --bills @bills");

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("lots.csv", "r.txt", "bills");
        assertThat(folder.resolve("r.txt")).content(StandardCharsets.UTF_8).contains("Lamp", "paddle 47");
        assertThat(folder.resolve("bills")).content(StandardCharsets.UTF_8).contains("<html", "Lamp");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Windows has no pipes among its files")
    void shouldWriteIntoAPipeInsteadOfReplacingIt() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();
        try {
            program.interactive = true;
            succeed("results --save @pipe");

            assertThat(Files.isRegularFile(pipe)).isFalse();
            assertThat(reader.getInputStream()).asString(StandardCharsets.UTF_8).contains("Lamp", "paddle 47");
        } finally {
            reader.destroy();
        }
    }

    @Test
    void shouldRefuseAScriptThatWouldReplaceAForeignFile() throws IOException {
        Files.writeString(folder.resolve("r.csv"), "my notes");

        assertThat(run("results --save @r.csv")).isEqualTo(2);

        assertThat(program.err.toString()).contains("Gavel did not write it", "--yes");
        assertThat(folder.resolve("r.csv")).hasContent("my notes");
    }

    @Test
    void shouldKeepSavedResultsWhenAClusterWithoutQuorumReplacesThem() {
        succeed("results --save @r.csv");
        world.livingNodes().stream().skip(1).forEach(SimulatedNode::powerOff);
        world.run(30_000);

        assertThat(run("results --save @r.csv")).isEqualTo(5);

        assertThat(program.err.toString()).contains("read-only", "r.csv.1.bak");
        assertThat(folder.resolve("r.csv")).content(StandardCharsets.UTF_8).contains("possibly incomplete");
        assertThat(folder.resolve("r.csv.1.bak"))
                .content(StandardCharsets.UTF_8)
                .contains("paddle 47")
                .doesNotContain("incomplete");
    }

    @Test
    void shouldAdmitASecondDeskAfterTheSaleByFollowingTheAdvice() {
        assertThat(run("checkout --admit 00000000000000a1")).isEqualTo(4);
        clerk("evening-1", "desk close", "end");
        world.run(60_000);

        assertThat(run("checkout 47 --paid cash --as dora")).isEqualTo(4);
        Matcher advice = Pattern.compile("'(checkout --admit \\w+)'").matcher(program.err.toString());
        assertThat(advice.find()).as("%s", program.err).isTrue();
        assertThat(run(advice.group(1) + " --as dora")).isEqualTo(4);
        assertThat(run("checkout --admit dora")).isEqualTo(2);
        assertThat(program.err.toString()).contains("desk ID");

        assertThat(succeed(advice.group(1))).singleElement().asString().contains("checkout");
        assertBill("checkout 47 --paid cash --as dora", 6_600, 0, true);
    }
}
