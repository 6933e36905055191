package org.gavel.node.cli.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.CatalogueLines;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the catalogue's commands against simulated nodes that have the sample items. */
class ItemCommandsTest {
    private static final List<String> SAMPLES =
            ItemCatalogue.samples().items().stream().map(Item::id).toList();

    private final Program program = new Program();

    @TempDir
    Path folder;

    @BeforeEach
    void startCluster() {
        program.opener = new SimulatedHouse(new World(1).startNodes(5))::open;
    }

    /** Runs a command, in which {@code @name} stands for a file in the test's folder and {@code _} for a space. */
    private int run(String command) {
        program.out.clear();
        program.err.clear();
        return program.run(Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word.replace('_', ' '))
                .toArray(String[]::new));
    }

    private List<String> succeed(String command) {
        assertThat(run(command)).as("%s: %s", command, program.err).isZero();
        return List.copyOf(program.out);
    }

    private String fail(int exitCode, String command) {
        assertThat(run(command)).as("%s: %s", command, program.err).isEqualTo(exitCode);
        return String.join("\n", program.err);
    }

    private AuctionList list(String options) {
        return ClientCommand.GSON.fromJson(succeed("list --json " + options).get(0), AuctionList.class);
    }

    @Test
    void shouldKeepTheCurrencyInWhichAnItemWasEntered() throws IOException {
        Files.writeString(folder.resolve("mugs.csv"), "Title,Start price\nTin mug,£5\n");

        succeed("item add Blue mug --start-price €5 --reserve 8 EUR");
        succeed("item edit blue-mug --start-price 6");
        succeed("item add Red mug --start-price 5");
        succeed("item edit red-mug --start-price 5 CHF");
        succeed("item import @mugs.csv");

        assertThat(list("--search mug").items()).extracting(ItemInfo::currency).containsExactly("€", "CHF", "£");
        assertThat(fail(2, "item add Cup --start-price €5 --reserve $8")).contains("in both € and $");
    }

    @Test
    void shouldAddEditAndRemoveAnItem() {
        assertThat(succeed("item add Oak table --start-price 80 --increment 2 --reserve 90 --description Old"))
                .containsExactly("added oak-table from 80.00 in steps of 2.00; 'start oak-table' auctions it");
        assertThat(list("--search OAK").items())
                .containsExactly(new ItemInfo("oak-table", "Oak table", "Old", 80_00, 2_00, 90_00L, null, null, true));

        program.environment = Map.of("GAVEL_CONFIG", "none", "GAVEL_START_PRICE", "1");
        assertThat(succeed("item edit OAK-TABLE --title Desk --no-reserve --no-description --json"))
                .containsExactly("{\"edited\":\"oak-table\"}");
        assertThat(list("--search oak").items())
                .containsExactly(new ItemInfo("oak-table", "Desk", null, 80_00, 2_00, null, null, null, false));

        assertThat(succeed("item remove Desk --json")).containsExactly("{\"removed\":\"oak-table\"}");
        assertThat(succeed("list --search oak")).contains("no available item matches 'oak'");
    }

    @Test
    void shouldExplainMistakes() {
        assertThat(fail(2, "item")).contains("needs a subcommand");
        assertThat(fail(2, "item remvoe lamp")).contains("did you mean 'remove'");
        assertThat(fail(2, "item add Vase")).contains("add --start-price AMOUNT");
        assertThat(fail(2, "item add Vase --start-price 5 --id a/b")).contains("'a/b' is not an item id");
        assertThat(fail(2, "item add Vase --start-price 5 --increment 0")).contains("at least 0.01");
        assertThat(fail(4, "item add Vase --start-price 5 --id lamp")).contains("lamp");
        assertThat(fail(2, "item edit lamp")).contains("say what to change");
        assertThat(fail(2, "item edit lamp --reserve 5 --no-reserve")).contains("either");
        assertThat(fail(4, "item remove lmap")).contains("did you mean 'lamp'");
        assertThat(fail(2, "item import @none.json")).endsWith("does not exist; check the path");
        assertThat(fail(2, "list --limit 0")).contains("from 1 to 1000");
        assertThat(succeed("item add --help")).anyMatch(line -> line.contains("--start-price"));
    }

    @Test
    void shouldNotChangeAnItemInARunningAuction() {
        succeed("start lamp");
        assertThat(fail(4, "item edit lamp --start-price 1")).contains("lamp");
        assertThat(fail(4, "item remove lamp")).contains("lamp");
    }

    @Test
    void shouldImportOnlyWhatIsNew() throws IOException {
        Files.writeString(folder.resolve("a.csv"), "title,Preis A\nVase,10\nVase,12\n");
        Files.writeString(folder.resolve("b.csv"), "title,start price\nRug,30\nVase,99\n");
        Files.writeString(
                folder.resolve("c.json"),
                "[{\"id\":\"kite\",\"title\":\"Kite\",\"startPriceCents\":500,\"incrementCents\":50}]");

        assertThat(succeed("item import @a.csv --column B=start_price"))
                .containsExactly("added 2 items (vase, vase-no2)");
        assertThat(program.err).anyMatch(line -> line.contains("Preis A = start price"));
        assertThat(succeed("item import @b.csv --json"))
                .containsExactly("{\"added\":[\"rug\"],\"existing\":[\"vase\"]}");
        assertThat(succeed("item import @c.json")).containsExactly("added 1 item (kite)");
        assertThat(list("--search vase").items())
                .extracting(ItemInfo::startPriceCents)
                .containsExactly(10_00L, 12_00L);
    }

    @Test
    void shouldSayThatTheRingNeedsMoreMembers() {
        program.opener = new SimulatedHouse(new World(1).startNodes(1))::open;
        assertThat(fail(5, "item add Hat --start-price 5")).contains("once the ring has had 3 members", "start 2 more");
    }

    @Test
    void shouldAskWhetherALoneTitleIsAnItem() throws IOException {
        Files.writeString(
                folder.resolve("a.csv"),
                "Title,Description,Start price,Reserve\nRug,Red,5,\nHat,Old,6,\nMystery box,,,\n");
        assertThat(fail(2, "item import @a.csv")).contains("row 4 (Mystery box)", "--lone-titles");
        assertThat(String.join("\n", succeed("item import @a.csv --lone-titles lots --yes")))
                .contains("added 3 items");
    }

    @Test
    void shouldNameARemedyForLotNumbersThatAreTaken() throws IOException {
        Files.writeString(folder.resolve("a.csv"), "Lot,Title,Start price\n1,Rug,10\n");
        Files.writeString(folder.resolve("b.csv"), "Lot,Title,Start price\n1,Sofa,10\n");
        succeed("item import @a.csv");
        assertThat(String.join("\n", succeed("item import @b.csv")))
                .contains("already taken: 1 item (1)", "item edit", "--column Lot=ignore");
        assertThat(succeed("item import @b.csv --column Lot=ignore")).containsExactly("added 1 item (sofa)");
    }

    @Test
    void shouldPointOutASecondItemWithTheSameTitle() {
        succeed("item add Oak table --start-price 80");
        assertThat(program.err).noneMatch(line -> line.contains("taken"));
        succeed("item add Oak table --start-price 80");
        assertThat(program.err).anyMatch(line -> line.contains("oak-table is already taken"));
    }

    @Test
    void shouldSearchForSeveralWords() {
        succeed("item add Red bike --start-price 80");
        succeed("item add Red hat --start-price 8");
        assertThat(list("--search red bike --limit 5").items())
                .extracting(ItemInfo::id)
                .containsExactly("red-bike");
    }

    @Test
    void shouldPointToTheCommandThatShowsEveryInvalidRow() {
        assertThat(CatalogueLines.gaps(new CatalogueStatus("db/shop", null, 0, List.of("row x"), 3, 0, null)))
                .containsExactly("the database has invalid rows, which are skipped; 'catalogue check' shows them");
    }

    @Test
    void shouldPageThroughEveryItemOnce() {
        AuctionList page = list("--limit 5");
        assertThat(succeed("list --limit 5"))
                .contains("there are more items; repeat the command with '--after " + page.next()
                        + "', or use '--search TEXT'");
        List<ItemInfo> seen = new ArrayList<>(page.items());
        while (page.hasMore()) {
            page = list("--limit 5 --after " + page.next());
            seen.addAll(page.items());
        }
        assertThat(seen).extracting(ItemInfo::id).containsExactlyInAnyOrderElementsOf(SAMPLES);
    }

    @Test
    void shouldResolveAnItemBeyondTheFirstPage() {
        succeed("item add Alpine zither --start-price 5 --id zither");
        CommandContext.Opener whole = program.opener;
        program.opener = options -> withShortPages(whole.open(options));
        assertThat(list("").items()).extracting(ItemInfo::id).doesNotContain("zither");

        assertThat(fail(4, "start zithre")).contains("did you mean 'zither'");
        assertThat(succeed("start alpine_zither").get(0)).startsWith("auction zither-1 ");
    }

    /** A built-in catalogue fits on one page, so this shortens the pages to three items. */
    private static AuctionHouse withShortPages(AuctionHouse house) {
        return new WrappedHouse(house)
                .on(
                        HouseCall.ListItems.class,
                        call -> house.list(
                                new ItemQuery(call.query().text(), call.query().after(), 3)));
    }

    @Test
    void shouldWorkInTheShellAndSayHowToRefillAnEmptyCatalogue() {
        StringBuilder script = new StringBuilder();
        SAMPLES.forEach(id -> script.append("item remove ").append(id).append('\n'));
        program.input = script
                + """
                list
                item add "Oak table" --start-price 80 --id table
                item add Vase --start-price 5
                list --search table
                list
                """;
        assertThat(succeed("client"))
                .contains("no item is available; 'item add TITLE --start-price AMOUNT' adds one")
                .filteredOn(line -> line.startsWith("vase "))
                .hasSize(1);
    }

    @Test
    void shouldDescribeTheCatalogueInStatus() {
        assertThat(succeed("status")).contains("catalogue: built in");
        CatalogueStatus troubled =
                new CatalogueStatus("db/shop", "no connection", 2, List.of("row x"), 3, 0, "a conflict");
        assertThat(CatalogueLines.status(troubled))
                .containsExactly(
                        "catalogue: db/shop (unavailable)",
                        "no connection",
                        "2 results are waiting to be written to the database",
                        "skipped: row x",
                        "skipped: 2 more; 'catalogue check' shows the invalid rows",
                        "a conflict");
    }

    @ParameterizedTest
    @CsvSource({
        "kr_50, 5_SEK",
        "50_DKK, kr._5",
        "$50, 5_USD",
        "50_dollars, $5",
        "Fr._50, 5_CHF",
        "50_zł, 5_PLN",
        "¥50, 5_CNY",
        "¥50, 5_JPY",
        "£50, 5_GBP",
        "€50, 5_EUR"
    })
    void shouldTakeASignAndACodeOfOneCurrency(String startPrice, String increment) {
        succeed("item add Bowl --start-price " + startPrice + " --increment " + increment);

        assertThat(list("--search bowl").items()).singleElement().matches(item -> item.incrementCents() == 5_00);
    }

    @ParameterizedTest
    @CsvSource({"kr_50, €5", "$50, 5_EUR", "50_SEK, 5_NOK", "£50, $5"})
    void shouldRefusePricesThatCannotBeInOneCurrency(String startPrice, String increment) {
        assertThat(fail(2, "item add Bowl --start-price " + startPrice + " --increment " + increment))
                .contains("use one currency");
    }
}
