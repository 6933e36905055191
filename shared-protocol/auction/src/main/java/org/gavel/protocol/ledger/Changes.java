package org.gavel.protocol.ledger;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.ledger.LedgerException.Kind;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.JsonFields;

/**
 * Turns what a user asks for into a {@link Change} that a client can record. Each method makes the checks that need the
 * sales, which the ring cannot make, and throws a {@link LedgerException} with the cause and the remedy.
 */
public final class Changes {
    /** One line of a guest list. */
    public record Listed(int paddle, String name) {}

    private final Ledger ledger;

    Changes(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * Corrects a sold or voided lot, or sells a lot that a finished sale left unsold. The paddle may be one that has
     * never bid, since a sale does not know those.
     *
     * @param paddle the right paddle, or null to keep the buyer
     * @param name the buyer's name if several guests hold the paddle, otherwise null
     * @param priceCents the right price, or null to keep the price
     */
    public Change correct(String saleId, String lot, Integer paddle, String name, Long priceCents) {
        ResultRow row = correctable(saleId, lot);
        if (paddle == null) {
            return correct(
                    row,
                    name == null || name.isBlank() ? null : ledger.person(name).reference(),
                    priceCents);
        }
        return correct(
                row,
                ledger.guests(paddle).isEmpty()
                        ? Bidder.inTheRoom(
                                row.saleId(),
                                NameChanges.paddle(paddle),
                                name == null || name.isBlank() ? "" : NameChanges.name(name))
                        : holder(paddle, name),
                priceCents);
    }

    /** On a merged bill, a lot goes to the paddle that was named, with which it stays if the merge is reversed. */
    private Bidder holder(int paddle, String name) {
        Guest billed = ledger.guest(paddle, name);
        return ledger.unmerged().guests(paddle).stream()
                .map(Guest::reference)
                .filter(billed.bidders()::contains)
                .findFirst()
                .orElse(billed.reference());
    }

    /** Corrects a sold or voided lot. A null buyer or price is kept as it is. */
    public Change correct(String saleId, String lot, Guest buyer, Long priceCents) {
        return correct(correctable(saleId, lot), buyer == null ? null : buyer.reference(), priceCents);
    }

    private Change correct(ResultRow row, Bidder buyer, Long priceCents) {
        if (row.hammer() == null && !row.isSold() && (buyer == null || priceCents == null)) {
            throw new LedgerException(
                    Kind.NOT_SOLD, lotName(row) + " was not sold; give both a paddle and a price to sell it now");
        }
        if (buyer == null && !row.isSold()) {
            throw new LedgerException(
                    Kind.NOT_SOLD, "the sale of " + lotName(row) + " was voided; give a paddle to sell it again");
        }
        return checked(new Change.Correction(Hammer.of(row), buyer, priceCents, false));
    }

    public Change voidSale(String saleId, String lot) {
        ResultRow row = correctable(saleId, lot);
        if (!row.isSold()) {
            throw new LedgerException(
                    Kind.NOTHING_TO_DO,
                    row.hammer() == null
                            ? lotName(row) + " was not sold"
                            : "the sale of " + lotName(row) + " is already voided");
        }
        return checked(new Change.Voiding(Hammer.of(row)));
    }

    /** Sells a lot as a second chance to one of its bidders, whom the ledger need not know yet. */
    public Change sellTo(String saleId, String lot, Bidder buyer, long priceCents) {
        return secondChance(correctable(saleId, lot), buyer, priceCents);
    }

    private Change secondChance(ResultRow row, Bidder buyer, long priceCents) {
        return checked(new Change.Correction(Hammer.of(row), Objects.requireNonNull(buyer), priceCents, true));
    }

    /** Sells a sold or voided lot to the runner-up, as far as {@link SecondChances} can tell without the history. */
    public Change sellToRunnerUp(String saleId, String lot) {
        ResultRow row = correctable(saleId, lot);
        SecondChances.Offer offer = SecondChances.of(ledger, row, List.of())
                .runnerUp()
                .orElseThrow(() -> new LedgerException(
                        Kind.UNKNOWN_GUEST,
                        "no runner-up is on record for " + lotName(row)
                                + "; give a paddle and a price, or void the lot"));
        return secondChance(row, offer.bidder(), offer.cents());
    }

    /**
     * Returns true if the lot was knocked down, or if it is unsold and can be offered neither in its sale nor alone.
     */
    public boolean isCorrectable(ResultRow row) {
        SaleResult sale = ledger.sale(row.saleId());
        return row.hammer() != null || sale.finished() && !sale.single();
    }

    private String lotName(ResultRow row) {
        return (ledger.sale(row.saleId()).single() ? "" : "lot " + row.lot() + " of ")
                + SaleTitles.quoted(row.saleTitle());
    }

    private ResultRow correctable(String saleId, String lot) {
        ResultRow row = ledger.row(saleId, lot);
        if (!isCorrectable(row)) {
            throw new LedgerException(
                    Kind.NOT_SOLD,
                    row.status() == ResultRow.Status.PENDING
                            ? lotName(row) + " is not sold yet; the clerk can take back a wrong bid with undo"
                            : lotName(row) + " was not sold"
                                    + (row.reason().isEmpty() ? "" : " (" + row.reason() + ")")
                                    + (ledger.sale(saleId).single()
                                            ? "; start a new auction for it"
                                            : "; put it up again, or correct it after the sale has ended"));
        }
        return row;
    }

    /** Names a paddle, or renames its only holder. */
    public Change name(int paddle, String name) {
        return checked(new NameChanges(ledger).name(paddle, name));
    }

    /** Renames a guest. If another holder of the paddle has that name, the two become one guest. */
    public Change rename(Guest guest, String name) {
        return checked(new NameChanges(ledger).rename(guest, name));
    }

    /** Names the paddles of a guest list, in as many entries as it takes. Lines that change nothing are skipped. */
    public List<Change> guestList(List<Listed> list) {
        return new NameChanges(ledger)
                .guestList(list).stream().map(this::checked).toList();
    }

    /** Puts one guest's purchases, charges and payments on the bill of another. Both keep their paddles. */
    public Change merge(Guest from, Guest into) {
        Guest source = ledger.guest(from.reference()).orElse(from);
        Guest target = ledger.guest(into.reference()).orElse(into);
        if (source.equals(target)) {
            throw new LedgerException(
                    Kind.NOTHING_TO_DO, target.label() + " already has one bill; choose two different guests");
        }
        return checked(new Change.Merge(personOf(from), personOf(into)));
    }

    /** Returns the bidder for an entry, which stays with this person if a merge of their bill is reversed. */
    private Bidder personOf(Guest guest) {
        return ledger.unmerged().guest(guest.reference()).orElse(guest).reference();
    }

    /**
     * Adds a line without premium to a guest's bill.
     *
     * @param currency another currency than the cluster's, or null
     */
    public Change charge(Guest guest, String title, long cents, String currency) {
        return charge(guest, title, new TypedAmount(cents, ""), currency);
    }

    /** Adds such a line with the currency that stood beside its amount, which must be the one in which it counts. */
    public Change charge(Guest guest, String title, TypedAmount amount, String currency) {
        if (currency != null) {
            requireCurrency(amount, currency);
        }
        Amount given = new Amount(amount.cents(), currency == null ? amount.currency() : currency.strip());
        return checked(new Change.Charge(guest.reference(), title.strip(), given, currency != null));
    }

    /** Refuses an amount that names another currency than the one in which it would count. */
    public static void requireCurrency(TypedAmount amount, String currency) {
        Currencies.objection(amount.currency(), currency).ifPresent(message -> {
            throw new LedgerException(Kind.WRONG_CURRENCY, message);
        });
    }

    /**
     * Returns the currency in which an amount of this guest counts if nobody has chosen one: that of the bills which it
     * spells, or else the only one that the event or the guest uses.
     */
    public String currencyOf(Bidder guest, TypedAmount amount) {
        List<Bill> bills = ledger.guest(guest).map(ledger::bills).orElse(List.of());
        Optional<String> spelt = (bills.isEmpty()
                        ? ledger.currencies().stream()
                        : bills.stream().map(Bill::currency))
                .filter(used -> !used.isEmpty() && Currencies.isSpelling(amount.currency(), used))
                .findFirst();
        String currency = spelt.orElseGet(() -> onlyCurrency(bills));
        requireCurrency(amount, currency);
        return currency;
    }

    private String onlyCurrency(List<Bill> bills) {
        List<String> all = ledger.currencies();
        if (all.size() > 1 && bills.size() == 1) {
            return bills.get(0).currency();
        }
        List<String> named = all.stream().filter(one -> !one.isEmpty()).toList();
        List<Bill> open = bills.stream().filter(one -> one.balanceCents() != 0).toList();
        if (named.size() > 1 || open.size() > 1) {
            throw new LedgerException(
                    Kind.INVALID,
                    "the event uses several currencies (" + Ledger.join(all, one -> one.isEmpty() ? "none" : one)
                            + "); say which one you mean" + (all.contains("") ? ", with '' for none" : ""));
        }
        return open.size() == 1 ? open.get(0).currency() : named.isEmpty() ? "" : named.get(0);
    }

    /** Settles all of a guest's bills: records what is left to pay as paid, and what was overpaid as refunded. */
    public Change pay(Guest guest, PaymentMethod method) {
        return settle(guest, method, ledger.bills(guest));
    }

    /** Settles one bill. */
    public Change pay(Bill bill, PaymentMethod method) {
        return settle(bill.guest(), method, bills(bill.guest(), bill.currency()));
    }

    /**
     * Settles a part of a bill: records a refund if one is due in that currency, and a payment otherwise. The currency
     * may be null if the event, or else the guest, uses only one.
     */
    public Change pay(Guest guest, PaymentMethod method, long cents, String currency) {
        return pay(guest, method, cents, currency, AmountNotation.TERMINAL);
    }

    /** Settles a part of a bill, and writes the amount of a refusal in this notation. */
    public Change pay(Guest guest, PaymentMethod method, long cents, String currency, AmountNotation notation) {
        String chosen = currency == null ? onlyCurrency(ledger.bills(guest)) : currency.strip();
        long refundCents = -Amount.sum(bills(guest, chosen), Bill::balanceCents);
        Amount amount = new Amount(refundCents > 0 ? -Math.abs(cents) : cents, chosen);
        Change payment = payment(guest, method, List.of(amount));
        if (refundCents > 0 && Math.abs(cents) > refundCents) {
            throw new LedgerException(
                    Kind.INVALID,
                    guest.label() + " is due a refund of only " + notation.billed(refundCents, chosen)
                            + "; refund that much or less, or add a charge first if the guest wants to pay more");
        }
        return payment;
    }

    private List<Bill> bills(Guest guest, String currency) {
        return ledger.bills(guest).stream()
                .filter(one -> Amount.currencyKey(one.currency()).equals(Amount.currencyKey(currency)))
                .toList();
    }

    private Change settle(Guest guest, PaymentMethod method, List<Bill> bills) {
        List<Amount> due = bills.stream()
                .filter(one -> one.balanceCents() != 0)
                .map(one -> new Amount(one.balanceCents(), one.currency()))
                .toList();
        if (due.isEmpty() && ledger.isIncomplete()) {
            throw new LedgerException(
                    Kind.NOTHING_TO_DO,
                    "the bill of " + guest.label() + " may be incomplete, so the amount due is unknown. "
                            + ledger.gaps().get(0));
        }
        if (due.isEmpty()) {
            boolean paid = bills.stream().anyMatch(one -> !one.payments().isEmpty());
            throw new LedgerException(
                    Kind.NOTHING_TO_DO,
                    guest.label() + (paid ? " has already paid" : " owes nothing") + "; take no money"
                            + (ledger.leads(guest).isEmpty()
                                    ? ""
                                    : " now. The bill is provisional, because the guest is winning "
                                            + Plurals.count(ledger.leads(guest).size(), "open lot") + "."));
        }
        return payment(guest, method, due);
    }

    private Change payment(Guest guest, PaymentMethod method, List<Amount> amounts) {
        if (ledger.isIncomplete() && amounts.stream().anyMatch(one -> one.cents() < 0)) {
            throw new LedgerException(
                    Kind.INVALID,
                    guest.label() + " may have paid for lots that are missing from the "
                            + "bill, so give no refund yet. " + ledger.gaps().get(0));
        }
        return checked(new Change.Payment(
                personOf(guest), method, amounts, ledger.entries().size()));
    }

    /** Marks the lots that the guest has bought so far as collected, if they fit into one entry. */
    public Change collect(Guest guest) {
        return checked(new Change.Collection(guest.reference(), uncollected(guest)));
    }

    /** Marks the lots that the guest has bought so far as collected, in as many entries as it takes. */
    public List<Change> collectAll(Guest guest) {
        return collections(guest.reference(), uncollected(guest))
                .map(this::checked)
                .toList();
    }

    private static Stream<Change> collections(Bidder guest, List<String> lots) {
        Change all = new Change.Collection(guest, lots);
        if (lots.size() <= EntryJson.LOTS_MAX
                && JsonFields.bytes(EntryJson.toJson(all)).length <= EntryJson.BYTES_MAX) {
            return Stream.of(all);
        }
        int half = lots.size() / 2;
        return Stream.concat(
                collections(guest, lots.subList(0, half)), collections(guest, lots.subList(half, lots.size())));
    }

    private List<String> uncollected(Guest guest) {
        List<String> lots = ledger.bills(guest).stream()
                .flatMap(bill -> bill.purchases().stream())
                .filter(one -> !one.collected())
                .map(ResultRow::address)
                .toList();
        if (lots.isEmpty()) {
            throw new LedgerException(Kind.NOTHING_TO_DO, guest.label() + " has no lot left to collect");
        }
        return lots;
    }

    /** Leaves a sale out of the bills, or takes it back in. */
    public Change exclude(String saleId, boolean excluded) {
        String id = ledger.sale(saleId).saleId();
        if (ledger.isExcluded(id) == excluded) {
            throw new LedgerException(
                    Kind.NOTHING_TO_DO, id + " is already " + (excluded ? "left out of" : "part of") + " the bills");
        }
        return checked(new Change.Exclusion(id, excluded));
    }

    /** Removes a sale from the bills, phones and the projector. It does not end the sale. */
    public Change cancel(String saleId) {
        String id = ledger.sale(saleId).saleId();
        if (ledger.isCancelled(id)) {
            throw new LedgerException(Kind.NOTHING_TO_DO, id + " is already cancelled");
        }
        return checked(new Change.Cancellation(id));
    }

    public Change title(String title) {
        return checked(new Change.Title(title.strip()));
    }

    public Change reverse(int number) {
        return checked(new Change.Reversal(number));
    }

    private Change checked(Change change) {
        Optional<String> complaint = EntryRules.complaint(ledger.entries(), change, "");
        if (complaint.isPresent()) {
            throw new LedgerException(Kind.INVALID, complaint.get());
        }
        return change;
    }
}
