package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.cli.Terminal;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a cluster with long sales, and follows the advice of its warning and its refusal. */
@Tag("release")
class FullClusterTest {
    private static final Pattern COMMAND = Pattern.compile("'([^']+)'");
    private static final int LOTS = 1_000;
    private static final int SALES_MAX = 100;

    @TempDir
    Path folder;

    private Terminal desk;

    private void holdSale(int number) {
        desk.run("sell @lots.csv --way silent --each 1h --name fair");
        desk.run("clerk fair-" + number + " #1 11 20");
        desk.run("clerk fair-" + number + " close all");
        desk.world.run(20_000);
    }

    private AuctionHouse house() {
        return desk.program.opener.open(desk.program.opened);
    }

    private boolean isFull() {
        return String.valueOf(house().status().join().limitWarning()).contains("100 %");
    }

    @Test
    void shouldWarnRefuseWithACodeAndGiveAdviceThatWorks() throws IOException {
        Files.writeString(
                folder.resolve("lots.csv"),
                IntStream.rangeClosed(1, LOTS)
                        .mapToObj(lot -> lot + "," + "Lamp ".repeat(20) + lot + ",10," + "Donor ".repeat(9) + "\n")
                        .collect(Collectors.joining("", "lot,title,start price,seller\n", "")));
        desk = new Terminal(5, folder);
        List<Boolean> warned = new ArrayList<>();
        do {
            holdSale(warned.size() + 1);
            warned.add(desk.run("status").contains("refuses starts at the limit"));
        } while (!isFull() && warned.size() < SALES_MAX);

        assertThat(warned).startsWith(false).endsWith(true, true).isSorted();
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 60_000, 0, 0, 0, "", Steps.USUAL);
        assertThat(catchThrowable(house().startSale(SaleRequest.of("more", "More", terms))::join)
                        .getCause())
                .isInstanceOfSatisfying(RefusedException.class, refusal -> assertThat(refusal.code())
                        .isEqualTo(RefusalCode.LIMIT_REACHED));
        String refusal = desk.run(4, "sell @lots.csv --way silent --each 1h --name fair");
        assertThat(house().ledger().join().gaps()).isEmpty();
        List<String> advice = COMMAND.matcher(refusal.substring(refusal.indexOf("no room")))
                .results()
                .map(found -> found.group(1))
                .toList();

        desk.run(advice.get(0).replaceAll("(\\w+\\.\\w+)", "@$1"));
        assertThat(Files.readString(folder.resolve("bills.html"))).contains(warned.size() * 20 + ".00");
        assertThat(folder.resolve("results.xlsx")).isNotEmptyFile();
        assertThat(advice.subList(1, advice.size()))
                .containsExactly("node --cluster NEW", "event create NEW --currency SIGN");
    }
}
