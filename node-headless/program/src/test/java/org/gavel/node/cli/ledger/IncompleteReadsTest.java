package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node without a quorum knows is printed and saved, but never passes for the whole truth. */
class IncompleteReadsTest {
    private static final List<String> READS = List.of(
            "results",
            "results evening-1",
            "results --totals",
            "checkout",
            "checkout 47",
            "guests",
            "ledger",
            "bids evening-1",
            "bids evening-1/1",
            "sale evening-1",
            "cards --paddles @paddles.html");

    @TempDir
    Path folder;

    private Evening evening;

    @BeforeEach
    void sell() throws IOException {
        evening = new Evening(folder);
    }

    @Test
    void shouldMarkNothingWhileThereIsAQuorum() {
        for (String read : READS) {
            assertThat(evening.succeed(read) + evening.succeed(read + " --json"))
                    .doesNotContain("incomplete");
        }
        assertThat(evening.succeed("checkout")).isEqualTo("all bills are paid");
    }

    @Test
    void shouldSayInTheOutputOfEveryReadThatItMayBeIncomplete() {
        evening.keepOnlyANodeThatMissedTheEnd();

        for (String read : READS) {
            assertThat(evening.expect(5, read)).as(read).containsOnlyOnce("may be incomplete");
            assertThat(evening.expect(5, read + " --json").lines())
                    .as(read)
                    .isNotEmpty()
                    .allMatch(line -> line.contains("\"incomplete\":true"))
                    .allMatch(line -> JsonParser.parseString(line).isJsonObject());
        }
        assertThat(evening.expect(5, "results")).contains("Lamp", "80.00 EUR");
    }

    @Test
    void shouldNeverCallABillPaid() {
        evening.keepOnlyANodeThatMissedTheEnd();

        assertThat(evening.expect(5, "checkout")).doesNotContain("are paid");
        assertThat(evening.expect(5, "checkout 47")).contains("Total 80.00 EUR: unconfirmed");
        assertThat(evening.expect(5, "checkout 47 --json")).contains("\"paid\":false");
        assertThat(evening.expect(5, "guests")).doesNotContain("paid");
        evening.expect(5, "checkout 47 --paid cash");
        assertThat(evening.program.err.toString()).doesNotContain("already paid");
    }

    @Test
    void shouldNotDenyThatAGuestOrASaleExists() {
        evening.keepOnlyANodeThatMissedTheEnd();

        assertThat(evening.expect(5, "checkout 48 --json")).isEqualTo("{\"incomplete\":true}");
        evening.expect(5, "results late-2");
        assertThat(evening.expect(5, "bids late-2")).contains("may be incomplete");
    }

    @Test
    void shouldMarkOnlyTheAffectedCommandsOfAScript() {
        evening.keepOnlyANodeThatMissedTheEnd();
        evening.program.input = "checkout\nlist\n";

        assertThat(evening.expect(5, "client --json").lines().toList())
                .hasSize(2)
                .filteredOn(line -> line.contains("incomplete"))
                .containsExactly("{\"incomplete\":true}");
    }

    @Test
    void shouldMarkEverySavedFileAndKeepTheEarlierOne() throws IOException {
        evening.succeed("cards --paddles @paddles.html");
        evening.keepOnlyANodeThatMissedTheEnd();

        evening.expect(5, "results evening-1 --save @sale.csv --bills @bills.html");
        evening.expect(5, "results --save @all.xlsx");
        evening.expect(5, "checkout --bills @unpaid.html");
        evening.expect(5, "cards --paddles @paddles.html");

        assertThat(folder.resolve("sale.csv")).content().contains("Lamp", "possibly incomplete");
        assertThat(folder.resolve("bills.html"))
                .content()
                .contains("may be missing")
                .doesNotContain("Paid in full");
        assertThat(folder.resolve("unpaid.html"))
                .content()
                .contains("may be missing")
                .doesNotContain("no bills");
        assertThat(folder.resolve("paddles.html")).content().contains("may be incomplete");
        assertThat(folder.resolve("paddles.html.1.bak")).content().doesNotContain("may be incomplete");
        try (ZipFile workbook = new ZipFile(folder.resolve("all.xlsx").toFile())) {
            String texts = text(workbook, "xl/sharedStrings.xml");
            int index = texts.substring(0, texts.indexOf("may be incomplete")).split("<si>").length - 2;
            assertThat(workbook.stream().filter(part -> part.getName().startsWith("xl/worksheets/sheet")))
                    .hasSizeGreaterThan(4)
                    .allSatisfy(sheet ->
                            assertThat(text(workbook, sheet.getName())).contains("t=\"s\"><v>" + index + "</v>"));
        }
    }

    /** A script that saw exit code 5 would record the payment again. */
    @Test
    void shouldSucceedWithAPaymentWhileAnotherSaleIsUnreachable() {
        evening.succeed("charge 47 70 Donation");
        evening.succeed("sell @lots.csv --way live --name Late --currency EUR");
        List<SimulatedNode> others = evening.world.nodes().stream()
                .filter(node -> node == evening.world.active("late-2")
                        || evening.world.followers("late-2").contains(node))
                .filter(node -> node != evening.world.manager())
                .limit(2)
                .toList();
        others.forEach(node -> node.host().powerOff());
        evening.world.run(Evening.SETTLE_MS);

        assertThat(evening.succeed("checkout 47 --paid cash --amount 10 --json"))
                .contains("\"incomplete\":true");
        assertThat(evening.expect(5, "checkout 47 --json")).contains("\"dueCents\":6000");
        assertThat(evening.succeed("results evening-1") + evening.succeed("bids evening-1"))
                .doesNotContain("incomplete");
    }

    private static String text(ZipFile zip, String name) throws IOException {
        return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }
}
