package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.identity.Uid;

/**
 * Says what each entry of the ledger has done to whose bill. It goes through the entries in order, so an item reaches
 * those who shared the bill at that time. An entry causes at most one item for each guest.
 */
public final class LedgerNews {
    /**
     * One item.
     *
     * @param entry the number of the entry
     * @param saleId the sale that it concerns, or null
     * @param lot the lot as the ledger names it, or null
     * @param title the title of the lot, the charge or the sale, or null
     * @param amount the new price, the charge or the payment, or null
     * @param previousCents the price before a correction of it, or null
     */
    public record Item(
            int entry, NewsKind kind, String saleId, String lot, String title, Amount amount, Long previousCents) {}

    /** Who has a lot, and for how much. The buyer is null while it is on no bill. */
    private record Result(Bidder buyer, long priceCents) {}

    private final Ledger ledger;
    private final Map<Uid, List<Item>> byGuest = new HashMap<>();
    private final Map<String, Map<String, ResultRow>> rowsBySale = new HashMap<>();
    /** The entries that are in effect so far, by what they are about. */
    private final Map<Hammer, List<LedgerEntry>> byHammer = new HashMap<>();

    private final List<LedgerEntry> exclusions = new ArrayList<>();
    private final List<LedgerEntry> merges = new ArrayList<>();
    /** The IDs on each merged bill so far, for each of those IDs. */
    private final Map<Uid, Set<Uid>> bills = new HashMap<>();

    private Set<String> excluded = Set.of();

    private LedgerNews(Ledger ledger) {
        this.ledger = ledger.unmerged();
    }

    /** Returns the items, oldest first, for each ID under which a guest bids. */
    public static Map<Uid, List<Item>> of(Ledger ledger) {
        LedgerNews news = new LedgerNews(ledger);
        for (LedgerEntry entry : ledger.entries()) {
            news.read(
                    entry.number(),
                    entry.change() instanceof Change.Reversal it
                            ? ledger.entries().get(it.number() - 1)
                            : entry);
        }
        return news.byGuest;
    }

    /** @param subject the entry with this number, or the one that it reverses */
    private void read(int number, LedgerEntry subject) {
        boolean isReversed = subject.number() != number;
        Change change = subject.change();
        if (change instanceof Change.Correction it) {
            onHammer(number, subject, it.hammer());
        } else if (change instanceof Change.Voiding it) {
            onHammer(number, subject, it.hammer());
        } else if (change instanceof Change.Charge it) {
            NewsKind kind = isReversed ? NewsKind.CHARGE_REVERSED : NewsKind.CHARGED;
            tell(billOf(it.guest()), new Item(number, kind, null, null, it.title(), it.amount(), null));
        } else if (change instanceof Change.Payment it) {
            onPayment(number, it, isReversed);
        } else if (change instanceof Change.Merge it) {
            onMerge(number, subject, it);
        } else if (change instanceof Change.Exclusion it) {
            onExclusion(number, subject, it.saleId());
        } else if (change instanceof Change.Cancellation it) {
            onExclusion(number, subject, it.saleId());
        }
    }

    private static void toggle(List<LedgerEntry> inEffect, int number, LedgerEntry subject) {
        if (subject.number() == number) {
            inEffect.add(subject);
        } else {
            inEffect.remove(subject);
        }
    }

    /** A payment in several currencies has no single amount. */
    private void onPayment(int number, Change.Payment payment, boolean isReversed) {
        Amount first = payment.amounts().get(0);
        NewsKind kind = isReversed ? NewsKind.PAYMENT_REVERSED : first.cents() < 0 ? NewsKind.REFUNDED : NewsKind.PAID;
        Amount amount = payment.amounts().size() == 1 ? new Amount(Math.abs(first.cents()), first.currency()) : null;
        tell(billOf(payment.guest()), new Item(number, kind, null, null, null, amount, null));
    }

    private void onHammer(int number, LedgerEntry subject, Hammer hammer) {
        Result before = resultOf(hammer);
        toggle(byHammer.computeIfAbsent(hammer, any -> new ArrayList<>()), number, subject);
        Result after = resultOf(hammer);
        // If the lot has been put up again, its sale has told the buyer so.
        ResultRow row = rows(hammer.saleId()).get(hammer.lot());
        if (row == null || !Hammer.of(row).equals(hammer) || excluded.contains(hammer.saleId())) {
            return;
        }
        Set<Uid> former = billOf(before.buyer);
        Set<Uid> present = billOf(after.buyer);
        Amount price = new Amount(after.priceCents, row.currency());
        if (!former.equals(present)) {
            tell(former, about(row, number, after.buyer == null ? NewsKind.VOIDED : NewsKind.REASSIGNED, null, null));
            tell(present, about(row, number, NewsKind.AWARDED, price, null));
        } else if (before.priceCents != after.priceCents) {
            tell(present, about(row, number, NewsKind.PRICE_CORRECTED, price, before.priceCents));
        }
    }

