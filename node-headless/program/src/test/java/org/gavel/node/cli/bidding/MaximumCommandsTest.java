package org.gavel.node.cli.bidding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.Terminal;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs maximum bids and buy now against simulated nodes. The maximum of 735.19 is never beaten, so it stays secret. */
@Tag("ci")
class MaximumCommandsTest {
    private static final Pattern SECRET = Pattern.compile("maximumCents|\\b735\\.?19\\b");
    private static final String LOTS = "lot,title,start price,step,Buy it now\n1,Sofa,100,10,\n2,Kite,8,1,30\n";

    @TempDir
    Path folder;

    private Terminal terminal;
    /** What the nodes remember, which is all that {@code explain} can print. */
    private final List<TraceEvent> traces = new ArrayList<>();

    @BeforeEach
    void startACluster() throws IOException {
        terminal = new Terminal(5, folder);
        terminal.world.traces(traces::add);
        Files.writeString(folder.resolve("lots.csv"), LOTS);
    }

    private void sell(String way) {
        terminal.run("sell @lots.csv --each 60s --name eve --as clara --way " + way);
    }

    @Test
    void shouldSayWhetherABidderIsWinningOrWasOutbidAtOnce() {
        sell("silent");

        assertThat(terminal.run("bid eve-1/1 200 --max --as ada"))
                .startsWith("you are winning eve-1/1 at 100.00, with a maximum of 200.00 (event ");
        assertThat(terminal.run("bid eve-1/1 120 --as bo"))
                .startsWith("you are not winning eve-1/1: 120.00 was outbid at once by an earlier maximum")
                .endsWith("the price is 130.00, and the next bid is at least 140.00");
        assertThat(terminal.run("bid eve-1/1 --max 150 --as bo --json"))
                .endsWith("\"priceCents\":16000,\"minimumCents\":17000,\"outbid\":true}");
        assertThat(terminal.run("bid eve-1/1 --max 1 250 EUR --as bo --json"))
                .endsWith("\"priceCents\":21000,\"maximumCents\":125000}");
        assertThat(terminal.run(4, "bid eve-1/1 --max 50 --as ada"))
                .contains("your maximum of 50.00 is rejected", "at least 220.00");
    }

    @Test
    void shouldNotCarryAnOptionOverToTheShellsNextBid() {
        sell("silent");
        terminal.program.input = "bid eve-1/1 --max 200\nbid eve-1/2 9\nbid eve-1/1 --buy-now\n";

        assertThat(terminal.run(4, "client --as ada"))
                .containsSubsequence("maximum of 200.00", "9.00 is the high bid", "there is no buy-now price");
    }

    @Test
    void shouldSellALotToItsFirstBuyer() {
        sell("silent");

        assertThat(terminal.run("sale eve-1")).contains("BUY NOW", "30.00").doesNotContain("YOUR MAX");
        assertThat(terminal.run(4, "bid eve-1/1 --buy-now --json")).contains("no-buy-now");
        assertThat(terminal.run(4, "bid eve-1/2 --buy-now 25 --json")).contains("buy-now-differs");
        assertThat(terminal.run("bid eve-1/2 --buy-now --as ada")).startsWith("you bought eve-1/2 for 30.00");
        assertThat(terminal.run(4, "bid eve-1/2 --buy-now --as bo")).startsWith("you did not buy eve-1/2");
        assertThat(terminal.run("sale eve-1")).doesNotContain("BUY NOW");
    }

    @Test
    void shouldAskBeforeBuyingAndBeforeAMaximumThatLooksLikeATypo() {
        sell("silent");
        terminal.program.interactive = true;
        terminal.program.input = "no\n";

        assertThat(terminal.run(4, "bid eve-1/2 --buy-now")).contains("Buy it now for 30.00?");
        assertThat(terminal.run(4, "bid eve-1/1 --max 20000")).contains("Bid up to 20000.00 anyway?");
        assertThat(terminal.run("sale eve-1 --json")).doesNotContain("\"bids\":1");
        assertThat(terminal.run("bid eve-1/2 --buy-now --yes")).startsWith("you bought");
    }

