package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                "bid fair-1/1 50 dollars --as ada",
                "bid fair-1/1 CA$50 --as ada",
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
                "charge 4 20 USD Donation",
                "charge 4 20 pounds Donation",
                "checkout 4 --paid cash --amount $20",
                "correct fair-1/1 --price $70",
                "correct fair-1 --paper @sheets.txt",
                "clerk fair-1 correct 1 price $70",
                "clerk fair-1 correct 1 price 70 USD");

        desk.run("charge 4 €20 Donation");
        assertThat(desk.run("checkout 4 --json")).contains("\"owedCents\":8000", "\"paidCents\":0");
    }

    @Test
    void shouldTakeTheBillsCurrencyAfterASpace() {
        beginSale();
        List.of("#1 4 €60", "close all").forEach(line -> desk.run("clerk fair-1 " + line));
        desk.world.run(5_000);

        desk.run("clerk fair-1 correct 1 price 70 EUR because misheard");

        assertThat(desk.run("charge 4 20 euros Donation")).contains("20.00 EUR for Donation");
        assertThat(desk.run("charge 4 5 Pound cake")).contains("5.00 EUR for Pound cake");
        assertThat(desk.run("charge 4 5 Top prize")).contains("5.00 EUR for Top prize");
        assertThat(desk.run("checkout 4 --json")).contains("\"owedCents\":10000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start price\n2,Rug,$20",
                "start price\n2,Rug,20 USD",
                "Start price (USD)\n2,Rug,20",
                "Start price in dollars\n2,Rug,20",
                "start price,Reserve $\n2,Rug,20,30",
                "start price,value\n2,Rug,20,$30"
            })
    void shouldRefuseAListInAnotherCurrency(String rest) throws IOException {
        Files.writeString(folder.resolve("other.csv"), "lot,title," + rest);
        Files.writeString(folder.resolve("euros.csv"), "lot,title,Start price (Euro)\n4,Jar,€9\n");
        desk.run("event set --currency EUR");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");

        for (String command : List.of(
                "sell @other.csv --way silent --each 1h --name other",
                "sell @other.csv --into fair-1",
                "sell @other.csv --into fair-1 --dry-run",
                "item import @other.csv")) {
            assertThat(desk.run(ExitCode.USAGE, command))
                    .as(command)
                    .contains("the list is not in EUR", "give all its prices in EUR");
        }
        assertRefused("event lot fair-1 --title Rug --start-price $20");

        assertThat(desk.run("sell @euros.csv --into fair-1")).contains("1 added");
        assertThat(desk.run("item import @euros.csv")).contains("added 1 item");
    }

    @Test
    void shouldNeverAddTheSalesOfListsInDifferentCurrencies() throws IOException {
        Files.writeString(folder.resolve("euros.csv"), "lot,title,start price\n1,Jar,€20\n");
        Files.writeString(folder.resolve("dollars.csv"), "lot,title,start price ($)\n1,Rug,30\n");
        desk.run("guests 4 Deniz");
        for (String sale : List.of("euros-1", "dollars-2")) {
            String name = sale.split("-")[0];
            desk.run("sell @" + name + ".csv --way live --name " + name);
            List.of("4 30", "sold", "end").forEach(line -> desk.run("clerk " + sale + " " + line));
            desk.world.run(5_000);
        }

        assertThat(desk.run("checkout 4 --json"))
                .contains("\"currency\":\"€\"", "\"currency\":\"$\"", "\"owedCents\":3000")
                .doesNotContain("6000");
    }

    @Test
    void shouldRecogniseARepeatedSaleThatGotItsCurrencyFromTheCluster() {
        desk.run("event set --currency ₺");
        desk.run("sell @lots.csv --way live --name fair --prepare");

        assertThat(desk.run("sell @lots.csv --way live --name fair")).contains("sale fair-1");
    }

    @Test
    void shouldChangeTheCurrencyOfAnItemOnlyWithItsStartPrice() {
        desk.run("item add Mug --id mug --start-price 5 EUR");

        assertRefused("item edit mug --reserve $30");

        desk.run("item edit mug --start-price $6 --reserve $30");
        assertThat(desk.run(ExitCode.USAGE, "start mug --reserve €8")).contains("is not in $");
    }

    @Test
    void shouldKeepTheCodeOfAnItemWhoseOtherPricesAreTypedWithItsSign() {
        desk.run("item add Mug --id mug --start-price 5 CAD");

        desk.run("item edit mug --reserve $30 --increment $2 --buy-now $90");

        assertThat(desk.run(ExitCode.USAGE, "start mug --reserve €8")).contains("is not in CAD");
    }

    @Test
    void shouldGiveAnItemWithoutACurrencyThatOfAnyPrice() {
        desk.run("item add Mug --id mug --start-price 5");

        desk.run("item edit mug --reserve €30");

        assertThat(desk.run(ExitCode.USAGE, "start mug --reserve $8")).contains("is not in €");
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

        assertRefused(
                "event set --goal $500",
                "start lamp --start-price $8",
                "item add Mug --start-price $5",
                "item edit lamp --start-price $5");

        assertThat(desk.run("event set --currency USD --goal $500")).contains("Goal: 500.00 USD");
    }

    @Test
    void shouldRefuseTheStepsOfASale() {
        assertRefused("sell @lots.csv --way silent --each 1h --currency EUR --steps 0:$1");
    }

    @Test
    void shouldTakeAnyCurrencyWhereNoneIsNamed() {
        desk.run("start lamp --start-price 8 --house");

        assertThat(desk.run(ExitCode.USAGE, "bid lamp-1 9 million")).contains("not a currency");
        assertThat(desk.run("bid lamp-1 $9")).contains("9.00");
    }

    @Test
    void shouldGiveAnAuctionTheCurrencyOfItsStartPrice() {
        desk.run("start lamp --start-price £8 --house");

        assertThat(desk.run(ExitCode.USAGE, "bid lamp-1 $9")).contains("is not in £");
    }

    @Test
    void shouldGiveTheClustersCurrencyToWhateverNamesNone() {
        desk.run("event set --currency ₺");
        desk.run("guests 4 Deniz");
        desk.run("charge 4 5 Tea");
        desk.run("sell @lots.csv --way live --name fair");
        List.of("4 50 lira", "sold").forEach(line -> desk.run("clerk fair-1 " + line));
        desk.run("charge 4 7 TL Cake");
        desk.run("charge 4 1 Water --currency TRY");

        assertThat(desk.run("checkout 4 --json").lines())
                .singleElement()
                .asString()
                .contains("\"currency\":\"₺\"", "\"owedCents\":6300");
        assertThat(desk.run("charge 4 $2 Postcard --currency USD")).contains("2.00 USD");
    }

    @Test
    void shouldNotAuctionAnItemInTheClustersCurrencyIfItWasEnteredInAnother() {
        desk.run("item add Mug --id mug --start-price $5");
        desk.run("event set --currency EUR");

        assertThat(desk.run(ExitCode.USAGE, "start mug")).contains("item edit");
        desk.run("item edit mug --start-price €4");
        desk.run("start mug");
    }

    @Test
    void shouldNotAddChargesInDifferentCurrenciesInALab() {
        desk.run("guests 4 Deniz");
        desk.run("charge 4 €20 Tea");

        assertThat(desk.run(ExitCode.USAGE, "charge 4 $30 Cake")).contains("is not in €");
    }

    @Test
    void shouldKeepTwoSpellingsOfAnAskedCurrencyOnOneBill() {
        desk.run("event set --currency £");
        desk.run("guests 4 Deniz");
        desk.run("charge 4 20 Tea --currency TL");
        desk.run("charge 4 30 Cake --currency ₺");
        desk.run("charge 4 5 Dates --currency EGP");

        assertThat(desk.run("checkout 4 --json").lines()).hasSize(2);
        assertThat(desk.run("checkout 4 --json")).contains("\"owedCents\":5000", "\"currency\":\"EGP\"");
    }

    @Test
    void shouldNotTakeAPaymentInTheCurrencyOfAnotherGuest() {
        desk.run("event set --currency ₺");
        desk.run("guests 4 Deniz");
        desk.run("guests 5 Eda");
        desk.run("charge 4 140 Tea");
        desk.run("charge 5 20 Postcard --currency USD");

        assertThat(desk.run(ExitCode.USAGE, "checkout 4 --paid cash --amount $10 --yes"))
                .contains("is not in ₺");
    }

    @Test
    void shouldNotAddAListWithACurrencyToASaleWithoutOne() throws IOException {
        Files.writeString(folder.resolve("more.csv"), "lot,title,start price\n2,Rug,$20\n");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");

        assertThat(desk.run(ExitCode.USAGE, "sell @more.csv --into fair-1")).contains("the sale has no currency");
        desk.run("clerk fair-1 currency $");
        desk.run("sell @more.csv --into fair-1");
    }

    @Test
    void shouldNotTakeTheCurrencyOfAChargeForItsText() {
        desk.run("event set --currency EUR");
        desk.run("guests 4 Deniz");

        assertRefused("charge 4 20 Dollars Raffle", "charge 4 20 Pounds Raffle", "charge 4 2000 jpy Raffle");

        assertThat(desk.run("charge 4 20 Euro Raffle")).contains("20.00 EUR for Raffle");
        assertThat(desk.program.run("charge", "4", "5", "Dollars for Scholars")).isZero();
        assertThat(desk.run("checkout 4 --json")).contains("\"owedCents\":2500");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Currency", "Währung", "Price currency", "Ccy"})
    void shouldReadAColumnOfCurrencies(String header) throws IOException {
        String list = "Lot,Title,Start price," + header + "\n1,Canoe,45,USD\n";
        Files.writeString(folder.resolve("dollars.csv"), list);
        Files.writeString(folder.resolve("mixed.csv"), list + "2,Stool,12000,JPY\n");
        desk.run("event set --currency EUR");

        assertRefused("sell @dollars.csv --way live", "item import @dollars.csv");
        assertThat(desk.run(ExitCode.USAGE, "lots @mixed.csv")).contains("'JPY' is not in USD");

        assertThat(desk.run("sell @dollars.csv --way live --currency USD")).contains("1 lot");
    }

    @Test
    void shouldNotTakePesosForTheDollarsOfAnEvent() throws IOException {
        Files.writeString(folder.resolve("mixed.csv"), "lot,title,start price\n1,Rug,$200\n2,Vase,MXN 5000\n");
        desk.run("event set --currency $");
        desk.run("guests 4 Deniz");
        desk.run("sell @lots.csv --way silent --each 1h --name fair");

        for (String command : List.of(
                "sell @mixed.csv --way live",
                "sell @mixed.csv --into fair-1",
                "bid fair-1/1 MXN 5000 --as ada",
                "bid fair-1/1 5000 pesos --as ada",
                "clerk fair-1 #1 4 CAD 50",
                "charge 4 5000 MXN Raffle")) {
            assertThat(desk.run(ExitCode.USAGE, command)).as(command).contains("is not in $");
        }

        assertThat(desk.run("bid fair-1/1 50 USD --as ada")).contains("50.00");
    }

    @Test
    void shouldRefuseThreeDigitsAfterACommaEverywhereAtADinarEvent() throws IOException {
        Files.writeString(folder.resolve("dinars.csv"), "lot,title,start price\n7,Rug,\"45,500\"\n");
        desk = new Terminal(12, folder);
        desk.run("event set --currency TND");
        desk.run("guests 4 Deniz");
        desk.run("start lamp --house");
        desk.run("sell @lots.csv --way live --name fair");
        List.of("4 60", "sold").forEach(line -> desk.run("clerk fair " + line));

        for (String command : List.of(
                "bid lamp 45,500",
                "bid fair-2/1 45,500",
                "charge 4 45,500 Raffle",
                "correct fair-2/1 --price 45,500 --yes",
                "checkout 4 --paid cash --amount 45,500 --yes",
                "start sextant --start-price 45,500",
                "item add Mug --start-price 45,500",
                "item edit sextant --reserve 45,500",
                "event set --goal 45,500",
                "event lot fair-2 --title Rug --start-price 45,500",
                "sell @dinars.csv --way live",
                "sell @dinars.csv --into fair-2",
                "item import @dinars.csv")) {
            assertThat(desk.run(ExitCode.USAGE, command)).as(command).contains("'45,500' can mean");
        }

        assertThat(desk.run("charge 4 45,500 Raffle --currency EUR")).contains("45500.00");
    }

    @Test
    void shouldKeepAnEventFromHavingNoCurrency() {
        assertThat(desk.run(ExitCode.USAGE, "event create Fair --bind loopback"))
                .contains("--currency");
        assertThat(desk.run(ExitCode.USAGE, "event create Fair --bind loopback --currency="))
                .contains("Give the event a currency");

        desk.run("event set --currency EUR");
        assertThat(desk.run(ExitCode.USAGE, "event set --currency=")).contains("must be a sign or a short code");
    }
}
