package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;

/**
 * The guests, the result rows and the bills of a set of sales. It files each entry with the lots or the guest that it
 * names; {@link BilledLot} and {@link GuestAccount} compute the rest. It is immutable, and a {@link Revision} of it
 * shares all rows and bills that stay the same.
 */
final class Billing {
    final String title;
    /** See {@link Effects#excludedBy}. */
    final Map<String, Integer> excludedBy;

    /** See {@link Effects#cancelled}. */
    final Set<String> cancelled;

    final boolean hasMerges;
    /** The IDs that may not bid by phone. */
    final Set<Uid> blocked;

    final Guests guests;
    final List<ResultRow> rows;

    private final Map<String, String> spellings;
    private final Set<String> keysOfSaleCurrencies;
    /** The positions in {@link #lots} and {@link #rows} by {@link Hammer#address}. */
    private final Map<String, List<Integer>> positions;
    /** The first position of each sale's lots, and the one after its last. */
    private final Map<String, Span> spans;

    private final List<BilledLot> lots;
    /** The accounts by {@link Guests#positionOf}. */
    private final List<GuestAccount> accounts;
    /** The positions of the accounts with a bill on which more was paid than is due. */
    private final Set<Integer> overpaid;

    private record Span(int from, int to) {}

    Billing(List<SaleResult> sales, Effects effects, List<CheckedIn> checkedIn) {
        title = effects.title();
        excludedBy = effects.excludedBy;
        cancelled = effects.cancelled;
        hasMerges = !effects.merges.isEmpty();
        blocked =
                checkedIn.stream().filter(CheckedIn::blocked).map(CheckedIn::id).collect(Collectors.toSet());
        spellings = new LinkedHashMap<>();
        positions = new HashMap<>();
        spans = new HashMap<>();
        lots = new ArrayList<>();
        sales.forEach(sale -> addLots(sale, effects));
        keysOfSaleCurrencies = Set.copyOf(spellings.keySet());
        guests = findGuests(sales, effects, checkedIn);
        rows = lots.stream().map(lot -> lot.row(guests)).toList();
        accounts = new ArrayList<>();
        overpaid = new TreeSet<>();
        addAccounts(effects.chargesAndPayments);
    }

    private Billing(Billing same, Revision revision) {
        title = same.title;
        excludedBy = same.excludedBy;
        cancelled = same.cancelled;
        hasMerges = same.hasMerges;
        blocked = same.blocked;
        guests = revision.newGuests;
        spellings = same.spellings;
        keysOfSaleCurrencies = same.keysOfSaleCurrencies;
        positions = same.positions;
        spans = same.spans;
        lots = revision.newLots;
        rows = Collections.unmodifiableList(revision.newRows);
        accounts = revision.newAccounts;
        overpaid = revision.newOverpaid;
    }

    private void addLots(SaleResult sale, Effects effects) {
        if (!sale.finished() || !sale.lots().isEmpty()) {
            noteSpelling(sale.currency());
        }
        spans.putIfAbsent(
                sale.saleId(), new Span(lots.size(), lots.size() + sale.lots().size()));
        for (SaleResult.Lot lot : sale.lots()) {
            String address = Hammer.unsold(sale.saleId(), lot.lot()).address();
            positions.computeIfAbsent(address, any -> new ArrayList<>(1)).add(lots.size());
            lots.add(new BilledLot(sale, lot, effects.naming(address)));
        }
    }

    private Guests findGuests(List<SaleResult> sales, Effects effects, List<CheckedIn> checkedIn) {
        List<Bidder> present = new ArrayList<>();
        for (SaleResult sale : sales) {
            for (SaleResult.Lot lot : sale.lots()) {
                if (lot.state() == SaleResult.State.SOLD) {
                    present.add(lot.winner().bidder());
                }
                Optional.ofNullable(lot.runnerUp()).ifPresent(bid -> present.add(bid.bidder()));
            }
            present.addAll(sale.bidders());
        }
        List<Bidder> buyers =
                lots.stream().flatMap(lot -> lot.correctedBuyer().stream()).toList();
        Set<Uid> known = Stream.of(present, effects.posted, effects.named, buyers)
                .flatMap(List::stream)
                .map(Bidder::id)
                .collect(Collectors.toSet());
        for (CheckedIn guest : checkedIn) {
            // Cards are printed in advance, so a card alone does not show that a paddle of the room was handed out.
            if (guest.bidder().isClient() || guest.blocked() && !known.contains(guest.id())) {
                present.add(guest.bidder());
            }
        }
        return Guests.of(
                new Appearances(present, effects.posted, effects.named, buyers, effects.names, effects.merges));
    }

