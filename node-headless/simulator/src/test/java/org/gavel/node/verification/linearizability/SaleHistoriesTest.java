package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.verification.linearizability.AuctionVerdict.Verdict;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the checking of multi-lot sales, lot by lot. */
class SaleHistoriesTest {
    private final List<String> lines = new ArrayList<>(List.of(
            "{\"type\":\"terms\",\"auction\":\"evening-1\",\"way\":\"live\",\"steps\":[{\"from\":0,\"step\":0.50}]}"));

    /**
     * @param answer 'accepted' or 'rejected', followed by any other fields of the answer; empty if the outcome is
     *     unknown
     */
    private void addCall(String client, String op, String auction, String asked, String answer) {
        lines.add("{\"client\":\"" + client + "\",\"type\":\"invoke\",\"op\":\"" + op + "\",\"auction\":\"" + auction
                + "\"" + asked + "}");
        lines.add("{\"client\":\"" + client + "\",\"type\":\""
                + (answer.isEmpty() ? "info\"" : "ok\",\"result\":\"" + answer.replaceFirst("^\\w+", "$0\"")) + "}");
    }

    private void bid(String client, String lot, int amount, String answer) {
        addCall(client, "bid", "evening-1/" + lot, ",\"amount\":" + amount, answer);
    }

    private void clerk(String op, String lot) {
        addCall("clara", op, lot.isEmpty() ? "evening-1" : "evening-1/" + lot, "", "accepted");
    }

    private void listAndOpen(String way) {
        lines.set(0, lines.get(0).replace("live", way));
        addCall(
                "clara",
                "lots",
                "evening-1",
                ",\"lots\":[{\"lot\":\"12\",\"startPrice\":10,\"reserve\":12},{\"lot\":\"12a\"}]",
                "accepted");
        addCall("clara", "begin", "evening-1", "", "accepted" + (way.equals("silent") ? "" : ",\"lot\":\"12\""));
    }

    private List<AuctionVerdict> checkHistory() throws IOException, HistoryFormatException {
        return new HistoryChecker(10_000).check(new BufferedReader(new StringReader(String.join("\n", lines))));
    }

    private void assertValid() throws IOException, HistoryFormatException {
        assertThat(checkHistory()).singleElement().satisfies(verdict -> {
            assertThat(verdict.verdict())
                    .as(verdict.sentence() + verdict.stuck())
                    .isEqualTo(Verdict.OK);
            assertThat(verdict.auction()).isEqualTo("evening-1");
        });
    }

    private void assertViolation(String lot, String sentence) throws IOException, HistoryFormatException {
        assertThat(checkHistory()).singleElement().satisfies(verdict -> {
            assertThat(verdict.verdict()).isEqualTo(Verdict.VIOLATION);
            assertThat(verdict.auction()).isEqualTo("evening-1/" + lot);
            assertThat(verdict.contradiction().sentence()).contains(sentence);
            assertThat(verdict.shortestPrefix()).isEqualTo(lines.size());
        });
    }

    private void buyTickets(String client, int count, String answer) {
        addCall(client, "buy-now", "evening-1/2", ",\"amount\":10,\"count\":" + count, answer);
    }

    @Test
    void shouldFindALotThatIsOversold() throws Exception {
        addCall(
                "clara",
                "lots",
                "evening-1",
                ",\"lots\":[{\"lot\":\"2\",\"fixedPrice\":10,\"quantity\":3}]",
                "accepted");
        addCall("clara", "begin", "evening-1", "", "accepted,\"lot\":\"2\"");
        buyTickets("ana", 2, "accepted");
        buyTickets("bo", 2, "rejected");
        clerk("undo", "2");
        buyTickets("bo", 3, "accepted");
        assertValid();

        buyTickets("cy", 1, "accepted");
        assertViolation("2", "buying now for 10.00 was accepted, which");
    }

