package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;
import static org.gavel.node.process.ProcessCluster.await;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.process.Terminal.Output;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an evening on five real nodes in which the clerks make the usual mistakes and repair them with the program's
 * commands. The power fails during the silent sale and after the checkout, and the manager crashes while two desks take
 * payments. Every bill must equal a ledger that is kept outside.
 */
@Tag("release")
class EveningOfMistakesIT {
    private static final int NODES = 5;
    private static final String EUR = "EUR";
    private static final String YEN = "JPY";
    private static final String ANNA = "Anna Berger";
    private static final String BEN = "Ben Roth";
    private static final String CEM = "Cem Kaya";
    private static final String DORA = "Dora Lind";
    private static final String EVA = "Eva Stein";
    private static final String FINN = "Finn Olsen";
    private static final String GUS = "Gus Weber";

    @TempDir
    Path home;

    private final List<LocalNode> nodes = new ArrayList<>();
    private final PaperLedger paper = new PaperLedger();
    private ProcessCluster cluster;
    private Terminal clara;
    private Terminal otto;
    private String live;
    private String silent;

    @Test
    void shouldBillEveryGuestAsThePaperLedgerDoes() throws Exception {
        try (ProcessCluster processes = new ProcessCluster()) {
            cluster = processes;
            clara = new Terminal(cluster, home, "clara");
            otto = new Terminal(cluster, home, "otto");
            for (int i = 0; i < NODES; i++) {
                nodes.add(cluster.startOne(
                        List.of("--data", home.resolve("disk" + i).toString())));
            }
            awaitNodes();
            prepareAndRehearse();
            sellLive();
            repairDuringTheLiveSale();
            endTheLiveSale();
            sellSilently();
            sellInYen();
            correctAndCharge();
            compareBills();
            checkOutDuringAFailover();
            compareBills();
            cutThePower();
            compareBills();
            correctOnTheNextDay();
            compareBills();
            checkTheRecordAndTheFiles();
        }
    }

    private void prepareAndRehearse() throws IOException {
        write("guests.csv", "Paddle,Name", "11," + ANNA, "12,Ben Rot", "14," + CEM, "15," + DORA);
        clara.run("guests --import guests.csv");
        clara.run("ledger --title \"Spring Gala\"");
        write("twice.csv", "Lot,Title,Start price", "1,Lamp,10", "1,Sofa,20");
        clara.expect(ExitCode.USAGE, "lots twice.csv");
        clara.expect(ExitCode.USAGE, "sell twice.csv --way live");

        // The cluster has room for one sale, so the rehearsal starts only if the refused list holds no nodes.
        write("trial.csv", "Lot,Title,Start price", "1,Pencil,500");
        String rehearsal = sell("trial.csv --way live --name rehearsal --currency EUR");
        clara.clerk(rehearsal, "11", "sold", "end");
        assertThat(clara.run("checkout 11").text("owedCents")).isEqualTo("50000");
        clara.run("ledger --exclude " + rehearsal);
    }

    private void sellLive() throws IOException {
        write(
                "live.csv",
                "Lot,Title,Start price,Increment,Reserve,Seller",
                "1,Bicycle,50,5,,Miller",
                "2,Quilt,20,2,,MILLER",
                "3,Painting,100,10,300,",
                "4,Hamper,30,5,,",
                "5,Guitar,60,5,,",
                "6,Teapot,10,1,,",
                "7,Atlas,10,1,,");
        live = sell("live.csv --way live --name live --premium 10 --currency EUR");
        clara.clerk(live, "12 90", "sold", "next", "11 24");

        clara.expect(ExitCode.REFUSED, "clerk " + live + " undo 1");
        decline("14 2600", "ten times");
        decline("41 26", "never handed out");
        assertThat(lot(live, "2").get("priceCents").getAsLong()).isEqualTo(24_00);

        clara.clerk(live, "sold");
        decline("end", "waiting");
        clara.clerk(live, "next", "14 250");
        clara.expect(ExitCode.REFUSED, "clerk " + live + " sold");
        assertThat(clara.answer("clerk " + live + " sold", "yes").exitCode()).isZero();
        paper.owes(CEM, EUR, withPremium(250_00));
        clara.clerk(live, "next", "11 35", "15 40", "sold", "next", "15 80", "sold");
    }

