package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.verification.linearizability.AuctionVerdict.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the checking of maximum bids and buy now on written histories, for single items and for lots. */
class MaximumHistoriesTest {
    private final List<String> lines = new ArrayList<>();
    private String auction;

    /** Adds a line, in which single quotes stand for double quotes. */
    private void line(String fields) {
        lines.add(("{" + fields + "}").replace('\'', '"'));
    }

    private String rules = ",'rules':8";

    private void open(String way, String prices) {
        lines.clear();
        auction = "a-1";
        if (way.equals("single")) {
            line("'type':'terms','auction':'a-1','increment':1," + prices);
            return;
        }
        line("'type':'terms','auction':'a-1','way':'" + way + "','steps':[{'from':0,'step':1}]" + rules);
        call("clara", "lots", ",'lots':[{'lot':'7'," + prices + "}]");
        answer("clara", "accepted", "");
        call("clara", "begin", "");
        answer("clara", "accepted", ",'lot':'7'");
        auction = "a-1/7";
    }

    private void call(String client, String op, String fields) {
        line("'type':'invoke','client':'" + client + "','op':'" + op + "','auction':'" + auction + "'" + fields);
    }

    private void answer(String client, String result, String fields) {
        line("'type':'ok','client':'" + client + "','result':'" + result + "'" + fields);
    }

    private void accepted(String client, String op, Object amount, String leader, Object price) {
        call(client, op, ",'amount':" + amount);
        answer(client, "accepted", ",'leader':'" + leader + "','price':" + price);
    }

    private void rejected(String client, String op, Object amount) {
        call(client, op, ",'amount':" + amount);
        answer(client, "rejected", "");
    }

    private AuctionVerdict verdict() throws Exception {
        List<AuctionVerdict> verdicts =
                new HistoryChecker(10_000).check(new BufferedReader(new StringReader(String.join("\n", lines))));
        assertThat(verdicts).hasSize(1);
        return verdicts.get(0);
    }

    private void assertValid() throws Exception {
        assertThat(verdict().verdict()).as(verdict().stuck().toString()).isEqualTo(Verdict.OK);
    }

    private String violation() throws Exception {
        AuctionVerdict verdict = verdict();
        assertThat(verdict.verdict()).isEqualTo(Verdict.VIOLATION);
        assertThat(verdict.shortestPrefix()).isEqualTo(lines.size());
        return verdict.contradiction().sentence();
    }