    @Test
    void shouldAllowABidBelowTheAskingPriceOnlyIfAClerkHasConfirmedIt() throws Exception {
        listAndOpen("live");
        addCall("clara", "bid", "evening-1/12", ",\"amount\":8,\"paddle\":1,\"belowAsking\":true", "accepted");
        addCall("clara", "bid", "evening-1/12", ",\"amount\":8,\"paddle\":2,\"belowAsking\":true", "rejected");
        addCall("ana", "bid", "evening-1/12", ",\"amount\":8.25,\"belowAsking\":true", "rejected");
        addCall("clara", "bid", "evening-1/12", ",\"amount\":8.25,\"paddle\":2,\"belowAsking\":true", "accepted");
        assertValid();

        addCall("clara", "bid", "evening-1/12", ",\"amount\":8.50,\"paddle\":1", "accepted");
        assertViolation("12", "8.50 was accepted");
    }

    @Test
    void shouldFindABidOnALotThatWasRemoved() throws Exception {
        lines.set(0, lines.get(0).replace("live", "silent"));
        addCall("clara", "lots", "evening-1", ",\"lots\":[{\"lot\":\"12\"},{\"lot\":\"13\"}]", "accepted");
        clerk("remove", "12");
        clerk("remove", "13");
        addCall("clara", "lots", "evening-1", ",\"lots\":[{\"lot\":\"13\"}]", "accepted");
        clerk("begin", "");
        bid("ana", "13", 10, "accepted");
        bid("ana", "12", 10, "rejected");
        assertValid();

        bid("bo", "12", 10, "accepted");
        assertViolation("12", "was accepted");
    }

    @Test
    void shouldAcceptARestoreWithoutAnAnswer() throws Exception {
        listAndOpen("live");
        bid("ana", "12", 10, "accepted");
        clerk("withdraw", "12");
        addCall("clara", "restore", "evening-1/12", "", "");
        bid("bo", "12", 11, "accepted");
        assertValid();
    }

    @Test
    void shouldAcceptASaleInWhichTheClerkUndoesMistakes() throws Exception {
        listAndOpen("live");
        bid("ana", "12", 10, "accepted");
        bid("bo", "12a", 5, "rejected");
        bid("bo", "12", 100, "accepted");
        clerk("undo", "12");
        bid("cy", "12", 11, "accepted,\"leader\":\"cy\",\"bids\":2");
        addCall(
                "clara",
                "bid",
                "evening-1",
                ",\"amount\":12,\"paddle\":47",
                "accepted,\"lot\":\"12\",\"leader\":\"hall\"");
        clerk("sold", "12");
        clerk("undo", "12");
        clerk("pause", "");
        bid("ana", "12", 99, "rejected");
        clerk("resume", "");
        addCall("clara", "bid", "evening-1", ",\"amount\":20,\"paddle\":47", "");
        bid("ana", "12", 21, "accepted,\"price\":21,\"bids\":5");
        clerk("sold", "12");
        clerk("next", "12A");
        clerk("passed", "12a");
        lines.add(
                "{\"client\":\"ana\",\"type\":\"ok\",\"op\":\"result\",\"auction\":\"evening-1/12\",\"winner\":\"ana\",\"price\":21}");
        lines.add(
                "{\"client\":\"ana\",\"type\":\"ok\",\"op\":\"result\",\"auction\":\"evening-1/12a\",\"sold\":false}");
        assertValid();
    }

    @Test
    void shouldFindALowerBidAcceptedWithoutAnUndo() throws Exception {
        listAndOpen("live");
        bid("bo", "12", 100, "accepted");
        bid("cy", "12", 11, "accepted");
        assertViolation("12", "11.00 was accepted");
    }

    @Test
    void shouldFindALotSoldToSomebodyElse() throws Exception {
        listAndOpen("live");
        bid("ana", "12", 20, "accepted");
        bid("bo", "12", 30, "accepted");
        clerk("sold", "12");
        lines.add(
                "{\"client\":\"ana\",\"type\":\"ok\",\"op\":\"result\",\"auction\":\"evening-1/12\",\"winner\":\"ana\",\"price\":20}");
        assertViolation("12", "ana has won with 20.00");
    }

