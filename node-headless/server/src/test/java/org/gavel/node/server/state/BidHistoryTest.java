package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.Attendance;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BidHistoryTest {

    private static final int ANNA = 1;
    private static final int BERND = 2;
    private static final int JOKER = 9;
    private static final SaleWord UNDO = SaleWord.undo("1", "");
    private static final SaleWord REMOVAL = SaleWord.removeBids(JOKER, "");

    private record Offer(int paddle, long amount, boolean isMaximum) {}

    private final SaleOnPaper sale = new SaleOnPaper(2, RuleSet.CURRENT);

    private static void bidWithJoker(SaleOnPaper sale) {
        sale.bid(ANNA, 150);
        sale.bid(JOKER, 160);
        sale.bid(BERND, 170);
        sale.bid(JOKER, 180);
        sale.bid(ANNA, 190);
        LongStream.of(250, 300, 350, 400).forEach(amount -> sale.bid(JOKER, amount));
    }

    @Test
    void shouldUndoAsFarBackAsTheHistoryGoes() {
        bidWithJoker(sale);
        List<String> leads = Stream.generate(() -> sale.say(UNDO).accepted() ? sale.lead() : "refused")
                .limit(10)
                .toList();

        assertThat(leads.subList(3, 10))
                .containsExactly("1 at 190", "9 at 180", "2 at 170", "9 at 160", "1 at 150", "nobody", "refused");
        assertThat(sale.firstLot().lines()).filteredOn(HistoryLine::struck).hasSize(9);
    }

    @Test
    void shouldLetTheOthersBidsStandAndListTheClosedLots() {
        bidWithJoker(sale);
        sale.say(SaleWord.bid("2", 50_00, JOKER));
        sale.say(SaleWord.closeLots("2"));

        RemovalPreview preview = sale.machine.state().previewRemoval(JOKER);
        assertThat(sale.lead()).isEqualTo("9 at 400");
        sale.say(REMOVAL);

        assertThat(preview.changes())
                .extracting(
                        RemovalPreview.Change::bids, change -> change.after().amountCents())
                .containsExactly(tuple(6, 190_00L));
        assertThat(preview.closedLots()).containsExactly("2");
        assertThat(sale.lead()).isEqualTo("1 at 190");
        assertThat(sale.firstLot().ranking())
                .extracting(HistoryLine::amountCents)
                .containsExactly(190_00L, 170_00L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    void shouldLowerAMaximumThatOnlyTheJokerDroveUp(int flood) {
        sale.maximum(ANNA, 100);
        sale.bid(JOKER, 90);
        assertThat(sale.lead()).isEqualTo("1 at 95");
        IntStream.range(0, flood).forEach(bid -> sale.bid(JOKER, 200 + 5L * bid));

        sale.say(REMOVAL);

        assertThat(sale.lead()).isEqualTo("1 at 30");
        assertThat(sale.firstLot().ranking())
                .extracting(HistoryLine::amountCents)
                .containsExactly(30_00L);
        sale.bid(BERND, 50);
        assertThat(sale.lead()).isEqualTo("1 at 55");
    }

    @Test
    void shouldNotHoldAGuestToAMaximumThatWasLoweredBeforeTheReserveWas() {
        sale.say(SaleWord.lots(List.of(SaleOnPaper.lot(1, 300))));
        sale.maximum(ANNA, 200);
        sale.maximum(ANNA, 50);
        sale.bid(JOKER, 40);
        Stream.of(
                        SaleWord.withdraw("1", ""),
                        SaleWord.lots(List.of(SaleOnPaper.lot(1, 150))),
                        SaleWord.restore("1"),
                        REMOVAL)
                .forEach(sale::say);

        assertThat(sale.lead()).isEqualTo("1 at 30");
    }

    /** The model replays nothing. It knows only who has offered most, and what it takes to beat the best rival. */
    @Test
    void shouldRemoveAGuestAsAnIndependentModelDoes() {
        for (int seed = 1; seed <= TestProfile.size(500, 20_000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SaleOnPaper tried = new SaleOnPaper(1, RuleSet.CURRENT);
            List<Offer> offers = new ArrayList<>();
            for (int step = 0, steps = random.nextInt(25); step < steps; step++) {
                Offer offer = new Offer(
                        List.of(ANNA, BERND, 3, JOKER, JOKER).get(random.nextInt(5)),
                        30 + 5L * (2 * step + random.nextInt(12)),
                        random.nextBoolean());
                boolean lowers = offer.isMaximum
                        && offers.stream().anyMatch(one -> one.paddle == offer.paddle && one.amount > offer.amount);
                if (!lowers
                        && (offer.isMaximum
                                        ? tried.maximum(offer.paddle, offer.amount)
                                        : tried.bid(offer.paddle, offer.amount))
                                .accepted()
                        && offer.paddle != JOKER) {
                    offers.add(offer);
                }
            }
            tried.say(REMOVAL);
            assertThat(tried.lead()).as("seed %d: %s", seed, offers).isEqualTo(expectedLead(offers));
        }
    }

    private static String expectedLead(List<Offer> offers) {
        Offer best = offers.stream()
                .reduce((first, later) -> later.amount > first.amount ? later : first)
                .orElse(null);
        if (best == null) {
            return "nobody";
        }
        long price = 30;
        long limit = 0;
        for (Offer offer : offers) {
            if (offer.paddle == best.paddle) {
                limit = Math.max(limit, offer.amount);
                price = Math.max(price, offer.isMaximum ? 0 : offer.amount);
            } else {
                price = Math.max(
                        price,
                        offer.amount == limit && isTieWon(offers, best.paddle, limit)
                                ? limit
                                : Math.min(best.amount, offer.amount + 5));
            }
        }
        return best.paddle + " at " + price;
    }

    private static boolean isTieWon(List<Offer> offers, int paddle, long amount) {
        return offers.stream().filter(one -> one.amount >= amount).findFirst().orElseThrow().paddle == paddle;
    }

    @Test
    void shouldKeepTheNameUnderWhichAClerkGaveEachCommand() throws MalformedException {
        sale.apply(SaleOnPaper.CLERK, SaleWord.bid("1", 40_00, ANNA).toBytesSignedBy("root"));
        sale.apply(SaleOnPaper.CLERK, Attendance.join("Clara"));
        sale.apply(SaleOnPaper.CLERK, UNDO.toBytesSignedBy("Olga"));
        sale.say(SaleWord.paddle(ANNA, "Anna"));
        HistoryPage page = sale.firstLot();

        assertThat(HistoryPage.fromJson(page.query(), JsonFields.parse(JsonFields.bytes(page.toJson()), "the page"))
                        .lines())
                .extracting(HistoryWords::how, line -> line.bidder().name())
                .containsExactly(tuple("clerk root", "Anna"), tuple("clerk Olga", "Anna"));

        BidHistory history = sale.machine.state().history();
        history.eraseNames(person -> person.name().isEmpty() ? "" : "Guest");

        assertThat(new String(Base64.getDecoder().decode(history.encode()), StandardCharsets.ISO_8859_1))
                .doesNotContain("root", "Olga", "Clara", "Anna");
        assertThat(BidHistory.decode(history.encode()).lines()).isEqualTo(history.lines());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100})
    void shouldReadTheSameLinesInPagesOfAnySize(int limit) throws MalformedException {
        sale.maximum(ANNA, 300);
        sale.withBids(2, 300);
        IntStream.range(0, 50).forEach(attempt -> sale.bid(JOKER, 1));
        sale.say(SaleWord.closeLots(""));
        BidHistory history = BidHistory.decode(sale.machine.state().history().encode());

        for (boolean isStaff : List.of(true, false)) {
            List<HistoryLine> read = new ArrayList<>();
            HistoryQuery query = HistoryQuery.of("fair-1", "").limitedTo(limit);
            for (boolean hasEarlier = true;
                    hasEarlier;
                    query = query.before(read.get(0).seq())) {
                HistoryPage page = history.page(query, Uid.NOBODY, isStaff, HistoryPage.Status.RUNNING, 0);
                read.addAll(0, page.lines());
                hasEarlier = page.hasEarlier();
            }
            assertThat(read)
                    .hasSizeGreaterThan(200)
                    .isEqualTo(sale.page("", HistoryQuery.LIMIT_MAX, isStaff).lines());
        }
    }

    @Test
    void shouldExplainCommandsSecretAmountsAndStruckAutomaticBids() {
        sale.maximum(ANNA, 100);
        sale.bid(JOKER, 90);
        sale.say(REMOVAL);

        assertThat(sale.page("", 100, true).lines())
                .extracting(HistoryWords::what, line -> HistoryWords.why(line, Long::toString))
                .contains(
                        tuple("lots listed", "2 lots"),
                        tuple("maximum set", "the amount is secret"),
                        tuple("bid", "no longer needed after other bids were taken back"));
    }

    @Test
    void shouldRefuseARemovalForAPaddleThatTwoBiddersHold() {
        sale.bid(503, 40);
        sale.apply(new Uid(2), new RelayedBid(new Uid(3), "Bernd", 503, 1, BidKind.BID, "1", 50_00, 1).toBytes());

        assertThatThrownBy(() -> sale.machine.state().previewRemoval(503))
                .hasMessageContaining("two bidders have paddle 503");
        assertThat(sale.say(SaleWord.removeBids(503, "")).why().code()).isEqualTo("paddle-shared");
        assertThat(sale.firstLot().ranking()).hasSize(2);
    }

    @Test
    void shouldKeepMaximaAndRefusalsFromThePublic() {
        sale.maximum(ANNA, 777);
        sale.bid(BERND, 10);

        assertThat(sale.page("1", 10, false).lines())
                .extracting(HistoryLine::kind, HistoryLine::source)
                .containsExactly(tuple(HistoryLine.Kind.BID, HistoryLine.Source.CLERK));
        assertThat(sale.firstLot().lines())
                .extracting(HistoryWords::what, HistoryLine::amountCents)
                .containsExactly(tuple("maximum set", 0L), tuple("bid", 30_00L), tuple("bid refused", 10_00L));
    }

    @Test
    void shouldKeepBidsAndOthersRefusalsThroughAFloodOfRefusals() {
        sale.bid(ANNA, 50);
        sale.bid(BERND, 40);
        IntStream.range(0, 5_000).forEach(attempt -> sale.bid(JOKER, 1));

        HistoryPage page = sale.firstLot();

        assertThat(page.lines())
                .hasSizeBetween(BidHistory.LOT_REFUSALS, 4 * BidHistory.LOT_REFUSALS)
                .extracting(HistoryLine::amountCents)
                .startsWith(50_00L, 40_00L);
        assertThat(page.lines().size() + page.dropped()).isEqualTo(5_002);
    }

    @Test
    @Tag("release")
    void shouldSayHowManyLinesAreGoneAndUndoNoFurther() {
        sale.withBids(1, 2 * BidHistory.LOT_LINES);
        HistoryPage page = sale.firstLot();

        assertThat(page.lines().size()).isBetween(BidHistory.LOT_LINES, 2 * BidHistory.LOT_LINES - 1);
        assertThat(page.lines().size() + page.dropped()).isEqualTo(2 * BidHistory.LOT_LINES);
        assertThat(Stream.generate(() -> sale.say(UNDO))
                        .filter(undo -> !undo.accepted())
                        .findFirst()
                        .orElseThrow()
                        .why()
                        .code())
                .isEqualTo("undo-beyond-history");
        assertThat(sale.firstLot().lines())
                .filteredOn(HistoryLine::struck)
                .hasSizeGreaterThanOrEqualTo(BidHistory.LOT_LINES - 1);
    }

    @Test
    @Tag("release")
    void shouldKeepAHundredThousandLinesOfASale() throws MalformedException {
        SaleOnPaper large = new SaleOnPaper(500, RuleSet.CURRENT).withBids(500, 200_000);
        BidHistory history = large.machine.state().history();

        assertThat(history.size()).isBetween(BidHistory.LINES, 160_000);
        assertThat(history.size() + large.page("", 1, true).dropped()).isEqualTo(200_002);
        assertThat(BidHistory.decode(history.encode()).encode()).isEqualTo(history.encode());
        assertThat(history.encodeWithin(500_000).length()).isBetween(100_000, 500_000);
    }

    @Test
    void shouldOpenOlderDataWithWhatItHas() throws MalformedException {
        SaleOnPaper older = new SaleOnPaper(1, RuleSet.FORMAT_11);
        bidWithJoker(older);

        older.machine.restore(older.machine.state().snapshot().toBytes());

        assertThat(older.firstLot().lines())
                .allMatch(line -> line.atMs().isEmpty())
                .extracting(line -> line.amountCents() / 100)
                .containsExactly(190L, 250L, 300L, 350L, 400L);
        assertThat(HistoryWords.gaps(older.firstLot())).containsExactly("4 earlier bids were not recorded.");
    }

    /** One replica has the whole old log, and the other only a snapshot. */
    @Test
    void shouldUndoAlikeOnAllReplicasAfterAnUpgradeButNotBefore() throws MalformedException {
        List<SaleOnPaper> replicas =
                List.of(new SaleOnPaper(1, RuleSet.FORMAT_11), new SaleOnPaper(1, RuleSet.FORMAT_11));
        for (SaleOnPaper replica : replicas) {
            bidWithJoker(replica);
            assertThat(Stream.generate(() -> replica.say(UNDO).accepted()).limit(4))
                    .containsExactly(true, true, true, false);
        }
        replicas.get(1)
                .machine
                .restore(replicas.get(1).machine.state().snapshot().toBytes());
        byte[] upgrade = replicas.get(0).machine.state().goOnCommand();

        for (SaleOnPaper replica : replicas) {
            replica.apply(Uid.NOBODY, upgrade);
            replica.say(UNDO);
            assertThat(replica.lead()).isEqualTo("1 at 190");
        }
        assertThat(replicas.get(1).machine.snapshot())
                .isEqualTo(replicas.get(0).machine.snapshot());
    }
}
