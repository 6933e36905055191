package org.gavel.node.web.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.api.FakeModel.GUEST;
import static org.gavel.node.web.api.FakeModel.LIST_SEQ;
import static org.gavel.node.web.api.FakeModel.SALE;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.http.EventSink;
import org.gavel.node.web.view.LotVersions;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.junit.jupiter.api.Test;

/** Checks what an event stream carries, without sockets or threads. */
class ReaderTest {
    private final FakeModel model = new FakeModel();
    private final Sink sink = new Sink();

    /** Takes as many events as it has room for. */
    private static final class Sink implements EventSink {
        private final List<Event> events = new ArrayList<>();
        private int room = Integer.MAX_VALUE;
        private boolean closed;

        /** Returns and forgets the events. A sale is written with its lots, and a star marks a lot's text. */
        List<String> take() {
            List<String> summaries = events.stream().map(Sink::summary).toList();
            events.clear();
            return summaries;
        }

        private static String summary(Event event) {
            List<String> lines = event.toString().strip().lines().toList();
            String name = lines.get(0).replace("event: ", "");
            if (!name.equals("sale")) {
                return name;
            }
            JsonObject sale = JsonParser.parseString(lines.get(2).replaceFirst("data: ", ""))
                    .getAsJsonObject();
            String lots = sale.getAsJsonArray("lots").asList().stream()
                    .map(lot -> lot.getAsJsonObject())
                    .map(lot -> " " + lot.get("lot").getAsString() + (lot.has("title") ? "*" : ""))
                    .collect(Collectors.joining());
            return sale.get("saleId").getAsString() + (sale.get("complete").getAsBoolean() ? " whole" : "") + lots;
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void send(Event event) {
            room--;
            events.add(event);
        }

        @Override
        public void onChange(Runnable listener) {}

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private static Reader reader(Sink to, String onlySale, Map<String, Long> after) {
        Reader.Owner owner = new Reader.Owner(GUEST, () -> true);
        return new Reader(to, InetAddress.getLoopbackAddress(), owner, onlySale, after, true);
    }

    private Reader upToDate(Sink to) {
        Reader reader = reader(to, null, Map.of());
        round(reader);
        to.take();
        return reader;
    }

    private Round round(Reader... readers) {
        return Round.run(model, List.of(readers), Set.of(GUEST.paddle()), false, false);
    }

    @Test
    void shouldLeaveDescriptionsOutOnlyForAReaderThatAsks() {
        Sink brief = new Sink();
        Reader asking = new Reader(brief, InetAddress.getLoopbackAddress(), null, null, Map.of(), false);
        round(asking, reader(sink, null, Map.of()));

        assertThat(brief.events.toString()).contains("Lamp", "Ben").doesNotContain("description");
        assertThat(sink.events.toString()).contains("Brass");
    }

    @Test
    void shouldSendEverythingFirstAndThenOnlyChanges() {
        Reader reader = reader(sink, null, Map.of());
        round(reader);
        assertThat(sink.take()).containsExactly("sales", "evening-1 whole 1* 2* 3*", "me", "beat");

        round(reader);
        assertThat(sink.take()).isEmpty();

        model.raise(0, "2", 20_00);
        model.maximumCents = 60_00;
        round(reader);
        assertThat(sink.take()).containsExactly("evening-1 2", "me");
    }

    @Test
    void shouldResumeOnlyFromASeqThatItCanTellTheChangesSince() {
        model.raise(0, "1", 20_00);
        model.raise(0, "3", 20_00);
        Map<Long, String> expected = Map.of(
                LIST_SEQ - 1,
                "evening-1 whole 1* 2* 3*",
                LIST_SEQ,
                "evening-1 1 3",
                LIST_SEQ + 1,
                "evening-1 3",
                LIST_SEQ + 2,
                "evening-1",
                LIST_SEQ + 3,
                "evening-1 whole 1* 2* 3*");

        expected.forEach((seq, event) -> {
            round(reader(sink, SALE, Map.of(SALE, seq)));
            assertThat(sink.take()).as("after %d", seq).containsExactly(event, "me", "beat");
        });
    }

    @Test
    void shouldMergeTheChangesThatASlowReaderMissed() {
        Reader reader = upToDate(sink);
        sink.room = 0;
        for (int i = 1; i <= 100; i++) {
            model.raise(0, i % 2 == 0 ? "1" : "3", 10_00 + i);
            round(reader);
        }
        sink.room = 100;
        round(reader);

        assertThat(sink.take()).containsExactly("evening-1 1 3");
    }

    @Test
    void shouldNotLetABusySaleCrowdOutTheRestForASlowReader() {
        model.sales = List.of(FakeModel.sale(SALE, 1), FakeModel.sale("lamp-2", 1));
        Reader reader = upToDate(sink);
        model.raise(1, "1", 20_00);
        model.maximumCents = 60_00;
        for (int i = 1; i <= 4; i++) {
            model.raise(0, "1", 10_00 + i);
            sink.room = 1;
            round(reader);
        }

        assertThat(sink.take()).containsExactly("evening-1 1", "lamp-2 1", "me", "evening-1 1");
    }

    @Test
    void shouldPutOffOnlyFurtherLargeEventsToTheNextRound() {
        model.sales = List.of(FakeModel.sale(SALE, Round.LOTS_PER_ROUND));
        for (int lot = 1; lot <= 20; lot++) {
            model.raise(0, "" + lot, 20_00);
        }
        Reader live = upToDate(sink);
        model.raise(0, "2", 30_00);
        Sink fresh = new Sink();
        Sink resumed = new Sink();
        Reader late = reader(resumed, SALE, Map.of(SALE, LIST_SEQ));

        assertThat(round(reader(new Sink(), SALE, Map.of()), late, reader(fresh, SALE, Map.of()), live)
                        .hasPutOff())
                .isTrue();
        assertThat(sink.take()).containsExactly("evening-1 2");
        assertThat(fresh.take()).hasSize(3);
        assertThat(resumed.take()).isEmpty();
        assertThat(round(late).hasPutOff()).isFalse();
        assertThat(resumed.take()).hasSize(3);
    }

    @Test
    void shouldEncodeAChangeOnceForAllReaders() {
        Sink other = new Sink();
        Reader[] readers = {upToDate(sink), upToDate(other)};
        model.raise(0, "2", 20_00);
        round(readers);

        assertThat(sink.events).singleElement().isSameAs(other.events.get(0));
    }

    private Round release(Reader... readers) {
        return Round.run(model, List.of(readers), Set.of(), true, true);
    }

    private Reader lean(Sink to) {
        Reader reader = reader(to, null, Map.of());
        reader.makeLean("id");
        round(reader);
        to.take();
        return reader;
    }

    @Test
    void shouldHoldBackOtherLotsFromLeanStreamsAndShareTheirEvents() {
        Sink other = new Sink();
        Reader[] readers = {lean(sink), lean(other)};
        model.raise(0, "2", 20_00);
        assertThat(round(readers).hasHeldBack()).isTrue();
        assertThat(sink.events).isEmpty();

        model.raise(0, "1", 20_00);
        round(readers);
        release(readers);

        assertThat(sink.events).isEqualTo(other.events);
        assertThat(sink.take()).containsExactly("early", "prices", "tick");
    }

    @Test
    void shouldNotHoldBackTheExtensionOfALotThatIsAboutToEnd() {
        Reader reader = lean(sink);
        SaleView sale = model.sales.get(0);
        LotView lot = sale.lots().get(1);
        LotView.Status extended =
                new LotView.Status("open", 1, 2, 1, 7, 0, 60_000, 0, 9, null, "Ben", null, null, null);
        LotView later = new LotView("2", lot.text(), extended, lot.correction(), LIST_SEQ + 1, LIST_SEQ);
        model.sales = List.of(FakeModel.sale(SALE, LIST_SEQ + 1, sale.lots().with(later)));
        round(reader);

        assertThat(sink.take()).containsExactly("prices");
    }

    @Test
    void shouldNeverSendAnAccountThatIsNewerThanThePrices() {
        Reader reader = lean(sink);
        model.beforeAccount = () -> {
            model.raise(0, "1", 20_00);
            model.maximumCents = 60_00;
        };
        round(reader);

        assertThat(sink.take()).containsExactly("prices", "me-changes");
    }

    @Test
    void shouldSendAJumpOfTheClockAtOnceButNotAnotherReading() {
        Reader reader = lean(sink);
        LotVersions lots = model.sales.get(0).lots();
        model.sales = List.of(FakeModel.sale(SALE, LIST_SEQ, lots, new SaleView.Clock(4_800, true, 5_000)));
        round(reader);
        assertThat(sink.take()).isEmpty();

        model.sales = List.of(FakeModel.sale(SALE, LIST_SEQ, lots, new SaleView.Clock(5_000, true, 6_000)));
        round(reader);
        assertThat(sink.take()).containsExactly("evening-1");
    }

    @Test
    void shouldPutOffFurtherLongListsOfPricesToTheNextRound() {
        model.sales = List.of(FakeModel.sale(SALE, Round.LOTS_PER_ROUND));
        Sink sharing = new Sink();
        Reader first = lean(new Sink());
        Reader same = lean(sharing);
        model.raise(0, "2", 15_00);
        Reader other = lean(sink);
        for (int lot = 1; lot <= Round.LOTS_PER_ROUND; lot++) {
            model.raise(0, "" + lot, 20_00);
        }

        assertThat(release(first, other, same).hasPutOff()).isTrue();
        assertThat(sharing.take()).containsExactly("prices", "tick");
        assertThat(sink.take()).isEmpty();
        round(other);
        assertThat(sink.take()).containsExactly("prices", "tick");
    }

    @Test
    void shouldSendASaleWholeWhenItsListChangesAndTellWhenItIsGone() {
        Sink ofOneSale = new Sink();
        Reader reader = upToDate(sink);
        model.sales = List.of(FakeModel.sale(SALE, 2));
        round(reader);
        model.sales = List.of();
        round(reader, reader(ofOneSale, SALE, Map.of()));

        assertThat(sink.take()).containsExactly("evening-1 whole 1* 2*", "sales");
        assertThat(ofOneSale.closed).isTrue();
    }
}
