package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types amounts in dollars where the prices are in euros. None may be recorded as that many euros. */
class TypedCurrencyTest {
    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void startNodes() throws IOException {
        desk = new Terminal(6, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price\n1,Lamp,40\n");
    }

    private void beginSale() {
        desk.run("sell @lots.csv --way silent --each 1h --name fair --currency EUR");
    }

    private void assertRefused(String... commands) {
        for (String command : commands) {
            assertThat(desk.run(ExitCode.USAGE, command)).as(command).contains("is not in EUR");
        }
    }

    @Test
    void shouldRefuseABidOnALot() {
        beginSale();

        assertRefused(
                "bid fair-1/1 $50 --as ada",
                "bid fair-1/1 50 USD --max --as ada",
                "clerk fair-1 #1 4 $50",
                "clerk fair-1 #1 4 USD 50");

        assertThat(desk.run("bid fair-1/1 €40 --as ada")).contains("40.00");
    }

    @Test
    void shouldLeaveABillAsItIs() throws IOException {
        beginSale();
        List.of("#1 4 €60", "close all").forEach(line -> desk.run("clerk fair-1 " + line));
        desk.world.run(5_000);
        Files.writeString(folder.resolve("sheets.txt"), "1 4 $70\n");

        assertRefused(
                "charge 4 $20 Donation",
                "checkout 4 --paid cash --amount $20",
                "correct fair-1/1 --price $70",
                "correct fair-1 --paper @sheets.txt",
                "clerk fair-1 correct 1 price $70");

        desk.run("charge 4 €20 Donation");
        assertThat(desk.run("checkout 4 --json")).contains("\"owedCents\":8000", "\"paidCents\":0");
    }

    @Test
    void shouldFollowTheCurrencyOfASingleItem() {
        desk.run("item add Mug --id mug --start-price 5 EUR");

        assertRefused("start mug --start-price $8", "start mug --reserve $80");
        desk.run("start mug --start-price €8 --house");
        assertRefused("bid mug-1 $9", "bid mug $9");

        assertThat(desk.run("bid mug €8")).contains("8.00");
    }

    @Test
    void shouldFollowTheCurrencyOfTheEvent() {
        desk.run("event set --currency EUR");

        assertRefused("event set --goal $500", "start lamp --start-price $8");

        assertThat(desk.run("event set --currency USD --goal $500")).contains("Goal: 500.00 USD");
    }

    @Test
    void shouldRefuseTheStepsOfASale() {
        assertRefused("sell @lots.csv --way silent --each 1h --currency EUR --steps 0:$1");
    }

    @Test
    void shouldTakeAnyCurrencyWhereNoneIsNamed() {
        desk.run("start lamp --start-price £8 --house");

        assertThat(desk.run("bid lamp-1 $9")).contains("9.00");
    }
}
