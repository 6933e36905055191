package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import org.gavel.node.cli.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a sale's closing time, title and currency through the terminal, against simulated nodes. */
class PreparedSaleTest {
    private static final String SELL = "sell @lots.csv --name eve --as clara ";
    private static final LocalDate DAY = LocalDate.now().plusDays(3);

    @TempDir
    Path folder;

    private Terminal terminal;

    @BeforeEach
    void writeTheList() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "title,start price\nSofa,100\nKite,8\n");
    }

    private String clerk(int exitCode, String line) {
        return terminal.run(exitCode, "clerk eve-1 --as clara " + line);
    }

    @Test
    void shouldKeepTheClosingTimeUntilTheSaleBeginsAndLetTheClerkMoveIt() {
        long atMs =
                DAY.atTime(21, 30).atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
        assertThat(terminal.run(SELL + "--prepare --closes " + DAY + "T21:30"))
                .containsPattern("silent, closes at .* 21:30;");
        assertThat(terminal.run("sale eve-1 --json")).contains("\"closesAtMs\":" + atMs);

        assertThat(clerk(0, "begin")).containsPattern("it closes at .* 21:3\\d");
        assertThat(clerk(0, "closes " + DAY + " 10.15pm")).containsPattern("eve-1 closes at .* 22:1\\d");
        assertThat(terminal.run("sale eve-1")).containsPattern("closes at .* 22:1\\d");
    }

    @Test
    void shouldRefuseAClosingTimeBeforeItCreatesTheSale() {
        assertThat(terminal.run(2, SELL + "--closes 2020-01-01T21:30")).contains("has passed");
        assertThat(terminal.run(2, SELL + "--closes " + DAY.plusDays(40) + "T21:30"))
                .contains("within 30 days");
        assertThat(terminal.run(2, SELL + "--closes 21:30 --way live")).contains("only a silent sale");
        assertThat(terminal.run(2, SELL + "--closes 21:30 --each 1h")).contains("either --each or --closes");
        assertThat(terminal.run("list")).contains("no auction is running");
    }

    @Test
    void shouldListASaleAsPreparedUntilItBegins() {
        terminal.run(SELL + "--way live --prepare");
        assertThat(terminal.run("list")).containsPattern("eve-1 +eve +prepared");
        assertThat(terminal.run("list --json")).doesNotContain("prepared");
        clerk(0, "begin");
        assertThat(terminal.run("list")).contains("eve-1").doesNotContain("prepared");
    }

    @Test
    void shouldChangeTheTitleAndTheCurrencyOnlyBeforeTheFirstBid() {
        terminal.run(SELL + "--way live --currency USD");
        assertThat(clerk(0, "title Spring Gala")).isEqualTo("the sale is now called Spring Gala");
        assertThat(clerk(0, "currency CHF")).isEqualTo("the currency is now CHF");
        clerk(0, "5 100");

        assertThat(clerk(4, "currency EUR")).contains("only before the first bid");
        assertThat(terminal.run("sale eve-1")).startsWith("Spring Gala (eve-1)").contains("prices in CHF");
        terminal.world.run(3_000);
        assertThat(terminal.run("list --json")).contains("\"title\":\"Spring Gala\"");
        clerk(0, "sold");
        assertThat(terminal.run("results --as clara --json")).contains("CHF").doesNotContain("USD");
    }

    @Test
    void shouldNotBeginAPreparedSaleWithOtherReservesThanTheListHas(@TempDir Path lists) throws IOException {
        Path list = Files.writeString(lists.resolve("art.csv"), "lot,title,start price,reserve\n1,Portrait,40,50\n");
        String sell = "sell " + list + " --way live --name art";
        terminal.run(sell + " --prepare");

        Files.writeString(list, "lot,title,start price,reserve\n1,Portrait,40,500\n");
        assertThat(terminal.run(4, sell)).contains("--into art-1");
        assertThat(terminal.run("sale art-1")).contains("prepared");

        terminal.run("sell " + list + " --into art-1");
        terminal.run(sell);
        assertThat(terminal.run("sale art-1")).contains("running");
    }
}