    @Test
    void shouldRefuseOptionsThatContradictEachOther() {
        assertThat(terminal.run(2, "bid lamp-1 5 --max --buy-now")).isEqualTo("give either --max or --buy-now");
        assertThat(terminal.run(2, "bid lamp-1 --max")).contains("AMOUNT is missing", "'bid lamp-1 --max 125'");
        assertThat(terminal.run(2, "item add Kite --start-price 8 --buy-now 5")).contains("below the start price");
        assertThat(terminal.run(2, "item edit lamp --buy-now 5 --no-buy-now")).contains("either");
    }

    @Test
    void shouldBuyASingleItemAtItsEditedPrice() {
        assertThat(terminal.run("item add Kite --start-price 8 --buy-now 30")).contains("or 30.00 to buy now");
        terminal.run("item edit kite --buy-now 35");
        assertThat(terminal.run("list --search kite")).contains("BUY NOW", "35.00");
        terminal.run("start kite --as clara");
        terminal.world.run(5_000);
        assertThat(terminal.run("list --search kite")).contains("BUY NOW", "35.00");

        assertThat(terminal.run("bid kite --buy-now --as ada --json")).endsWith("\"priceCents\":3500,\"bought\":true}");
        assertThat(terminal.run("join kite-1 --as ada")).contains("closed: sold to ada for 35.00");
    }

    @Test
    void shouldTakeAClerksPaperMaximumAndBuyNow() {
        sell("silent");

        assertThat(terminal.run("clerk eve-1 max 1 47 735.19 --as clara"))
                .isEqualTo("the maximum of paddle 47 is recorded; lot 1 Sofa, 100.00 by paddle 47: asking 110.00");
        assertThat(terminal.run("clerk eve-1 bid 1 48 120 --as clara"))
                .startsWith("paddle 48 was outbid at once by an earlier maximum; lot 1 Sofa, 130.00 by paddle 47");
        assertThat(terminal.run(2, "clerk eve-1 buy 1 48 --as clara")).contains("a bid of at least 140.00");
        assertThat(terminal.run(2, "clerk eve-1 max 1 48 --as clara")).contains("as in: max 12 47 200");
        assertThat(terminal.run("clerk eve-1 buy 2 48 --yes --as clara"))
                .isEqualTo("lot 2 Kite, 30.00 by paddle 48: sold");
    }

    @Test
    void shouldTakeAPaperMaximumForTheCurrentLot() {
        sell("timed");

        assertThat(terminal.run("clerk eve-1 47 max 200 --as clara")).contains("100.00 by paddle 47");
        assertThat(terminal.run("join eve-1 --as bo")).contains("'bid eve-1/2 --buy-now' buys it for 30.00");
    }

    @Test
    void shouldNoteThatALiveSaleHasNoBuyNow() {
        assertThat(terminal.run("sell @lots.csv --way live --name eve")).contains("a live sale has no buy now");
        assertThat(terminal.run("sell @lots.csv --into eve-1")).contains("a live sale has no buy now", "0 changed");
        assertThat(terminal.run(4, "bid eve-1/1 --max 200 --as ada")).contains("a live sale has no maximum bids");
    }

    @Test
    void shouldChangeBuyNowPricesWithAListThatHasNoLotNumbers() throws IOException {
        sell("silent");
        Files.writeString(
                folder.resolve("late.csv"), "title,start price,step,Sofortkauf\nSofa,100,10,400\nKite,8,1,\n");

        assertThat(terminal.run("lots @late.csv")).contains("BUY NOW", "400.00", "Sofortkauf = buy now");
        assertThat(terminal.run("sell @late.csv --into eve-1 --as clara"))
                .contains("Sofa: a buy-now price of 400.00 is added", "Kite: the buy-now price 30.00 is removed");
        assertThat(terminal.run("sale eve-1")).contains("400.00").doesNotContain("30.00");
    }