    private static Item about(ResultRow row, int number, NewsKind kind, Amount price, Long previousCents) {
        return new Item(number, kind, row.saleId(), row.lot(), row.title(), price, previousCents);
    }

    private Result resultOf(Hammer hammer) {
        Corrected now = Corrected.of(hammer, byHammer.getOrDefault(hammer, List.of()));
        Bidder winner = hammer.buyer().isNobody()
                ? null
                : new Bidder(hammer.saleId(), hammer.buyer(), Bidder.roomPaddle(hammer.buyer()), "");
        return new Result(
                now.voided() ? null : now.buyer() == null ? winner : now.buyer(),
                now.priceCents() == null ? hammer.priceCents() : now.priceCents());
    }

    private Map<String, ResultRow> rows(String saleId) {
        return rowsBySale.computeIfAbsent(
                saleId,
                id -> sale(id).isEmpty()
                        ? Map.of()
                        : ledger.rows(id).stream()
                                .collect(Collectors.toMap(ResultRow::lot, row -> row, (one, other) -> other)));
    }

    private Optional<SaleResult> sale(String saleId) {
        return ledger.sales().stream()
                .filter(one -> one.saleId().equals(saleId))
                .findFirst();
    }

    private void onMerge(int number, LedgerEntry subject, Change.Merge merge) {
        Set<Uid> before = billOf(merge.from());
        toggle(merges, number, subject);
        if (subject.number() == number) {
            join(merge);
        } else {
            bills.clear();
            merges.forEach(entry -> join((Change.Merge) entry.change()));
        }
        Set<Uid> after = billOf(merge.from());
        if (!before.equals(after)) {
            boolean isMerged = after.size() > before.size();
            NewsKind kind = isMerged ? NewsKind.BILLS_MERGED : NewsKind.BILLS_SEPARATED;
            tell(isMerged ? after : before, new Item(number, kind, null, null, null, null, null));
        }
    }

    private void join(Change.Merge merge) {
        Set<Uid> joint = new HashSet<>(billOf(merge.from()));
        joint.addAll(billOf(merge.into()));
        joint.forEach(id -> bills.put(id, joint));
    }

    private void onExclusion(int number, LedgerEntry subject, String saleId) {
        boolean wasExcluded = excluded.contains(saleId);
        toggle(exclusions, number, subject);
        excluded = new Effects(exclusions).excludedBy.keySet();
        boolean isCancellation = subject.number() == number && subject.change() instanceof Change.Cancellation;
        if (wasExcluded == excluded.contains(saleId) && !isCancellation) {
            return;
        }
        NewsKind kind = excluded.contains(saleId) ? NewsKind.SALE_CANCELLED : NewsKind.SALE_RESTORED;
        sale(saleId)
                .ifPresent(sale -> tell(
                        biddersOf(sale)
                                .flatMap(bidder -> billOf(bidder).stream())
                                .collect(Collectors.toSet()),
                        new Item(number, kind, saleId, null, sale.title(), null, null)));
    }

    private Stream<Bidder> biddersOf(SaleResult sale) {
        Stream<Bidder> winners = sale.lots().stream()
                .filter(lot -> lot.winner() != null)
                .map(lot -> lot.winner().bidder());
        Stream<Bidder> awarded = byHammer.keySet().stream()
                .filter(hammer -> hammer.saleId().equals(sale.saleId()))
                .map(hammer -> resultOf(hammer).buyer);
        return Stream.of(sale.bidders().stream(), winners, awarded).flatMap(some -> some);
    }

    /** Returns the IDs of everybody on this bidder's bill so far, or none for null. */
    private Set<Uid> billOf(Bidder bidder) {
        if (bidder == null) {
            return Set.of();
        }
        Set<Uid> own = ledger.guest(bidder)
                .or(() -> ledger.guestWithId(bidder.id()))
                .map(this::idsOf)
                .orElse(Set.of(bidder.id()));
        return own.stream()
                .map(bills::get)
                .filter(bill -> bill != null)
                .findAny()
                .orElse(own);
    }

    /** If two guests hold one paddle of the room, its ID stands for only one of them. */
    private Set<Uid> idsOf(Guest guest) {
        return guest.bidders().stream()
                .filter(one -> one.isClient()
                        || ledger.guests(one.paddle()).size() == 1
                        || ledger.guestWithId(one.id()).filter(guest::equals).isPresent())
                .map(Bidder::id)
                .collect(Collectors.toSet());
    }

    private void tell(Set<Uid> guests, Item item) {
        guests.forEach(guest ->
                byGuest.computeIfAbsent(guest, any -> new ArrayList<>()).add(item));
    }
}