    private void addAccounts(List<LedgerEntry> chargesAndPayments) {
        Map<Integer, List<Integer>> bought = new HashMap<>();
        for (int lot = 0; lot < rows.size(); lot++) {
            if (rows.get(lot).isSold()) {
                bought.computeIfAbsent(guests.buyerOf(rows.get(lot)), any -> new ArrayList<>())
                        .add(lot);
            }
        }
        Map<Integer, List<LedgerEntry>> posted = new HashMap<>();
        for (LedgerEntry entry : chargesAndPayments) {
            int holder = guests.positionOf(GuestAccount.holder(entry.change()).orElseThrow());
            posted.computeIfAbsent(holder, any -> new ArrayList<>()).add(entry);
            GuestAccount.amounts(entry.change()).forEach(amount -> noteSpelling(amount.currency()));
        }
        for (int guest = 0; guest < guests.all().size(); guest++) {
            accounts.add(account(
                    guests.at(guest),
                    bought.getOrDefault(guest, List.of()),
                    posted.getOrDefault(guest, List.of()),
                    rows));
            if (accounts.get(guest).bills().stream().anyMatch(Billing::isOverpaid)) {
                overpaid.add(guest);
            }
        }
    }

    private GuestAccount account(
            Guest guest, List<Integer> bought, List<LedgerEntry> entries, List<ResultRow> allRows) {
        return GuestAccount.of(guest, bought, entries, allRows, one -> spellings.get(Amount.currencyKey(one)));
    }

    private void noteSpelling(String currency) {
        spellings.putIfAbsent(Amount.currencyKey(currency), currency);
    }

    private static boolean isOverpaid(Bill bill) {
        return bill.balanceCents() < 0;
    }

    List<String> currencies() {
        return List.copyOf(spellings.values());
    }

    List<ResultRow> rows(String saleId) {
        Span span = spans.get(saleId);
        return rows.subList(span.from, span.to);
    }

    /** Returns the lot from which a row was computed, or null if the row is not billed. */
    SaleResult.Lot lotOf(ResultRow row) {
        List<Integer> found = positions.get(row.address());
        return found == null ? null : lots.get(found.get(0)).lot();
    }

    /** Returns the title of the lot with this address, or the address if the lot is not billed. */
    String titleOf(String address) {
        List<Integer> found = positions.get(address);
        return found == null ? address : rows.get(found.get(0)).title();
    }

    /** Returns a warning if a lot is sold to one guest, and another has taken it away. */
    Optional<String> misplacement(String address) {
        return positions.getOrDefault(address, List.of()).stream()
                .filter(at -> rows.get(at).isSold())
                .findFirst()
                .flatMap(at -> lots.get(at)
                        .lastCollector(guests)
                        .filter(collector -> !rows.get(at).collected())
                        .map(collector -> rows.get(at).title() + " was collected by " + collector.label()
                                + ", but is sold to " + rows.get(at).buyer().label()
                                + ". Ask for it back. This warning ends when the buyer collects it."));
    }

    List<Bill> bills() {
        List<Bill> bills = new ArrayList<>();
        guests.all().forEach(guest -> bills.addAll(bills(guest.reference())));
        return Collections.unmodifiableList(bills);
    }

    List<Bill> bills(Bidder bidder) {
        return guests.of(bidder) == null
                ? List.of()
                : accounts.get(guests.positionOf(bidder)).bills();
    }

    List<Bill> overpaid() {
        return overpaid.stream()
                .flatMap(guest -> accounts.get(guest).bills().stream())
                .filter(Billing::isOverpaid)
                .sorted(Comparator.comparing(Bill::guest, Guests.ORDER))
                .toList();
    }

    /** See {@link Ledger#guestsChangedSince}. */
    Optional<List<Guest>> changedSince(Billing earlier) {
        if (spans != earlier.spans || accounts.size() < earlier.accounts.size()) {
            return Optional.empty();
        }
        List<Guest> changed = new ArrayList<>();
        for (int guest = 0; guest < accounts.size(); guest++) {
            if (guest >= earlier.accounts.size()) {
                changed.add(guests.at(guest));
            } else if (accounts.get(guest) != earlier.accounts.get(guest)) {
                if (guests.of(earlier.guests.at(guest).reference()) != guests.at(guest)) {
                    return Optional.empty();
                }
                changed.add(guests.at(guest));
            }
        }
        return Optional.of(changed);
    }

    Revision revise() {
        return new Revision();
    }

    /**
     * Adds and removes entries, and then computes the rows and bills that they touch. An entry that may merge or split
     * guests, or change the sales or the currencies, is refused, and the revision must then be thrown away.
     */
    final class Revision {
        private final List<BilledLot> newLots = new ArrayList<>(lots);
        private final List<ResultRow> newRows = new ArrayList<>(rows);
        private final List<GuestAccount> newAccounts = new ArrayList<>(accounts);
        private final Set<Integer> newOverpaid = new TreeSet<>(overpaid);
        private final Map<Integer, Draft> drafts = new HashMap<>();
        private Guests newGuests = guests;

        private record Draft(Set<Integer> lots, List<LedgerEntry> entries) {}

