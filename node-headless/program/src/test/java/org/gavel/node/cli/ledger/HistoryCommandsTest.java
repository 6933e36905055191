package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.NextBidder;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.HistoryPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands that read the history, against a simulated cluster. */
class HistoryCommandsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();
    private final World world = new World(1).startNodes(5);

    @BeforeEach
    void bidInASale() throws IOException {
        program.opener = new SimulatedHouse(world)::open;
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price\n1,Lamp,40\n");
        run("sell", folder.resolve("lots.csv").toString(), "--way", "live");
        for (int paddle = 1; paddle <= 4; paddle++) {
            run("guests", "" + paddle, "Guest" + paddle);
            run("guests", "--code", "" + paddle);
            clerk(paddle + " " + paddle * 100);
        }
    }

    private String run(String... words) {
        program.out.clear();
        program.err.clear();
        program.run(words);
        return String.join("\n", program.out) + "\n" + String.join("\n", program.err);
    }

    private String clerk(String line) {
        return run("clerk", "sale-1", line);
    }

    private String answering(String answer, String... words) {
        program.interactive = true;
        program.input = answer + "\n";
        String shown = run(words);
        program.interactive = false;
        return shown;
    }

    @Test
    void shouldListAllBidsAndALateAttemptAfterTheEnd() {
        clerk("undo");
        clerk("sold");
        clerk("end");
        run("bid", "sale-1/1", "500", "--as", "Late");

        assertThat(run("bids", "sale-1/1")).contains("Guest1 (1)", "bid (struck)", "bid refused", "Late", "500.00");
        assertThat(run("bids", "sale-1", "--json", "--as", "Other"))
                .contains("\"amountCents\":10000", "\"atMs\":")
                .doesNotContain("Late");
        assertThat(run("bids", "sale-1/9")).contains("there is no lot '9' in sale-1");
    }

    @Test
    void shouldNotNameAnUndoneBidAsTheLastOneOfASurvivingCopy() {
        clerk("undo");
        world.run(1_000);
        world.livingNodes().stream()
                .filter(node ->
                        node.inside().auctionId() != null && !node.inside().isActive())
                .limit(2)
                .toList()
                .forEach(SimulatedNode::powerOff);
        world.run(15_000);

        assertThat(answering("no", "recover", "sale-1")).contains("has 3 bids").doesNotContain("400");
    }

    @Test
    void shouldKeepTheBiddersOfASingleAuction() {
        program.opener = new SimulatedHouse(5)::open;
        String id = run("start", "lamp", "--json").replaceFirst("(?s).*?\"auctionId\":\"([^\"]+).*", "$1");
        run("bid", id, "500", "--as", "Anna");
        run("bid", id, "600", "--as", "Ben");
        run("end", id, "--yes");
        run("bid", id, "700", "--as", "Late");

        assertThat(run("bids", id)).contains("Anna", "ended early", "Late");
        assertThat(run("correct", id, "--runner-up")).contains("500.00 may be below", "--yes");
        assertThat(run("correct", id, "--runner-up", "--yes")).contains("Anna", "500.00");
        assertThat(run("results")).contains("Anna");
    }

    @Test
    void shouldPreviewAnUndoForAPaddleAndRequireYesOfAScript() {
        assertThat(answering("no", "clerk", "sale-1", "#1 4 undo"))
                .contains("from 400.00", "to 300.00", "Nothing was sent");
        assertThat(answering("yes", "clerk", "sale-1", "#1 4 undo")).doesNotContain("Nothing was sent");
        assertThat(answering("yes", "clerk", "sale-1", "#1 4 undo")).contains("no bid or maximum");
        assertThat(clerk("#1 3 undo")).contains("--yes");
        assertThat(run("clerk", "sale-1", "#1 3 undo", "--yes")).doesNotContain("?");
        assertThat(answering("no", "clerk", "sale-1", "#1 2 undo")).contains("from 200.00", "to 100.00");
    }

    @Test
    void shouldRemoveBidsOnlyAfterAPreviewAndAYes() {
        assertThat(answering("no", "clerk", "sale-1", "remove-bids 4"))
                .contains("from 400.00", "to 300.00", "Nothing was sent");
        assertThat(answering("yes", "clerk", "sale-1", "remove-bids 4")).contains("were removed");
        assertThat(run("clerk", "sale-1", "remove-bids 4", "--yes")).contains("has no bid");
        assertThat(clerk("remove-bids")).contains("name the paddle");
    }

    @Test
    void shouldOfferTheRemovalWithABlockButLeaveTheBidsInAScript() {
        world.runUntil(() -> false, 5_000); // The manager hears that the sale has opened.
        assertThat(run("guests", "--block", "4")).contains("'clerk sale-1 remove-bids 4'");
        assertThat(run("bids", "sale-1")).doesNotContain("struck");
        assertThat(answering("yes", "guests", "--block", "4")).contains("to 300.00", "were removed");
        assertThat(run("bids", "sale-1")).contains("struck");
    }

    @Test
    void shouldGoDownTheListOfBiddersAndSkipBlockedOnes() {
        clerk("sold");
        clerk("end");
        run("guests", "--block", "2");

        assertThat(run("correct", "sale-1/1", "--runner-up")).contains("Guest3", "300.00");
        run("correct", "sale-1/1", "--void");
        assertThat(run("correct", "sale-1/1", "--next-bidder")).contains("Guest1", "100.00");
        assertThat(run("correct", "sale-1/1", "--next-bidder")).contains(NextBidder.NONE_LEFT);
    }

    @ParameterizedTest
    @CsvSource({"1,Guest3", "3,Guest2"})
    void shouldSellToTheSameRunnerUpWhenTheCommandIsRepeated(String blocked, String buyer) {
        clerk("sold");
        run("guests", "--block", blocked);

        assertThat(run("correct", "sale-1/1", "--runner-up")).contains(buyer).doesNotContain("--next-bidder");
        assertThat(program.run("correct", "sale-1/1", "--runner-up")).isZero();
        assertThat(program.out).hasSize(2).allMatch(entry -> entry.contains(buyer));
        assertThat(program.err).anyMatch(line -> line.contains("--next-bidder"));
    }

    @Test
    void shouldNotChooseTheNextBidderFromAProvisionalHistory() {
        clerk("sold");
        run("correct", "sale-1/1", "--runner-up");
        answerWithEmptyHistory(HistoryPage.Status.PROVISIONAL, 0);

        assertThat(run("correct", "sale-1/1", "--next-bidder")).contains("the list of bidders may be incomplete");
        assertThat(program.out).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"OVER,0,has no bids", "OVER,3,has no bids on record", "PROVISIONAL,0,has no bids on record"})
    void shouldSayThatThereAreNoBidsOnlyIfTheHistoryIsComplete(
            HistoryPage.Status status, int unrecorded, String words) {
        answerWithEmptyHistory(status, unrecorded);

        run("bids", "sale-1");

        assertThat(program.out.get(0)).isEqualTo("sale-1 " + words);
        assertThat(program.out.subList(1, program.out.size()))
                .isEqualTo(words.endsWith("on record") ? List.of("This answer may be incomplete.") : List.of());
    }

    private void answerWithEmptyHistory(HistoryPage.Status status, int unrecorded) {
        CommandContext.Opener cluster = program.opener;
        program.opener = options -> new WrappedHouse(cluster.open(options))
                .on(
                        HouseCall.ReadHistory.class,
                        call -> CompletableFuture.completedFuture(new HistoryPage(
                                call.query(), List.of(), false, 0, 0, 0, unrecorded, status, OptionalLong.empty())));
    }

    @Test
    void shouldUseTheSparePaddleOfAGuestWhoseOwnIsTakenInTheSale() {
        world.startNodes(4).run(10_000);
        run("sell", folder.resolve("lots.csv").toString(), "--way", "live", "--name", "other");
        run("bid", "other-2/1", "1", "--as", "Joker"); // The bid is too low, but its bidder now has paddle 501.
        clerk("name 501 Ida");
        run("bid", "sale-1/1", "400", "--as", "Joker");
        clerk("501 500");
        run("bid", "sale-1/1", "900", "--as", "Joker");
        world.run(5_000); // The manager hears that the sale has opened.

        assertThat(answering("yes", "guests", "--block", "501"))
                .contains("'clerk sale-1 remove-bids 9001'", "from 900.00", "to 500.00", "were removed");
    }

    @Test
    void shouldReadTheItemsOfASavedWorkbookAsAList() {
        clerk("sold");
        Path file = folder.resolve("results.xlsx");
        run("results", "--save", file.toString());

        assertThat(run("lots", file.toString(), "--json")).contains("\"lot\":\"1\"");
    }

    @Test
    void shouldSaveTheBidsInTheWorkbook() throws IOException {
        Path file = folder.resolve("results.xlsx");
        run("results", "--save", file.toString());

        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertThat(zip.getInputStream(zip.getEntry("xl/sharedStrings.xml")))
                    .asString(StandardCharsets.UTF_8)
                    .contains("Guest1 (1)", "struck");
        }
        try (ReadableWorkbook saved = new ReadableWorkbook(file.toFile())) {
            List<Row> bids = saved.findSheet("Bids").orElseThrow().read();
            assertThat(bids.get(1).getCell(3).getType()).isEqualTo(CellType.NUMBER);
            assertThat(bids.get(0).getCellText(12)).isEqualTo("time zone");
            assertThat(bids.get(1).getCellText(12))
                    .startsWith(ZoneId.systemDefault().getId());
        }
    }
}