    private void decline(String command, String question) {
        Output output = clara.answer("clerk " + live + " " + command, "no");
        assertThat(output.err()).contains(question);
        assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED);
    }

    private void repairDuringTheLiveSale() {
        clara.run("correct " + live + "/1 --paddle 14 --reason misheard");
        paper.owes(CEM, EUR, withPremium(90_00));
        assertThat(clara.run("results " + live).objects()).hasSize(5);

        // Dora has left. One of her lots goes to the runner-up, and the other is put up again.
        clara.run("correct " + live + "/4 --runner-up");
        paper.owes(ANNA, EUR, withPremium(35_00));
        clara.run("correct " + live + "/5 --again");
        if (!lot(live, "5").get("state").getAsString().equals("open")) {
            clara.clerk(live, "next 5");
        }
        clara.clerk(live, "12 65", "sold");
        paper.owes(BEN, EUR, withPremium(65_00));
    }

    private void endTheLiveSale() throws Exception {
        otto.clerk(live, "desk");
        clara.clerk(live, "desk close");
        otto.expect(ExitCode.REFUSED, "clerk " + live + " desk");
        otto.expect(ExitCode.REFUSED, "clerk " + live + " next");
        otto.expect(ExitCode.REFUSED, "correct " + live + "/1 --void");
        otto.join(live);
        clara.clerk(live, "admit otto");
        otto.clerk(live, "name 13 " + EVA, "next 6", "13 12", "sold", "end");
        paper.owes(EVA, EUR, withPremium(12_00));
    }

    private void sellSilently() throws Exception {
        write("silent.csv", "Title,Start price,Increment", "Cake,5,1", "Kite,8,1", "Scarf,10,1", "Wine,12,1");
        silent = sell("silent.csv --way silent --each 1h --soft-close 0s --name silent --currency EUR");
        clara.clerk(silent, "name 13 " + FINN, "bid 1 11 9", "bid 2 13 15", "bid 3 16 20", "bid 4 15 30", "withdraw 3");

        // The late list has no lot numbers, and its first row is a new thing.
        write("late.csv", "Title,Start price,Increment", "Jam,3,1", "Cake,5,1");
        assertThat(clara.run("sell late.csv --into " + silent + " --dry-run").text("added"))
                .isEqualTo("1");
        clara.run("sell late.csv --into " + silent);
        assertThat(lot(silent, "1").get("title").getAsString()).isEqualTo("Cake");
        assertThat(lot(silent, "5").get("title").getAsString()).isEqualTo("Jam");

        long endMs = lot(silent, "2").get("endsAtMs").getAsLong();
        clara.clerk(silent, "close 1", "extend 2 10m");
        clara.expect(ExitCode.REFUSED, "clerk " + silent + " bid 1 12 10");
        cutThePower();
        clara.clerk(silent, "restore 3", "shorten all 5m", "bid 5 12 4");
        assertThat(lot(silent, "2").get("endsAtMs").getAsLong()).isEqualTo(endMs + 5 * 60_000);
        clara.clerk(silent, "close all");
        paper.owes(ANNA, EUR, 9_00);
        paper.owes(FINN, EUR, 15_00);
        paper.owes(GUS, EUR, 20_00);
        paper.owes(BEN, EUR, 4_00);
    }

    private void sellInYen() throws IOException {
        write("yen.csv", "Lot,Title,Start price,Increment", "1,Fan,1000,5");
        clara.clerk(sell("yen.csv --way live --name yen --premium 10 --currency JPY"), "11 1005", "sold", "end");
        paper.owes(ANNA, YEN, 1005_00 + 101_00); // The premium of 100.5 is rounded to a whole yen.
    }

    private void correctAndCharge() {
        clara.run("correct " + live + "/2 --price 42 --reason \"digits swapped\"");
        paper.owes(ANNA, EUR, withPremium(42_00));
        clara.run("correct " + silent + "/4 --void");
        clara.run("guests 12 " + BEN);
        clara.run("guests 16 " + GUS);
        clara.run("charge 14 20 Raffle tickets --currency EUR");
        paper.owes(CEM, EUR, 20_00);
        clara.run("ledger --reverse "
                + clara.run("charge 12 1000 Donation --currency EUR").text("entry"));
        otto.run("charge 12 100 Donation --currency EUR");
        paper.owes(BEN, EUR, 100_00);

        assertThat(clara.run("checkout").err())
                .containsIgnoringCase("paddle 13")
                .contains(EVA, FINN);
        clara.expect(ExitCode.REFUSED, "checkout 13 --paid cash");
        assertThat(clara.run("checkout 15").text("owedCents")).isEqualTo("0");
    }

    private void checkOutDuringAFailover() throws Exception {
        assertThat(clara.run("checkout 11 --paid card --currency EUR --collected")
                        .text("collected"))
                .isEqualTo("true");
        paper.paysTheRest(ANNA, EUR);

        // Both desks take Cem's payment while the cluster has no manager. Only one of them may succeed.
        LocalNode manager = cluster.process(cluster.awaitRole("inm"));
        manager.kill();
        CompletableFuture<Output> first = CompletableFuture.supplyAsync(() -> otto.attempt("checkout 14 --paid cash"));
        Output second = clara.attempt("checkout 14 --paid card");
        assertThat(List.of(await(first), second))
                .extracting(Output::exitCode)
                .containsExactlyInAnyOrder(ExitCode.DONE, ExitCode.REFUSED);
        paper.paysTheRest(CEM, EUR);

        otto.run("checkout 12 --paid cash --amount 50");
        paper.pays(BEN, EUR, 50_00);
        otto.run("checkout 13 " + EVA + " --paid other");
        paper.paysTheRest(EVA, EUR);
        otto.run("checkout 16 --paid cash");
        otto.run("checkout 16 --undo-payment");
    }

    private void correctOnTheNextDay() {
        clara.run("correct " + live + "/3 --price 240");
        paper.owes(CEM, EUR, withPremium(240_00) - withPremium(250_00));
        assertThat(clara.run("checkout 14").text("dueCents")).isEqualTo("-1100");
        otto.run("checkout 14 --paid cash");
        paper.paysTheRest(CEM, EUR);
        otto.run("checkout 11 --paid cash");
        paper.paysTheRest(ANNA, YEN);
    }

    private void checkTheRecordAndTheFiles() throws IOException {
        JsonObject bicycle = clara.run("results " + live).objects().get(0);
        assertThat(bicycle.get("winnerName").getAsString()).contains(CEM);
        assertThat(bicycle.get("hammerWinnerName").getAsString()).contains(BEN);
        assertThat(clara.run("ledger").out())
                .filteredOn(entry -> entry.contains("misheard"))
                .singleElement()
                .asString()
                .contains("\"byName\":\"clara\"");

        write("mine.csv", "the treasurer's own notes");
        clara.expect(ExitCode.USAGE, "results --save mine.csv");
        assertThat(home.resolve("mine.csv")).content().contains("own notes");
        clara.run("results --save results.csv --bills bills.html");
        assertThat(home.resolve("results.csv")).content().contains("Atlas");
        assertThat(home.resolve("bills.html"))
                .content()
                .contains("Spring Gala", "Raffle tickets", EVA, FINN)
                .doesNotContain("Pencil", "1106.00", "1,106.00");
    }

    private void compareBills() {
        Map<String, PaperLedger.Account> bills = new TreeMap<>();
        for (JsonObject guest : clara.run("guests").objects()) {
            String who = guest.get("paddle") + " " + guest.get("name").getAsString();
            for (JsonObject bill : clara.run("checkout " + who).objects()) {
                PaperLedger.Account account = PaperLedger.account(bill);
                if (account.owed() != 0 || account.paid() != 0) {
                    assertThat(bills.put(PaperLedger.key(bill), account))
                            .as("a second bill of " + who)
                            .isNull();
                    assertThat(bill.get("paid").getAsBoolean()).isEqualTo(account.due() == 0);
                }
            }
        }
        assertThat(bills).isEqualTo(paper.accounts());
        assertThat(clara.run("checkout").objects())
                .extracting(bill -> PaperLedger.key(bill))
                .containsExactlyInAnyOrderElementsOf(paper.unpaid());
    }

    private void cutThePower() throws InterruptedException {
        nodes.forEach(LocalNode::kill);
        for (LocalNode node : nodes) {
            assertThat(node.awaitEnd(PATIENCE_MS)).isTrue();
        }
        nodes.replaceAll(node -> cluster.processes().start(node.launch()));
        awaitNodes();
    }

    private void awaitNodes() throws InterruptedException {
        for (LocalNode node : nodes) {
            node.awaitReady(PATIENCE_MS);
        }
        cluster.awaitSettled(NODES);
    }

    /** Adds ten percent. Every price that is passed here is a whole number of euros. */
    private static long withPremium(long cents) {
        return cents + cents / 10;
    }

    private String sell(String arguments) {
        return clara.run("sell " + arguments).text("saleId");
    }

    private JsonObject lot(String sale, String number) {
        return clara.run("sale " + sale).objects().stream()
                .filter(line -> line.has("lot") && line.get("lot").getAsString().equals(number))
                .findFirst()
                .orElseThrow();
    }

    private void write(String file, String... lines) throws IOException {
        Files.write(home.resolve(file), List.of(lines));
    }
}