    @ParameterizedTest
    @CsvSource({"sold, 12", "pause, ''", "withdraw, 12"})
    void shouldFindABidAcceptedWhileBiddingWasClosed(String command, String lot) throws Exception {
        listAndOpen("live");
        bid("ana", "12", 20, "accepted");
        clerk(command, lot);
        bid("bo", "12", 30, "accepted");
        assertViolation("12", "'" + command + "' was accepted");
    }

    @Test
    void shouldLetTheClockEndTheLotsOfASilentSaleOneByOne() throws Exception {
        listAndOpen("silent");
        bid("ana", "12", 20, "accepted");
        bid("bo", "12", 30, "rejected");
        bid("bo", "12a", 30, "accepted");
        lines.add(
                "{\"client\":\"bo\",\"type\":\"ok\",\"op\":\"result\",\"auction\":\"evening-1/12\",\"winner\":\"ana\",\"price\":20}");
        clerk("pause", "");
        clerk("resume", "");
        assertValid();
        bid("bo", "12", 40, "accepted");
        assertViolation("12", "40.00 was accepted");
    }

    /** Records a sale that runs on the production code, then changes one number in one answer. */
    @ParameterizedTest
    @EnumSource
    void shouldFindOneWrongNumberInASale(SaleWay way) throws Exception {
        for (int seed = 1; seed <= 8; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> recordedSale = recordedSale(way, random);
            lines.clear();
            lines.addAll(recordedSale);
            assertValid();
            List<Integer> standings = IntStream.range(0, recordedSale.size())
                    .filter(i -> recordedSale.get(i).contains("\"bids\":"))
                    .boxed()
                    .toList();
            int changed = standings.get(random.nextInt(standings.size()));
            String field = List.of("priceCents", "minimumCents", "bids").get(random.nextInt(3));
            lines.set(changed, recordedSale.get(changed).replaceFirst("\"" + field + "\":", "$01"));
            assertThat(checkHistory())
                    .as("seed " + seed + ": " + lines.get(changed))
                    .anyMatch(verdict -> verdict.verdict() == Verdict.VIOLATION);
        }
    }

    private static List<String> recordedSale(SaleWay way, SplittableRandom random) throws Exception {
        StringWriter out = new StringWriter();
        HistoryRecorder recorder = new HistoryRecorder(out, () -> 7, "t", true);
        AuctionState sale = new AuctionState();
        SaleTerms terms = new SaleTerms(way, 20_000, 1_000, 500, 0, "", Steps.USUAL);
        sale.apply(
                0,
                CommandId.NONE,
                AuctionCommand.open(new AuctionTerms(
                        "evening-1", Item.ofSale("evening", "E", terms), new Uid(1), "Clara", 1_000_000, 0)));
        recorder.terms("evening-1", SaleRules.of(terms));
        List<SaleWord> begin = List.of(
                SaleWord.lots(IntStream.range(1, 5)
                        .mapToObj(i -> aLot("" + i, "Lot")
                                .start(random.nextLong(2_000))
                                .reserve(random.nextLong(3_000))
                                .build())
                        .toList()),
                SaleWord.begin());
        for (int i = 1; i <= 80; i++) {
            int who = i <= begin.size() ? 1 : 1 + random.nextInt(4);
            SaleWord command = i <= begin.size()
                    ? begin.get(i - 1)
                    : who > 1
                            ? SaleWord.bid("" + (1 + random.nextInt(4)), random.nextLong(9_000), 0)
                            : List.of(
                                            SaleWord.undo("", ""),
                                            SaleWord.sold(""),
                                            SaleWord.next(""),
                                            SaleWord.pause(),
                                            SaleWord.resume(),
                                            SaleWord.resume(),
                                            SaleWord.bid("1", random.nextLong(3_000), 7)
                                                    .belowAsking())
                                    .get(random.nextInt(7));
            int place = i;
            recorder.say(
                    "evening-1",
                    new Uid(who),
                    command,
                    () -> false,
                    () -> CompletableFuture.completedFuture(new BidResult(
                            place,
                            ReportedOutcome.of(new String(
                                    sale.apply(place * 500L, new CommandId(new Uid(who), 1, place), command.toBytes())
                                            .toJson(),
                                    StandardCharsets.UTF_8)))));
            sale.apply(i * 500L, CommandId.NONE, AuctionCommand.close());
        }
        return out.toString().lines().toList();
    }