    @Test
    void shouldShowTheMaximumOnALotToNobodyButItsOwner() throws IOException {
        sell("silent");
        terminal.run("bid eve-1/1 --max 735.19 --as ada");
        terminal.run("bid eve-1/1 120 --as bo");

        assertThat(terminal.run("sale eve-1 --as ada")).contains("YOUR MAX", "735.19");
        assertThat(terminal.run("sale eve-1 --as ada --json")).contains("\"maximumCents\":73519");
        assertSecret("sale eve-1", "results eve-1", "cards --lots @cards.html", "join eve-1");
        assertThat(folder.resolve("cards.html")).content().contains("Sofa").doesNotContain("735.19");
        assertSecret("sale eve-1", "results --save @results.csv --bills @bills.html");
        assertThat(Files.readString(folder.resolve("results.csv")) + Files.readString(folder.resolve("bills.html")))
                .contains("Sofa")
                .doesNotContainPattern("735[.,]19");
    }

    @Test
    void shouldShowTheMaximumOnASingleItemToNobodyButItsOwner() {
        terminal.run("start lamp --as clara");
        terminal.run("bid lamp-1 --max 735.19 --as ada");
        terminal.world.run(5_000);

        assertThat(terminal.run("list --as ada")).contains("YOUR MAX", "735.19");
        assertThat(terminal.run("list --as ada --json")).contains("\"maximumCents\":73519");
        assertSecret("join lamp-1");
        assertSecret();
    }

    /** Runs the commands that read the event, and then these, as a rival and as the clerk, in both formats. */
    private void assertSecret(String... more) {
        for (List<String> reads : List.of(List.of("list", "status", "results", "ledger", "guests"), List.of(more))) {
            for (String read : reads) {
                for (String how : List.of(" --as bo --json", " --as bo", " --as clara --json", " --as clara")) {
                    assertThat(terminal.run(read + how)).as(read + how).doesNotContainPattern(SECRET);
                }
            }
        }
        assertThat(traces).isNotEmpty().map(TraceEvent::toString).noneMatch(SECRET.asPredicate());
    }

    @Test
    void shouldDescribeAutomaticBidsAndTheOwnMaximumToAParticipant() {
        sell("silent");
        terminal.run("bid eve-1/1 --max 200 --as ada");

        assertThat(List.of("bid 1 48 120", "bid 1 48 300", "buy 2 48 --yes"))
                .map(slip -> terminal.run("clerk eve-1 " + slip + " --as clara --json"))
                .map(json -> EventLines.text(AuctionEvent.of("eve-1", 1, 0, ReportedOutcome.of(json), false))
                        .substring(7))
                .containsExactly(
                        "paddle 48 bids 120.00 for lot 1 and is outbid at once; ada is winning at 130.00; "
                                + "next at least 140.00",
                        "paddle 48 bids 300.00 for lot 1 and is winning, after an automatic bid of 200.00 for ada; "
                                + "next at least 310.00",
                        "paddle 48 buys lot 2 now for 30.00");
        terminal.run("bid eve-1/1 --max 735.19 --as ada");
        assertThat(terminal.run("join eve-1 --as ada")).containsOnlyOnce("your maximum for lot 1 is 735.19");
    }

    @Test
    void shouldShowTheOwnMaximumAndTheOfferOnJoiningASingleAuction() {
        Program program = new Program();
        program.house.quote = new Quote(4_000, 4_500, true, 6_000L, 9_000L);
        program.input = "join lamp-3\n";

        assertThat(program.run("client")).isZero();
        assertThat(program.out)
                .map(String::strip)
                .containsExactly("your maximum is 60.00", "'bid lamp-3 --buy-now' buys it for 90.00");
    }
}
