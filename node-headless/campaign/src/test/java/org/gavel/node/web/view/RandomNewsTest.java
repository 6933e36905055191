package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random evenings, and compares each guest's news with what each step has done to that guest's leads, maxima and
 * bills. {@code -Dgavel.firstSeed} and {@code -Dgavel.seeds} choose other seeds.
 */
@Tag("ci")
class RandomNewsTest {
    private static final int STEPS = 60;
    private static final int GUESTS = 4;

    /** These reopen a lot that the desk has given to another guest or voided, or take bids off a withdrawn one. */
    private static final long[] REOPENING_SEEDS = {141000006, 141000022, 141000023, 141000062};
    /** One such item speaks for all lots of the bill. */
    private static final Set<NewsKind> OF_ALL_LOTS = EnumSet.of(
            NewsKind.BILLS_MERGED, NewsKind.BILLS_SEPARATED, NewsKind.SALE_CANCELLED, NewsKind.SALE_RESTORED);
    /** These may reach a guest whose lead, maximum and bill stay as they are, such as one who is outbid. */
    private static final Set<NewsKind> OF_FOLLOWERS = EnumSet.of(
            NewsKind.LOST,
            NewsKind.UNSOLD,
            NewsKind.WITHDRAWN,
            NewsKind.REOPENED,
            NewsKind.BID_ENTERED,
            NewsKind.MAXIMUM_ENTERED,
            NewsKind.BID_TAKEN_BACK,
            NewsKind.MAXIMUM_TAKEN_BACK,
            NewsKind.BIDS_REMOVED,
            NewsKind.PRICE_RECALCULATED,
            NewsKind.MAXIMUM_ENDED);

    private static final Set<NewsKind> RAISING = EnumSet.of(NewsKind.WON, NewsKind.BOUGHT, NewsKind.AWARDED);
    private static final Set<NewsKind> LOWERING =
            EnumSet.of(NewsKind.WIN_UNDONE, NewsKind.PURCHASE_TAKEN_BACK, NewsKind.REASSIGNED, NewsKind.VOIDED);

    /** A guest's part in one lot: the lead, the maximum, and the prices on the bill. */
    private record Part(boolean leads, long maximumCents, List<Long> billedCents) {
        static final Part NONE = new Part(false, 0, List.of());
    }

    /** All that concerns one guest. */
    private record Standing(Map<String, Part> lots, long extraCents, long paidCents) {
        Part part(String lot) {
            return lots.getOrDefault(lot, Part.NONE);
        }
    }

    private final Map<GuestView, Set<String>> seen = new HashMap<>();
    /** The steps so far, the latest first. */
    private final List<String> story = new ArrayList<>();

    private NewsEvening evening;
    private SaleInfo sale;
    private Ledger ledger;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        long count = Long.getLong("gavel.seeds", TestProfile.size(1, 200));
        return LongStream.concat(LongStream.of(REOPENING_SEEDS), LongStream.range(first, first + count));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldTellEachGuestOnceWhatOthersHaveChanged(long seed) {
        play(seed, GUESTS, STEPS);
    }

    @Test
    @Tag("release")
    void shouldDoSoAtTenTimesTheSize() {
        play(1, 10 * GUESTS, 10 * STEPS);
    }