    @Test
    void shouldSayWhatIsMissingWhereNobodyNamesTheSalesTerms() throws Exception {
        listAndOpen("live");
        bid("ana", "12", 20, "accepted");
        lines.remove(0);
        assertThat(checkHistory())
                .allMatch(verdict -> verdict.verdict() == Verdict.UNKNOWN)
                .extracting(AuctionVerdict::sentence)
                .allMatch(s -> s.contains("\"auction\":\"evening-1\",\"way\":\"live\""));
    }

    @Test
    void shouldRecordSaleCommandsAndForwardUpdatesToTheListener() throws Exception {
        StringWriter out = new StringWriter();
        HistoryRecorder recorder = new HistoryRecorder(out, () -> 7, "t", true);
        List<SaleInfo> shown = new ArrayList<>();
        AuctionListener listener = recorder.listener("evening-1", new Uid(0xA), new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) {}

            @Override
            public void onSale(SaleInfo sale) {
                shown.add(sale);
            }
        });
        listener.onEvent(new AuctionEvent(
                "evening-1",
                2,
                0,
                ReportedOutcome.of(
                        "{\"type\":\"snapshot\",\"state\":\"running\",\"item\":{\"id\":\"evening\",\"title\":\"E\",\"startPriceCents\":0,"
                                + "\"incrementCents\":1,\"sale\":{\"way\":\"live\",\"steps\":[]}},\"seller\":\"0000000000005e11\"}"),
                false,
                EventKind.SNAPSHOT));
        recorder.say(
                "evening-1",
                new Uid(0xC),
                SaleWord.lots(List.of(aLot("12A", "Vase").start(10_00).build())),
                () -> false,
                () -> answer("lots", 3, ""));
        recorder.say(
                "evening-1",
                new Uid(0xC),
                SaleWord.begin(),
                () -> false,
                () -> answer(
                        "begin",
                        4,
                        ",\"lot\":\"12A\",\"priceCents\":1000,\"minimumCents\":1000,\"bids\":0,\"leader\":\"\""));
        recorder.say(
                "evening-1", new Uid(0xC), SaleWord.call(), () -> false, () -> answer("call", 5, ",\"lot\":\"12A\""));
        recorder.say(
                "evening-1",
                new Uid(0xB),
                SaleWord.bid("12A", 15_00, 0),
                () -> false,
                () -> answer(
                        "bid",
                        6,
                        ",\"lot\":\"12A\",\"priceCents\":1500,\"minimumCents\":1600,\"bids\":1,\"leader\":\"000000000000000b\""));
        SaleInfo over = aSale("evening-1", "E").phase(SalePhase.FINISHED).seq(9).build();
        listener.onSale(over);
        assertThat(shown).containsExactly(over);
        assertThat(out.toString())
                .contains("\"op\":\"bid\",\"client\":\"000000000000000b\",\"auction\":\"evening-1/12a\"")
                .doesNotContain("\"op\":\"call\"");
        lines.clear();
        lines.addAll(out.toString().lines().toList());
        assertValid();
        lines.replaceAll(line -> line.replace("\"minimumCents\":1600", "\"minimumCents\":1550"));
        assertThat(checkHistory()).singleElement().matches(verdict -> !verdict.isOk());
    }

    private static CompletableFuture<BidResult> answer(String type, long seq, String rest) {
        return CompletableFuture.completedFuture(new BidResult(
                seq, ReportedOutcome.of("{\"type\":\"" + type + "\",\"result\":\"accepted\"" + rest + "}")));
    }
}
