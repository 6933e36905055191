package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** The lines of docs/reference/history-checker.md: what is written, and what is read back. */
class HistoryRecorderTest {
    private static final Uid MIKA = new Uid(0xA);
    private final StringWriter out = new StringWriter();
    private final HistoryRecorder recorder = new HistoryRecorder(out, () -> 7, "t", true);

    private List<String> lines() {
        return out.toString().lines().toList();
    }

    private static BidResult accepted(long seq, long cents) {
        return new BidResult(seq, ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"accepted\",\"priceCents\":" + cents
            + ",\"minimumCents\":" + (cents + 500) + ",\"leader\":\"000000000000000a\",\"bids\":1}"));
    }

    private static List<AuctionHistory> read(String text) throws IOException, HistoryFormatException {
        return HistoryReader.read(List.of(new HistorySource("", new BufferedReader(new StringReader(text)))), notice -> { });
    }

    @Test
    void shouldWriteTheCallBeforeItIsMadeAndTheAnswerBehindIt() {
        recorder.bid("lamp-1", MIKA, 4_000, () -> {
            assertThat(lines()).containsExactly("{\"time\":7,\"process\":\"t.1\",\"type\":\"invoke\",\"op\":\"bid\",\"client\":\"000000000000000a\","
                + "\"auction\":\"lamp-1\",\"value\":{\"amountCents\":4000}}");
            return CompletableFuture.completedFuture(accepted(9, 4_000));
        });
        assertThat(lines().get(1)).isEqualTo("{\"time\":7,\"process\":\"t.1\",\"type\":\"ok\",\"op\":\"bid\",\"client\":\"000000000000000a\","
            + "\"auction\":\"lamp-1\",\"value\":{\"result\":\"accepted\",\"seq\":9,\"priceCents\":4000,\"minimumCents\":4500,\"bids\":1,\"leader\":\"000000000000000a\"}}");
    }

    @Test
    void shouldLearnTheTermsOfASaleThatWasJoinedBeforeItOpened() {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL);

        recorder.listener("fair-1", MIKA, event -> { }).onSale(aSale("fair-1", "Fair").phase(SalePhase.PREPARED).seq(1).terms(terms).build());

        assertThat(lines()).anyMatch(line -> line.contains("\"type\":\"terms\"") && line.contains("\"way\":\"live\""));
    }

    @Test
    void shouldShowASingleAuctionAsASaleWithoutRecordingItAsOne() {
        List<SaleInfo> shown = new ArrayList<>();
        AuctionListener recorded = recorder.listener("lamp-1", MIKA, new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) { }

            @Override
            public void onSale(SaleInfo sale) {
                shown.add(sale);
            }

            @Override
            public boolean seesAuctionAsSale() {
                return true;
            }
        });

        recorded.onSale(aSale("lamp-1", "Lamp").way(SaleWay.TIMED).seq(1).front("1").deskClosed(true).terms(new SaleTerms(SaleWay.TIMED, 60_000, 0, 0, 0, "", Steps.USUAL)).build());

        assertThat(recorded.seesAuctionAsSale()).isTrue();
        assertThat(shown).hasSize(1);
        assertThat(lines()).noneMatch(line -> line.contains("terms"));
    }

    @Test
    void shouldNeedAHiddenReserveOnlyForWhatDependsOnIt() throws IOException, HistoryFormatException {
        String hidden = "{\"type\":\"terms\",\"auction\":\"lamp-1\",\"startPrice\":40,\"reserveHidden\":true}\n";
        String known = "{\"type\":\"terms\",\"auction\":\"lamp-1\",\"startPrice\":40,\"reserve\":90}\n";
        recorder.bid("lamp-1", MIKA, 4_000, () -> CompletableFuture.completedFuture(accepted(9, 4_000)));
        assertThat(read(hidden + out).get(0).terms()).isEqualTo(Terms.of(4_000, 1));

        recorder.record(Op.MAXIMUM, "lamp-1", MIKA, 10_000, () -> false, CompletableFuture<BidResult>::new);
        assertThat(read(hidden + out).get(0).terms()).isNull();
        assertThat(read(hidden + known + out).get(0).terms().reserveCents()).isEqualTo(9_000);
        assertThat(read(known + hidden + out).get(0).terms().reserveCents()).isEqualTo(9_000);
    }

    @Test
    void shouldReadBackWhatItWrote() throws IOException, HistoryFormatException {
        recorder.terms("lamp-1", RandomHistory.TERMS);
        recorder.terms("lamp-1", RandomHistory.TERMS);
        recorder.bid("lamp-1", MIKA, 4_000, () -> CompletableFuture.completedFuture(accepted(9, 4_000)));
        recorder.record(Op.JOIN, "lamp-1", MIKA, 0, () -> false, () -> CompletableFuture.completedFuture(new JoinResult("lamp-1", 3, false)));
        recorder.bid("lamp-1", MIKA, 4_400, CompletableFuture::new);
        AuctionHistory history = read(out.toString()).get(0);
        assertThat(history.terms()).isEqualTo(RandomHistory.TERMS);
        assertThat(history.operations()).extracting(Operation::op).containsExactly(Op.BID, Op.JOIN, Op.BID);
        assertThat(history.operations().get(0).answer()).isEqualTo(new Answer(true, 9, 4_000, 4_500, 1, MIKA, false, false));
        assertThat(history.operations().get(1)).isEqualTo(new Operation("t.1", Op.JOIN, MIKA, 0, Answer.done(3), 4, 5, null));
        assertThat(history.operations().get(2).isAnswered()).as("the last one is still under way").isFalse();
    }

    @Test
    void shouldTellApartWhatCertainlyFailedAndWhatNobodyKnows() throws IOException, HistoryFormatException {
        CompletableFuture<BidResult> late = new CompletableFuture<>();
        recorder.bid("lamp-1", MIKA, 1, () -> CompletableFuture.failedFuture(new RefusedException("too many")));
        recorder.bid("lamp-1", MIKA, 2, () -> late);
        recorder.bid("lamp-1", MIKA, 3, () -> CompletableFuture.completedFuture(new BidResult(0, ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"rejected\"}"))));
        late.completeExceptionally(new NoAnswerException("in time"));
        recorder.bid("lamp-1", MIKA, 4, () -> CompletableFuture.failedFuture(new NoAnswerException("at once")));
        assertThat(lines()).filteredOn(l -> !l.contains("invoke")).satisfiesExactly(l -> assertThat(l).contains("\"t.1\",\"type\":\"fail\""),
            l -> assertThat(l).contains("\"t.2\",\"type\":\"fail\"").contains("the auction is over"),
            l -> assertThat(l).contains("\"t.1\",\"type\":\"info\"").contains("in time"), l -> assertThat(l).contains("\"type\":\"info\""));
        assertThat(read(out.toString()).get(0).operations()).as("2 and 4 may have taken effect").extracting(Operation::amountCents).containsExactly(2L, 4L);
    }

    @Test
    void shouldCallARefusalCertainWhereNothingWasHeardOfTheAuctionBefore() throws IOException, HistoryFormatException {
        List<AuctionListener> listeners = new ArrayList<>();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        AuctionHouse slow = new WrappedHouse(new RefusingHouse("the test does not expect this call")).on(HouseCall.Watch.class, watch -> {
            listeners.add(watch.listener());
            return CompletableFuture.completedFuture(null);
        }).on(HouseCall.Bid.class, bid -> {
            CompletableFuture<BidResult> answer = new CompletableFuture<>();
            answers.add(answer);
            return answer;
        });
        RecordedHouse house = new RecordedHouse(slow, MIKA, recorder, () -> { });
        house.bid("lmap-1", 1, null);
        house.bid("lamp-1", 2, null);
        recorder.terms("vase-1", RandomHistory.TERMS);
        house.bid("vase-1", 3, null);
        house.watch("vase-1", event -> { });
        listeners.get(1).onEvent(new AuctionEvent("lamp-1", 2, 0, ReportedOutcome.of("{\"type\":\"snapshot\"}"), false, EventKind.SNAPSHOT));
        answers.forEach(answer -> answer.completeExceptionally(new RefusedException("there is no such auction")));
        List<AuctionHistory> histories = read(out.toString());
        assertThat(histories.get(0).operations()).as("it was never sent").isEmpty();
        assertThat(histories.get(1).operations()).as("it may have been sent, and taken effect").hasSize(1);
        assertThat(histories.get(2).operations()).as("sent, perhaps, before anybody listened").hasSize(1);
    }

    @Test
    void shouldLearnTheTermsAndTheResultFromTheStream() throws IOException, HistoryFormatException {
        AuctionListener listener = recorder.listener("lamp-1", MIKA, event -> { });
        listener.onEvent(new AuctionEvent("lamp-1", 2, 0, ReportedOutcome.of("{\"type\":\"snapshot\",\"state\":\"running\",\"item\":{\"id\":\"lamp\",\"title\":\"L\","
            + "\"startPriceCents\":4000,\"incrementCents\":500,\"reserveCents\":6000},\"seller\":\"0000000000005e11\"}"), false, EventKind.SNAPSHOT));
        ReportedOutcome closed = ReportedOutcome.of("{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":true,\"winner\":\"000000000000000a\",\"priceCents\":7000,\"bids\":3}");
        listener.onEvent(AuctionEvent.of("lamp-1", 9, 0, closed, false));
        listener.onEvent(AuctionEvent.of("lamp-1", 9, 0, closed, false));
        AuctionHistory history = read(out.toString()).get(0);
        assertThat(history.terms()).isEqualTo(RandomHistory.TERMS);
        assertThat(history.operations()).singleElement()
            .isEqualTo(new Operation("t.1", Op.RESULT, MIKA, 0, new Answer(true, 9, 7_000, Answer.ABSENT, 3, MIKA, true, false), 1, 3, null));
    }

    /** The INM cancels an auction whose nodes are all gone: it knows no standing, and says 'price 0 after 0 bids'. */
    @Test
    void shouldNotTakeTheZerosOfACancellationWithoutAStandingForAPrice() throws IOException, HistoryFormatException {
        String cancelled = "{\"type\":\"cancelled\",\"result\":\"accepted\",\"sold\":false,\"winner\":\"\",\"priceCents\":%d,\"bids\":%d,\"endsAtMs\":%d}";
        recorder.listener("lamp-1", MIKA, event -> { }).onEvent(AuctionEvent.of("lamp-1", 0, 0, ReportedOutcome.of(cancelled.formatted(0, 0, 0)), false));
        recorder.listener("lamp-1", MIKA, event -> { }).onEvent(AuctionEvent.of("lamp-1", 9, 0, ReportedOutcome.of(cancelled.formatted(7_000, 3, 5_000)), false));
        assertThat(read(out.toString()).get(0).operations()).extracting(Operation::answer).containsExactly(
            new Answer(true, 0, Answer.ABSENT, Answer.ABSENT, Answer.ABSENT, Uid.NOBODY, false, true),
            new Answer(true, 9, 7_000, Answer.ABSENT, 3, Uid.NOBODY, false, true));
    }

    @Test
    void shouldRefuseWhatIsNoHistoryNamingTheLine() {
        String invoke = "{\"process\":\"p\",\"type\":\"invoke\",\"op\":\"bid\",\"auction\":\"a\",\"value\":{\"amountCents\":1}}\n";
        String ok = "{\"process\":\"p\",\"type\":\"ok\",\"op\":\"bid\",\"auction\":\"a\",\"value\":{\"result\":\"accepted\"}}\n";
        assertThatThrownBy(() -> read("\nrubbish\n")).isInstanceOf(HistoryFormatException.class).hasMessageStartingWith("line 2: ");
        assertThatThrownBy(() -> read(invoke + invoke)).hasMessageContaining("line 2: process p makes a new call");
        assertThatThrownBy(() -> read(ok)).hasMessageContaining("line 1: process p has an answer without a matching call");
        assertThatThrownBy(() -> read(invoke + ok.replace("accepted", "perhaps"))).hasMessageContaining("line 2: the result must be accepted or rejected");
        assertThatThrownBy(() -> read(invoke.replace("bid", "end"))).hasMessageContaining("unknown operation end");
        assertThatThrownBy(() -> read(invoke.replace("1}", "1e3}"))).hasMessageContaining("amountCents is '1E+3', not a whole number");
        String terms = "{\"type\":\"terms\",\"auction\":\"a\",\"value\":{\"startPriceCents\":1,\"incrementCents\":%d}}\n";
        assertThatThrownBy(() -> read(terms.formatted(1) + terms.formatted(2))).hasMessageContaining("line 2: the terms of a differ from those on an earlier line");
    }

    @Test
    void shouldSayAtTheEndThatTheHistoryIsIncomplete() {
        Writer full = new Writer() {
            @Override
            public void write(char[] chars, int offset, int length) throws IOException {
                throw new IOException("no space left on device");
            }

            @Override
            public void flush() { }

            @Override
            public void close() { }
        };
        HistoryRecorder failing = new HistoryRecorder(full, () -> 0, "t", true);
        failing.bid("lamp-1", MIKA, 1, CompletableFuture::new);
        assertThatThrownBy(failing::close).isInstanceOf(IOException.class).hasMessage("no space left on device");
    }
}
