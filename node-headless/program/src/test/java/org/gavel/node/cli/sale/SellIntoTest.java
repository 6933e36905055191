package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.NoAnswerException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends lists to a simulated cluster: late lots and corrections for a running sale, and lists that are refused. */
class SellIntoTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @BeforeEach
    void startTheCluster() {
        program.opener = new SimulatedHouse(5)::open;
    }

    private void bidForTheBicycle() throws IOException {
        assertThat(sell("title,start price\nBicycle,80\nLamp,40\n", "--way", "silent", "--each", "2h"))
                .isZero();
        assertThat(program.run("bid", "sale-1/1", "90", "--as", "mika")).isZero();
    }

    private int sell(String list, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("list.csv"), list);
        program.out.clear();
        program.err.clear();
        return program.run(Stream.concat(Stream.of("sell", file.toString(), "--as", "clara"), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Returns the number, title and price of each lot. */
    private List<String> lots() {
        program.out.clear();
        program.run("sale", "sale-1");
        return program.out.stream()
                .skip(2)
                .map(line -> line.split(" {2,}"))
                .map(cells -> cells[0] + " " + cells[1] + " " + cells[3])
                .toList();
    }

    @Test
    void shouldMatchRowsWithoutLotNumbersByTitleAndAppendTheOthers() throws IOException {
        bidForTheBicycle();
        assertThat(sell("title,start price\nJar of jam,3\nBicycle,80\nCake,5\nLamp,45\n", "--into", "sale-1"))
                .isZero();
        List<String> shown = List.copyOf(program.out);

        assertThat(lots()).containsExactly("1 Bicycle 90.00", "2 Lamp 45.00", "3 Jar of jam 3.00", "4 Cake 5.00");
        assertThat(shown).contains("add lot 3 Jar of jam", "change lot 2 Lamp: the start price 40.00 becomes 45.00");
    }

    @Test
    void shouldGiveABidToAnotherTitleOnlyAfterConfirmation() throws IOException {
        bidForTheBicycle();
        String list = "lot,title,start price\n1,Jar of jam,3\n";

        assertThat(sell(list, "--into", "sale-1")).isEqualTo(ExitCode.USAGE);
        assertThat(String.join("\n", program.err)).contains("90.00", "Bicycle", "Jar of jam", "--yes");
        assertThat(lots()).contains("1 Bicycle 90.00");

        assertThat(sell(list, "--into", "sale-1", "--yes")).isZero();
        assertThat(lots()).contains("1 Jar of jam 90.00");
    }

    @Test
    void shouldChangeNothingInADryRunOrWhenThePersonDeclines() throws IOException {
        bidForTheBicycle();
        String list = "title,value\nCake,5\n";
        assertThat(sell(list, "--into", "sale-1", "--dry-run", "--json")).isZero();
        assertThat(program.out).singleElement().asString().contains("\"applied\":false", "\"added\":1", "Cake");

        program.interactive = true;
        program.input = "no\n";
        assertThat(sell(list, "--into", "sale-1")).isEqualTo(ExitCode.REFUSED);
        assertThat(lots()).hasSize(2);

        program.input = "yes\n";
        assertThat(sell(list, "--into", "sale-1")).isZero();
        assertThat(lots()).hasSize(3);

        program.input = "";
        assertThat(sell("title,start price\nJam,3\n", "--into", "sale-1"))
                .as("a list without a doubt")
                .isZero();
    }

    @Test
    void shouldEndANewSaleThatRefusesItsLots() throws IOException {
        CommandContext.Opener cluster = program.opener;
        program.opener = options -> withEmptiedLists(cluster.open(options));
        assertThat(sell("title,start price\nCake,5\n", "--way", "live", "--name", "second"))
                .isEqualTo(ExitCode.REFUSED);

        program.opener = cluster;
        assertThat(program.err).hasSize(2).endsWith("the list has no lots");
        assertThat(sell("title,start price\nCake,5\n", "--way", "live", "--name", "second"))
                .as("%s", program.err)
                .isZero();
    }

    /** Returns a house that empties each list of lots on its way, so that the sale refuses it. */
    private static AuctionHouse withEmptiedLists(AuctionHouse house) {
        return new WrappedHouse(house)
                .on(
                        HouseCall.Say.class,
                        say -> say.word().type().equals("lots")
                                ? house.say(say.saleId(), SaleWord.lots(List.of()))
                                : house.call(say));
    }

    @Test
    void shouldRefuseTheSameListsInLotsAndSellWithoutStartingASale() throws IOException {
        String tooLarge = IntStream.rangeClosed(1, 400)
                .mapToObj(lot -> lot + ",Lamp " + lot + ",5," + "long ".repeat(700) + "\n")
                .collect(Collectors.joining("", "lot,title,start price,description\n", ""));
        for (String list : List.of("lot,title,start price\n1/2,Lamp,5\n", tooLarge)) {
            assertThat(sell(list, "--way", "live", "--name", "second")).isEqualTo(ExitCode.USAGE);
            List<String> refusal = List.copyOf(program.err);
            program.err.clear();

            assertThat(program.run("lots", folder.resolve("list.csv").toString()))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(program.err).isEqualTo(refusal);
        }
        program.run("list");
        assertThat(program.out).isNotEmpty().noneMatch(line -> line.contains("second"));
    }

    @Test
    void shouldRefuseOptionsThatDifferFromTheSaleAndAcceptThoseThatRepeatIt() throws IOException {
        String options = "--way silent --each 2h --stagger 5s --soft-close 10s --premium 10 --currency EUR"
                + " --steps 0:1,20:2 --title Gala --name Sale";
        assertThat(sell("title,start price\nLamp,40\n", options.split(" "))).isZero();
        String late = "title,start price\nCake,5\n";

        for (String other : List.of(
                "--way live",
                "--each 1h",
                "--stagger 0s",
                "--soft-close 30s",
                "--premium 0",
                "--currency GBP",
                "--steps 0:1",
                "--title Ball",
                "--name ball",
                "--prepare")) {
            assertThat(sell(late, ("--into sale-1 " + other).split(" ")))
                    .as(other)
                    .isEqualTo(ExitCode.REFUSED);
            assertThat(program.err.toString()).contains(other.split(" ")[0], "new sale");
        }
        assertThat(lots()).hasSize(1);

        assertThat(sell(late, ("--into sale-1 " + options).split(" "))).isZero();
        assertThat(lots()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"startSale,false", "startSale,true", "lots,false", "lots,true", "begin,false", "begin,true"})
    void shouldCompleteTheSaleWhenTheCommandIsRepeatedAfterATimeout(String step, boolean arrives) throws IOException {
        String list = "title,start price\nCake,5\n";
        CommandContext.Opener cluster = program.opener;
        program.opener = options -> withoutAnswerTo(step, arrives, cluster.open(options));
        assertThat(sell(list, "--way", "silent", "--each", "2h")).isEqualTo(5);
        assertThat(program.err.toString()).contains("same command again");

        program.opener = cluster;
        boolean isComplete = step.equals("begin") && arrives;
        assertThat(sell(list, "--way", "silent", "--each", "2h"))
                .as("%s", program.err)
                .isEqualTo(isComplete ? ExitCode.REFUSED : ExitCode.DONE);

        assertThat(program.out + " " + program.err).contains(isComplete ? "is complete (sale-1)" : "sale-1: 1 lot");
        assertThat(program.run("bid", "sale-1/1", "5", "--as", "mika")).isZero();
        assertThat(sell(list, "--way", "silent", "--each", "1h")).isEqualTo(ExitCode.REFUSED);
        assertThat(sell(list + "Jam,3\n", "--way", "silent", "--each", "2h")).isEqualTo(ExitCode.REFUSED);
        assertThat(lots()).containsExactly("1 Cake 5.00");
    }

    /** Returns a house in which one step times out, either before or after it has taken effect. */
    private static AuctionHouse withoutAnswerTo(String step, boolean arrives, AuctionHouse house) {
        return new WrappedHouse(house)
                .on(
                        HouseCall.StartSale.class,
                        start -> step.equals("startSale") ? timeOut(start, arrives, house) : house.call(start))
                .on(
                        HouseCall.Say.class,
                        say -> step.equals(say.word().type()) ? timeOut(say, arrives, house) : house.call(say));
    }

    private static <T> CompletableFuture<T> timeOut(HouseCall<T> call, boolean arrives, AuctionHouse house) {
        if (arrives) {
            house.call(call);
        }
        return CompletableFuture.failedFuture(new NoAnswerException("no answer in time"));
    }
}
