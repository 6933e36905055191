package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.AuctionRelay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/**
 * The bills of all guests, from one reading of the ledger.
 *
 * @param cancelled the lots that were knocked down to a bidder and are not on their bill
 * @param known false if the ledger has not been read, or purchases may be missing from it
 */
record GuestBills(Map<Uid, List<Account.OwnBill>> byGuest, Map<Uid, List<Account.LotId>> cancelled, boolean known) {
    static final GuestBills UNKNOWN = new GuestBills(Map.of(), Map.of(), false);

    static GuestBills of(Ledger ledger, WebDirectory directory) {
        Set<String> singles = ledger.sales().stream()
                .filter(SaleResult::single)
                .map(SaleResult::saleId)
                .collect(Collectors.toSet());
        Map<Guest, List<Account.OwnBill>> byPayer = new HashMap<>();
        for (Bill bill : ledger.bills()) {
            byPayer.computeIfAbsent(bill.guest(), payer -> new ArrayList<>()).add(ownBill(bill, singles, directory));
        }
        Map<Uid, List<Account.OwnBill>> byGuest = new HashMap<>();
        for (WebGuest guest : directory.guests()) {
            ledger.guestWithId(guest.uid())
                    .map(byPayer::get)
                    .ifPresent(bills -> byGuest.put(guest.uid(), List.copyOf(bills)));
        }
        return new GuestBills(byGuest, cancelled(ledger), ledger.gaps().isEmpty());
    }

    private static Map<Uid, List<Account.LotId>> cancelled(Ledger ledger) {
        Map<Uid, List<Account.LotId>> byBidder = new HashMap<>();
        for (SaleResult sale : ledger.sales()) {
            for (ResultRow row : ledger.rows(sale.saleId())) {
                Guest winner = row.hammerBuyer();
                if (winner != null && (ledger.isExcluded(sale.saleId()) || !winner.equals(row.buyer()))) {
                    Account.LotId lot = new Account.LotId(row.saleId(), lot(row, sale.single()));
                    winner.bidders().stream().map(Bidder::id).distinct().forEach(id -> byBidder.computeIfAbsent(
                                    id, none -> new ArrayList<>())
                            .add(lot));
                }
            }
        }
        return byBidder;
    }

    private static Account.OwnBill ownBill(Bill bill, Set<String> singles, WebDirectory directory) {
        return new Account.OwnBill(
                bill.currency(),
                Amount.decimals(bill.currency()),
                bill.purchases().stream()
                        .map(row -> purchase(row, singles.contains(row.saleId()), directory))
                        .toList(),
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
    private static String lot(ResultRow row, boolean single) {
        return single ? AuctionRelay.ONLY_LOT : row.lot();
    }

    private static Account.Purchase purchase(ResultRow row, boolean single, WebDirectory directory) {
        String lot = lot(row, single);
        String picture = directory.pictures(single ? row.lot() : row.saleId()).get(lot);
        return new Account.Purchase(row.saleId(), lot, row.title(), row.priceCents(), row.premiumCents(), picture);
    }

    List<Account.OwnBill> of(Uid guest) {
        return byGuest.getOrDefault(guest, List.of());
    }

    List<Account.LotId> cancelledOf(Uid guest) {
        return cancelled.getOrDefault(guest, List.of());
    }

    /** Returns the guests whose bills or cancelled lots differ between the two. */
    List<Uid> changedSince(GuestBills earlier) {
        return Stream.of(byGuest, earlier.byGuest, cancelled, earlier.cancelled)
                .flatMap(map -> map.keySet().stream())
                .distinct()
                .filter(guest -> !of(guest).equals(earlier.of(guest))
                        || !cancelledOf(guest).equals(earlier.cancelledOf(guest)))
                .toList();
    }
}