        /** Adds an entry that follows all others, or returns false. */
        boolean add(LedgerEntry entry) {
            return entry.change() instanceof Change.Naming it ? rename(it.names()) : file(entry, true);
        }

        private boolean rename(List<Change.NewName> names) {
            List<Bidder> bidders = names.stream().map(Change.NewName::bidder).toList();
            // Whether these count as mentioned, or as present, depends on more than their own appearances.
            if (bidders.stream().anyMatch(one -> excludedBy.containsKey(one.saleId()) || blocked.contains(one.id()))) {
                return false;
            }
            return regroup(bidders, appearances -> appearances.with(names));
        }

        /**
         * Follows a check-in whose name may have changed, as it does after a {@link Change.Naming}, or returns false.
         */
        boolean replace(CheckedIn before, CheckedIn after) {
            if (!before.id().equals(after.id())
                    || before.paddle() != after.paddle()
                    || before.blocked() != after.blocked()) {
                return false;
            }
            if (before.name().equals(after.name()) || !after.bidder().isClient()) {
                return true;
            }
            return !before.name().isEmpty()
                    && !after.name().isEmpty()
                    && regroup(
                            List.of(after.bidder()),
                            appearances -> appearances.replacing(before.bidder(), after.bidder()));
        }

        private boolean regroup(List<Bidder> bidders, UnaryOperator<Appearances> edit) {
            Optional<Guests> renamed = newGuests.with(bidders, edit);
            if (renamed.isEmpty()) {
                return false;
            }
            int position = renamed.get().positionOf(bidders.get(0));
            Guest old = position < newAccounts.size() ? newGuests.at(position) : null;
            newGuests = renamed.get();
            if (old == null) {
                newAccounts.add(new GuestAccount(List.of(), List.of(), List.of()));
            }
            draft(position);
            for (int lot = 0; old != null && lot < newRows.size(); lot++) {
                ResultRow row = newRows.get(lot);
                if (row.buyer() == old || row.hammerBuyer() == old || row.runnerUp() == old) {
                    computeRow(lot);
                }
            }
            return true;
        }

        /** Removes an entry that is reversed, or returns false. */
        boolean remove(LedgerEntry entry) {
            return file(entry, false);
        }

        private boolean file(LedgerEntry entry, boolean isAdded) {
            Change change = entry.change();
            Consumer<List<LedgerEntry>> edit = isAdded ? all -> all.add(entry) : all -> all.removeIf(entry::equals);
            Optional<Bidder> holder = GuestAccount.holder(change);
            if (holder.isPresent()) {
                return fileWithGuest(holder.get(), GuestAccount.amounts(change), edit);
            }
            List<String> addresses = BilledLot.namedBy(change);
            for (String address : addresses) {
                for (int lot : positions.getOrDefault(address, List.of())) {
                    if (!fileWithLot(lot, edit)) {
                        return false;
                    }
                }
            }
            return !addresses.isEmpty();
        }

        private boolean fileWithGuest(Bidder holder, List<Amount> amounts, Consumer<List<LedgerEntry>> edit) {
            if (!newGuests.isSettled(holder)
                    || !amounts.stream()
                            .allMatch(one -> keysOfSaleCurrencies.contains(Amount.currencyKey(one.currency())))) {
                return false;
            }
            edit.accept(draft(newGuests.positionOf(holder)).entries);
            return true;
        }

        private boolean fileWithLot(int lot, Consumer<List<LedgerEntry>> edit) {
            BilledLot before = newLots.get(lot);
            BilledLot after = new BilledLot(before.sale(), before.lot(), new ArrayList<>(before.entries()));
            edit.accept(after.entries());
            if (!after.correctedBuyer().equals(before.correctedBuyer())
                    && !Stream.concat(before.correctedBuyer().stream(), after.correctedBuyer().stream())
                            .allMatch(newGuests::isSettled)) {
                return false;
            }
            newLots.set(lot, after);
            computeRow(lot);
            return true;
        }

        private void computeRow(int lot) {
            ResultRow row = newLots.get(lot).row(newGuests);
            ResultRow old = newRows.set(lot, row);
            if (old.isSold()) {
                draft(newGuests.buyerOf(old)).lots.remove(lot);
            }
            if (row.isSold()) {
                draft(newGuests.buyerOf(row)).lots.add(lot);
            }
        }

        private Draft draft(int guest) {
            GuestAccount account = newAccounts.get(guest);
            return drafts.computeIfAbsent(
                    guest, any -> new Draft(new TreeSet<>(account.lots()), new ArrayList<>(account.entries())));
        }

        Billing finish() {
            drafts.forEach((guest, draft) -> {
                GuestAccount account = account(newGuests.at(guest), List.copyOf(draft.lots), draft.entries, newRows);
                newAccounts.set(guest, account);
                if (account.bills().stream().anyMatch(Billing::isOverpaid)) {
                    newOverpaid.add(guest);
                } else {
                    newOverpaid.remove(guest);
                }
            });
            return new Billing(Billing.this, this);
        }
    }
}