    private void play(long seed, int guests, int steps) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        evening = new NewsEvening(seed, random, guests);
        RandomSteps source = new RandomSteps(evening, random);
        Map<GuestView, Standing> before = standings();
        // An evening in which nothing has concerned a guest yet continues, and is not ended.
        for (int i = 0; i < steps || !hasHadNews() && i < 10 * steps; i++) {
            RandomSteps.Step step = source.take(sale, ledger, i > steps * 3 / 4 && hasHadNews());
            story.add(0, step.description());
            evening.settle();
            if (random.nextInt(15) == 0 || i == steps - 1) {
                evening.restartWebNode();
            }
            boolean wasExcluded = ledger.isExcluded(evening.saleId);
            Map<GuestView, Standing> after = standings();
            for (GuestView guest : evening.guests) {
                List<NewsItem> fresh = freshNews(guest);
                // A sale that is left out changes no bill, whatever its own news says.
                if (!guest.equals(step.actor()) && !(wasExcluded && ledger.isExcluded(evening.saleId))) {
                    check(guest, before.get(guest), after.get(guest), fresh);
                }
            }
            before = after;
        }
        assertThat(hasHadNews()).as("the evening has had news").isTrue();
    }

    private boolean hasHadNews() {
        return seen.values().stream().anyMatch(ids -> !ids.isEmpty());
    }

    private Map<GuestView, Standing> standings() {
        sale = evening.sale();
        ledger = evening.ledger();
        Map<GuestView, Standing> standings = new HashMap<>();
        evening.guests.forEach(guest -> standings.put(guest, standing(guest)));
        return standings;
    }

    private Standing standing(GuestView guest) {
        List<Bill> bills = ledger.billsOf(guest.uid());
        Account account = evening.models.get(0).account(guest);
        Map<String, Part> lots = new HashMap<>();
        for (LotInfo lot : sale.lots()) {
            lots.put(
                    lot.lot(),
                    new Part(
                            lot.isOpen()
                                    && guest.uid()
                                            .toString()
                                            .equals(lot.highBidder().id()),
                            account.lots().stream()
                                    .filter(own -> own.lot().equals(lot.lot()) && own.maximumCents() != null)
                                    .mapToLong(Account.OwnLot::maximumCents)
                                    .sum(),
                            bills.stream()
                                    .flatMap(bill -> bill.purchases().stream())
                                    .filter(row -> listed(row.lot()).equals(lot.lot()))
                                    .map(ResultRow::priceCents)
                                    .sorted()
                                    .toList()));
        }
        return new Standing(
                lots,
                bills.stream().mapToLong(Bill::extraCents).sum(),
                bills.stream().mapToLong(Bill::paidCents).sum());
    }

    private static String listed(String lot) {
        return lot.split("/")[0];
    }

    private List<NewsItem> freshNews(GuestView guest) {
        List<NewsItem> news = evening.models.get(0).news(guest);
        assertThat(evening.models.get(1).news(guest))
                .as("both web nodes after %s", story)
                .isEqualTo(news);
        assertThat(news).extracting(NewsItem::id).doesNotHaveDuplicates();
        Set<String> ids = seen.computeIfAbsent(guest, any -> new HashSet<>());
        List<NewsItem> fresh = news.stream().filter(item -> ids.add(item.id())).toList();
        fresh.forEach(item -> checkAmount(guest, item));
        return fresh;
    }

    /** An item has no amount of a lot but the price that its guest sees anyway, so it reveals no secret. */
    private void checkAmount(GuestView guest, NewsItem item) {
        if (item.lot() == null || item.amountCents() == null || ledger.isExcluded(evening.saleId)) {
            return;
        }
        Part part = standing(guest).part(listed(item.lot()));
        List<Long> own = part.leads ? List.of(sale.lot(item.lot()).priceCents()) : part.billedCents;
        assertThat(own).as("%s for %s after %s", item, guest, story).contains(item.amountCents());
    }

    private void check(GuestView guest, Standing before, Standing after, List<NewsItem> fresh) {
        if (fresh.isEmpty() && before.equals(after)) {
            return;
        }
        String what = guest.paddle() + " gets " + fresh + " after " + story + " for " + before + " -> " + after;
        if (fresh.stream().anyMatch(item -> OF_ALL_LOTS.contains(item.kind()))) {
            assertThat(fresh)
                    .as(what)
                    .filteredOn(item -> item.id().startsWith("ledger/"))
                    .hasSize(1);
            // A sale that returns brings the news that it has made while it was cancelled.
            assertThat(fresh.size() == 1 || fresh.get(fresh.size() - 1).kind() == NewsKind.SALE_RESTORED)
                    .as(what)
                    .isTrue();
            return;
        }
        Set<String> lots = new TreeSet<>(before.lots.keySet());
        lots.addAll(after.lots.keySet());
        for (String lot : lots) {
            check(
                    before.part(lot),
                    after.part(lot),
                    fresh.stream()
                            .filter(item ->
                                    item.lot() != null && listed(item.lot()).equals(lot))
                            .toList(),
                    what);
        }
        List<NewsKind> ofAccount = fresh.stream()
                .filter(item -> item.lot() == null)
                .map(NewsItem::kind)
                .toList();
        if (after.extraCents != before.extraCents) {
            assertThat(ofAccount)
                    .as(what)
                    .containsExactly(
                            after.extraCents > before.extraCents ? NewsKind.CHARGED : NewsKind.CHARGE_REVERSED);
        } else if (after.paidCents != before.paidCents) {
            assertThat(ofAccount)
                    .as(what)
                    .singleElement()
                    .isIn(
                            NewsKind.PAYMENT_REVERSED,
                            after.paidCents > before.paidCents ? NewsKind.PAID : NewsKind.REFUNDED);
        } else {
            assertThat(ofAccount).as(what).isEmpty();
        }
    }

    private static void check(Part before, Part after, List<NewsItem> all, String what) {
        // If a step gives a blocked guest a maximum, the auctioneer ends it in an entry of its own.
        boolean isEndedAtOnce =
                all.size() == 2 && all.get(1).kind() == NewsKind.MAXIMUM_ENDED && after.maximumCents == 0;
        List<NewsItem> items = isEndedAtOnce ? all.subList(0, 1) : all;
        if (before.equals(after)) {
            assertThat(items).as(what).hasSizeLessThan(2).allMatch(item -> OF_FOLLOWERS.contains(item.kind()));
            return;
        }
        assertThat(items).as(what).hasSize(1);
        NewsItem item = items.get(0);
        int units = after.billedCents.size() - before.billedCents.size();
        assertThat(RAISING.contains(item.kind())).as(what).isEqualTo(units > 0);
        assertThat(LOWERING.contains(item.kind())).as(what).isEqualTo(units < 0);
        assertThat(item.kind() == NewsKind.PRICE_CORRECTED)
                .as(what)
                .isEqualTo(units == 0 && !after.billedCents.equals(before.billedCents));
        if (units == 0 && item.kind() != NewsKind.PRICE_CORRECTED) {
            assertThat(item.amountCents() != null)
                    .as("the item says whether the guest is winning: %s", what)
                    .isEqualTo(after.leads);
        }
    }
}