    /** Each step gives a bidder, a maximum, and who is then winning at what price. */
    @ParameterizedTest
    @CsvSource({
        "5, 0, A 10 A 5; B 6 A 7",
        "5, 0, A 5 A 5; B 7 B 6; C 7 B 7",
        "10, 0, A 11 A 10; B 11.02 B 11.02",
        "15, 50, A 75 A 50",
        "15, 50, A 40 A 15",
        "5, 0, A 10 A 5; B 10 A 10; A 15 A 10"
    })
    void shouldAcceptOnlyTheRightAutomaticPrice(int start, int reserve, String steps) throws Exception {
        for (String way : List.of("single", "timed", "silent")) {
            open(way, "'startPrice':" + start + ",'reserve':" + reserve);
            for (String step : steps.split("; ")) {
                String[] words = step.split(" ");
                accepted(words[0], "maximum", words[1], words[2], words[3]);
            }
            assertValid();
            lines.add(lines.remove(lines.size() - 1).replaceFirst("\"price\":[0-9.]+", "\"price\":12"));
            assertThat(violation()).contains("the maximum", "was accepted at 12.00");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "silent"})
    void shouldFindARaisedMaximumThatWasLost(String way) throws Exception {
        open(way, "'startPrice':5");
        accepted("ana", "maximum", 10, "ana", 5);
        accepted("bo", "bid", 6, "ana", 7);
        accepted("ana", "maximum", 30, "ana", 7);
        assertValid();
        accepted("bo", "bid", 20, "bo", 20);
        assertThat(violation()).contains("ana was told that the maximum 30.00 was accepted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "silent"})
    void shouldPlaceARepeatedMaximumWhereverItFits(String way) throws Exception {
        open(way, "'startPrice':5");
        accepted("ana", "maximum", 10, "ana", 5);
        accepted("ana", "maximum", 10, "ana", 5);
        call("ana", "maximum", ",'amount':10,'process':'slow'");
        accepted("ana", "maximum", 30, "ana", 5);
        answer("ana", "accepted", ",'process':'slow'");
        accepted("bo", "bid", 20, "bo", 20);
        assertValid();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "silent"})
    void shouldLetOnlyOneBuyerBuyNow(String way) throws Exception {
        open(way, "'startPrice':5,'reserve':20,'buyNow':40");
        accepted("ana", "maximum", 10, "ana", 5);
        accepted("bo", "buy-now", 40, "bo", 40);
        rejected("cy", "buy-now", 40);
        assertValid();
        accepted("cy", "bid", 50, "cy", 50);
        assertThat(violation()).contains("50.00 was accepted");
    }

    @ParameterizedTest
    @CsvSource({"single, 25, 40", "silent, 25, 40", "single, 10, 39", "silent, 10, 39"})
    void shouldFindABuyNowThatWasNotOffered(String way, int bid, int price) throws Exception {
        open(way, "'startPrice':5,'reserve':20,'buyNow':40");
        accepted("ana", "bid", bid, "ana", bid);
        accepted("bo", "buy-now", price, "bo", price);
        assertThat(violation()).contains("buying now for " + price + ".00 was accepted");
    }

    @Test
    void shouldFindAMaximumInALiveSale() throws Exception {
        open("live", "'startPrice':5");
        rejected("ana", "maximum", 10);
        assertValid();
        accepted("ana", "maximum", 10, "ana", 5);
        assertThat(violation()).contains("the maximum 10.00 was accepted");
    }

    @Test
    void shouldRestoreAMaximumWhenAClerkUndoesABid() throws Exception {
        open("silent", "'startPrice':5");
        accepted("ana", "maximum", 10, "ana", 5);
        accepted("bo", "bid", 900, "bo", 900);
        call("clara", "undo", "");
        answer("clara", "accepted", ",'leader':'ana','price':5,'bids':1");
        accepted("bo", "bid", 9, "ana", 10);
        assertValid();
    }

    @Test
    void shouldKnowWhoHoldsAPaddleThatIsOutbidAtOnce() throws Exception {
        open("silent", "'startPrice':5");
        accepted("ana", "maximum", 10, "ana", 5);
        call("clara", "bid", ",'amount':11,'paddle':502");
        answer("clara", "accepted", ",'leader':'bo','price':11");
        accepted("ana", "maximum", 20, "ana", 12);
        call("clara", "bid", ",'amount':15,'paddle':502");
        answer("clara", "accepted", ",'by':'bo','leader':'ana','price':16");
        assertValid();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "silent"})
    void shouldLetOnlyABlockOfItsHolderEndAMaximum(String way) throws Exception {
        for (String blocked : List.of("ana", "cy")) {
            open(way, "'startPrice':5");
            accepted("ana", "maximum", 50, "ana", 5);
            line("'type':'invoke','process':'desk','client':'" + blocked + "','op':'block','auction':'a-1'");
            accepted("bo", "bid", 6, "ana", 7);
            accepted("bo", "bid", 8, "bo", 8);
            assertThat(verdict().isOk()).as(blocked).isEqualTo(blocked.equals("ana"));
        }
    }

    @Test
    void shouldStillCheckALotOnWhichABlockHasEndedAMaximum() throws Exception {
        open("silent", "'startPrice':5");
        line("'type':'invoke','process':'desk','client':'ana','op':'block','auction':'a-1'");
        accepted("ana", "maximum", 50, "ana", 5);
        accepted("bo", "bid", 6, "bo", 6);
        accepted("ana", "maximum", 50, "ana", 7);
        accepted("bo", "bid", 8, "bo", 8);
        assertValid();
        accepted("cy", "bid", 8, "cy", 8);
        assertThat(violation()).contains("8.00");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCheckUndoAndAcceptByTheRulesThatTheHistoryNames(boolean current) throws Exception {
        rules = current ? rules : "";
        open("silent", "'startPrice':5,'reserve':100");
        accepted("clara", "maximum", "60,'paddle':21", "paddle 21", 5);
        accepted("bo", "bid", 30, "paddle 21", 31);
        accepted("clara", "maximum", "90,'paddle':21", "paddle 21", 31);
        call("clara", "undo", "");
        answer("clara", "accepted", ",'price':" + (current ? 31 : 5));
        call("clara", "accept", "");
        answer("clara", "accepted", ",'price':" + (current ? 60 : 5));
        assertValid();
    }
}
