package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.Terminal;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a script records no doubtful list without {@code --yes}. */
class ListDoubtsTest {
    private static final String SILENT = " --way silent --each 1h --name fair";

    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void startNodes() throws IOException {
        desk = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "Lot,Title,Start price\n1,Lamp,40\n");
        Files.writeString(folder.resolve("values.csv"), "Lot,Title,Value\n2,Rug,500\n3,Vase,300\n");
        Files.writeString(
                folder.resolve("turkish.csv"),
                "Lot,Title,Start price\n4,Ayşe's quilt,40\n",
                Charset.forName("windows-1254"));
    }

    @Test
    void shouldNotOpenLotsWithoutAStartPriceUnasked() {
        assertThat(desk.run(ExitCode.USAGE, "sell @values.csv" + SILENT))
                .contains("Lots 2, 3 have no start price", "--yes");
        assertThat(desk.run("list")).doesNotContain("fair-1");

        assertThat(desk.run("sell @values.csv --yes" + SILENT)).contains("2 lots");
    }

    @Test
    void shouldAskWhereverALotWouldLackAStartPrice() throws IOException {
        Files.writeString(folder.resolve("emptied.csv"), "Lot,Title,Start price\n1,Lamp,\n");
        desk.run("sell @lots.csv" + SILENT);

        for (String command : List.of(
                "sell @values.csv --into fair-1",
                "sell @emptied.csv --into fair-1",
                "event lot fair-1 --title Rug",
                "item import @values.csv")) {
            assertThat(desk.run(ExitCode.USAGE, command)).contains("no start price, so", "--yes");
        }

        assertThat(desk.run("sale fair-1")).contains("40.00").doesNotContain("Rug");
        assertThat(desk.run("list")).doesNotContain("Rug");
    }

    @Test
    void shouldNotAskAboutALotWithAFloorOrAStatedZeroOrAConfirmedOne() throws IOException {
        Files.writeString(
                folder.resolve("floors.csv"),
                "Lot,Title,Start price,Reserve,Fixed price\n5,Jar,0,,\n6,Clock,,90,\n7,Ticket,,,5\n");
        desk.run("sell @values.csv --yes" + SILENT);

        assertThat(desk.run("sell @floors.csv --into fair-1")).contains("3 added");
        assertThat(desk.run("sell @values.csv --into fair-1")).contains("0 added");
        assertThat(desk.run("event lot fair-1 --lot 2 --title Carpet")).contains("changed");
        assertThat(desk.run("event lot fair-1 --title Mug --start-price 0")).contains("added");
    }

    @Test
    void shouldNotStoreWordsInAGuessedEncodingUnasked() {
        desk.run("sell @lots.csv" + SILENT);

        for (String command : List.of(
                "sell @turkish.csv --way live", "sell @turkish.csv --into fair-1", "item import @turkish.csv")) {
            assertThat(desk.run(ExitCode.USAGE, command))
                    .containsOnlyOnce("not Unicode")
                    .contains("Ayþe", "--encoding", "--yes");
        }

        assertThat(desk.run("list")).doesNotContain("quilt");
        assertThat(desk.run("sell @turkish.csv --into fair-1 --encoding windows-1254"))
                .contains("1 added");
        assertThat(desk.run("sale fair-1")).contains("Ayşe");
        assertThat(desk.run("item import @turkish.csv --yes"))
                .contains("added 1 item")
                .doesNotContain("not Unicode");
    }

    @Test
    void shouldNotNameGuestsInAGuessedEncodingUnasked() throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "Paddle,Name\n1,Ayşe\n", Charset.forName("windows-1254"));

        desk.run("sell @lots.csv" + SILENT);

        assertThat(desk.run(ExitCode.USAGE, "guests --import @guests.csv")).contains("Ayþe", "--encoding", "--yes");
        assertThat(desk.run("guests")).doesNotContain("Ay");

        desk.run("guests --import @guests.csv --encoding windows-1254");
        assertThat(desk.run("guests")).contains("Ayşe");
    }

    @Test
    void shouldRefuseADoubtfulListAsTheItemsOfANode() {
        assertThatThrownBy(() -> ItemsFile.read(folder.resolve("turkish.csv"), note -> {}))
                .hasMessageContainingAll("Ayþe", "UTF-8");
        assertThatThrownBy(() -> ItemsFile.read(folder.resolve("values.csv"), note -> {}))
                .hasMessageContaining("no start price");
    }

    @Test
    void shouldNotMakeTheHighBidderTheSellerUnasked() throws IOException {
        Files.writeString(folder.resolve("seller.csv"), "Lot,Title,Seller\n1,Lamp,mika\n");
        desk.run("sell @lots.csv" + SILENT);
        desk.run("bid fair-1/1 50 --as mika");

        for (String command : List.of("sell @seller.csv --into fair-1", "event lot fair-1 --lot 1 --seller mika")) {
            assertThat(desk.run(ExitCode.USAGE, command)).contains("is its high bidder", "--yes");
        }

        assertThat(desk.run("sell @seller.csv --into fair-1 --yes"))
                .contains("1 changed")
                .doesNotContain("high bidder");
    }
}
