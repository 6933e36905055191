package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerNews;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/** The bills of all guests, from one reading of the ledger. It is immutable, and words a bill when it is asked for. */
final class GuestBills {
    /** A guest gets at most this many of the latest items from the ledger. */
    private static final int NEWS_MAX = 100;

    static final GuestBills UNKNOWN = new GuestBills(Ledger.EMPTY, WebDirectory.EMPTY, Map.of(), false);

    private final Ledger ledger;
    private final WebDirectory directory;
    /** The lots that were knocked down to a bidder and are not on their bill, for each sale in its order. */
    private final Map<String, Map<Uid, List<Account.LotId>>> cancelled;

    private final Map<Uid, List<LedgerNews.Item>> news;
    private final boolean known;
    private final Set<String> singles;

    private GuestBills(
            Ledger ledger,
            WebDirectory directory,
            Map<String, Map<Uid, List<Account.LotId>>> cancelled,
            boolean known) {
        this.ledger = ledger;
        this.directory = directory;
        this.cancelled = cancelled;
        this.known = known;
        news = LedgerNews.of(ledger);
        singles = ledger.sales().stream()
                .filter(SaleResult::single)
                .map(SaleResult::saleId)
                .collect(Collectors.toSet());
    }

    /** Returns the bills of a later reading. */
    GuestBills next(Ledger latest, WebDirectory latestDirectory) {
        boolean hasSameSales = latest.guestsChangedSince(ledger).isPresent();
        Map<String, Map<Uid, List<Account.LotId>>> bySale = new LinkedHashMap<>();
        for (SaleResult sale : latest.sales()) {
            String id = sale.saleId();
            // No later entry changes the cancelled lots of a sale that is left out.
            bySale.put(id, hasSameSales && latest.isExcluded(id) ? cancelled.get(id) : cancelled(latest, sale));
        }
        return new GuestBills(latest, latestDirectory, bySale, latest.gaps().isEmpty());
    }

    private static Map<Uid, List<Account.LotId>> cancelled(Ledger ledger, SaleResult sale) {
        Map<Uid, List<Account.LotId>> byBidder = new HashMap<>();
        boolean isExcluded = ledger.isExcluded(sale.saleId());
        for (ResultRow row : ledger.isCancelled(sale.saleId()) ? List.<ResultRow>of() : ledger.rows(sale.saleId())) {
            Guest winner = row.hammerBuyer();
            if (winner != null && (isExcluded || !winner.equals(row.buyer()))) {
                Account.LotId lot = new Account.LotId(row.saleId(), lot(row, sale.single()));
                ids(winner).forEach(id -> byBidder.computeIfAbsent(id, none -> new ArrayList<>())
                        .add(lot));
            }
        }
        return byBidder;
    }

    private static Stream<Uid> ids(Guest guest) {
        return guest.bidders().stream().map(Bidder::id).distinct();
    }

    /** Returns false if the ledger has not been read, or purchases may be missing from it. */
    boolean known() {
        return known;
    }

    List<Account.OwnBill> of(Uid guest) {
        return ledger.billsOf(guest).stream().map(this::ownBill).toList();
    }

    /** See {@link Account#billPaddles}. */
    List<Integer> paddlesOf(Uid guest) {
        return ledger.guestWithId(guest)
                .map(Guest::paddles)
                .filter(paddles -> paddles.size() > 1)
                .map(paddles -> paddles.stream()
                        .filter(one -> ledger.guests(one).size() == 1)
                        .toList())
                .orElse(null);
    }

    List<Account.LotId> cancelledOf(Uid guest) {
        List<Account.LotId> lots = new ArrayList<>();
        cancelled.values().forEach(byBidder -> lots.addAll(byBidder.getOrDefault(guest, List.of())));
        return List.copyOf(lots);
    }

    /** Returns what the ledger's entries have done to a guest's bills, oldest first. */
    Stream<NewsItem> newsOf(Uid guest) {
        List<LedgerNews.Item> items = news.getOrDefault(guest, List.of());
        return items.stream()
                .skip(Math.max(0, items.size() - NEWS_MAX))
                .map(item -> NewsItem.of(item, singles.contains(item.saleId())));
    }

    /** Returns the guests whose news differs between the two. */
    List<Uid> withOtherNews(GuestBills earlier) {
        return Stream.concat(news.keySet().stream(), earlier.news.keySet().stream())
                .filter(guest -> !Objects.equals(news.get(guest), earlier.news.get(guest)))
                .toList();
    }

    /** Returns the guests whose account differs between the two. */
    List<Uid> changedSince(GuestBills earlier) {
        Stream<Uid> everybody =
                Stream.of(directory).flatMap(it -> it.guests().stream()).map(WebGuest::uid);
        if (known != earlier.known) {
            return everybody.toList();
        }
        return ledger.guestsChangedSince(earlier.ledger)
                .filter(touched -> hasSamePictures(earlier.directory))
                .map(touched -> Stream.concat(touched.stream().flatMap(GuestBills::ids), withOtherCancelled(earlier)))
                .orElse(everybody)
                .distinct()
                .filter(guest -> !of(guest).equals(earlier.of(guest))
                        || !Objects.equals(paddlesOf(guest), earlier.paddlesOf(guest))
                        || !cancelledOf(guest).equals(earlier.cancelledOf(guest)))
                .toList();
    }

    /**
     * Returns everybody who has cancelled lots in a sale in which those have changed. Both must have the same sales.
     */
    private Stream<Uid> withOtherCancelled(GuestBills earlier) {
        return cancelled.keySet().stream()
                .filter(id -> !cancelled.get(id).equals(earlier.cancelled.get(id)))
                .flatMap(id -> Stream.of(cancelled.get(id), earlier.cancelled.getOrDefault(id, Map.of())))
                .flatMap(byBidder -> byBidder.keySet().stream());
    }

    private boolean hasSamePictures(WebDirectory other) {
        return directory == other
                || ledger.sales().stream()
                        .flatMap(sale -> sale.single()
                                ? sale.lots().stream().map(SaleResult.Lot::lot)
                                : Stream.of(sale.saleId()))
                        .allMatch(subject -> directory.pictures(subject).equals(other.pictures(subject)));
    }

    private Account.OwnBill ownBill(Bill bill) {
        return new Account.OwnBill(
                bill.currency(),
                Amount.decimals(bill.currency()),
                bill.purchases().stream().map(this::purchase).toList(),
                bill.extras().stream()
                        .map(extra -> new Account.Extra(extra.title(), extra.cents()))
                        .toList(),
                bill.priceCents(),
                bill.premiumCents(),
                bill.extraCents(),
                bill.totalCents(),
                bill.paidCents(),
                bill.balanceCents());
    }

    /** In the ledger, the lot of a single auction has the ID of its item. */
    static String lot(ResultRow row, boolean single) {
        return single ? AuctionRelay.ONLY_LOT : row.lot();
    }

    private Account.Purchase purchase(ResultRow row) {
        boolean single = singles.contains(row.saleId());
        String lot = lot(row, single);
        String listed = ledger.hasFixedPrice(row) ? lot.split("/")[0] : lot;
        String picture = directory.pictures(single ? row.lot() : row.saleId()).get(listed);
        return new Account.Purchase(
                row.saleId(),
                lot,
                row.title(),
                row.priceCents(),
                row.premiumCents(),
                picture,
                listed.equals(lot) ? null : listed);
    }
}
