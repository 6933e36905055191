package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.notation.LotNumbers;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Names;

/**
 * Says who owes what at one event. It is immutable, and computed from the results of the sales, the entries and the
 * guests who checked in. Its look-ups throw a {@link LedgerException} whose message can be shown to the user.
 */
public final class Ledger {
    public static final Ledger EMPTY = of(List.of(), List.of());

    private final List<SaleResult> sales;
    private final List<LedgerEntry> entries;
    private final List<CheckedIn> checkedIn;
    private final List<Gap> gaps;
    /** They change with every bid, so nothing is computed from them. */
    private final List<OpenLead> leads;

    private final Set<Integer> reversed;
    private final Billing billing;
    /** The result of {@link #unmerged}, once it has been asked for. */
    private volatile Ledger unmerged;

    private Ledger(
            List<SaleResult> sales,
            List<LedgerEntry> entries,
            List<CheckedIn> checkedIn,
            List<Gap> gaps,
            List<OpenLead> leads) {
        this.leads = leads;
        this.checkedIn = List.copyOf(checkedIn);
        this.gaps = List.copyOf(gaps);
        this.sales = List.copyOf(sales);
        this.entries = List.copyOf(entries);
        reversed = LedgerEntry.reversed(entries);
        Effects effects = new Effects(this.entries);
        billing = new Billing(
                sales.stream()
                        .filter(one -> !effects.excludedBy.containsKey(one.saleId()))
                        .toList(),
                effects,
                checkedIn);
    }

    private Ledger(
            List<SaleResult> sales,
            List<LedgerEntry> entries,
            List<CheckedIn> checkedIn,
            Set<Integer> reversed,
            Billing billing,
            List<Gap> gaps,
            List<OpenLead> leads) {
        this.leads = leads;
        this.sales = sales;
        this.checkedIn = List.copyOf(checkedIn);
        this.entries = List.copyOf(entries);
        this.reversed = reversed;
        this.billing = billing;
        this.gaps = List.copyOf(gaps);
    }

    /**
     * Computes a ledger.
     *
     * @param sales all sales and single auctions, oldest first
     * @param entries all entries, in the order of their numbers
     */
    public static Ledger of(List<SaleResult> sales, List<LedgerEntry> entries) {
        return of(sales, entries, List.of());
    }

    /** Computes the ledger of an event at which guests bid from phones. */
    public static Ledger of(List<SaleResult> sales, List<LedgerEntry> entries, List<CheckedIn> checkedIn) {
        return new Ledger(sales, entries, checkedIn, List.of(), List.of());
    }

    /**
     * Returns what {@link #of} computes from these arguments, with this ledger's gaps and leads. If only entries were
     * added, it usually computes only the rows and bills that they touch.
     */
    public Ledger updated(List<SaleResult> newSales, List<LedgerEntry> newEntries, List<CheckedIn> newCheckedIn) {
        boolean isContinued = newEntries.size() >= entries.size()
                && newCheckedIn.size() == checkedIn.size()
                && isSame(sales, newSales)
                && isSame(entries, newEntries.subList(0, entries.size()));
        if (isContinued && newEntries.size() == entries.size() && isSame(checkedIn, newCheckedIn)) {
            return this;
        }
        return (isContinued ? continuedTo(newEntries, newCheckedIn) : Optional.<Ledger>empty())
                .orElseGet(() -> new Ledger(newSales, newEntries, newCheckedIn, gaps, leads));
    }

    /** Returns this ledger as it would be after one more entry. */
    public Ledger after(Change change) {
        List<LedgerEntry> longer = new ArrayList<>(entries);
        longer.add(new LedgerEntry(entries.size() + 1, Uid.NOBODY, "", 0, "", change));
        return updated(sales, longer, checkedIn);
    }

    /** Is quicker than {@code equals} for lists that are the same object, or that share their elements. */
    private static <T> boolean isSame(List<T> own, List<T> other) {
        return own == other || own.size() == other.size() && Arrays.equals(own.toArray(), other.toArray());
    }

    private Optional<Ledger> continuedTo(List<LedgerEntry> all, List<CheckedIn> newCheckedIn) {
        Billing.Revision revision = billing.revise();
        for (int i = 0; checkedIn != newCheckedIn && i < checkedIn.size(); i++) {
            if (!revision.replace(checkedIn.get(i), newCheckedIn.get(i))) {
                return Optional.empty();
            }
        }
        List<LedgerEntry> added = all.subList(entries.size(), all.size());
        Set<Integer> newlyReversed = LedgerEntry.reversed(added);
        for (int number : newlyReversed) {
            boolean isInPlace =
                    number >= 1 && number <= all.size() && all.get(number - 1).number() == number;
            if (!isInPlace || number <= entries.size() && !revision.remove(all.get(number - 1))) {
                return Optional.empty();
            }
        }
        for (LedgerEntry entry : LedgerEntry.inEffect(added)) {
            if (isReversed(entry.number()) || !revision.add(entry)) {
                return Optional.empty();
            }
        }
        Set<Integer> allReversed = reversed;
        if (!newlyReversed.isEmpty()) {
            allReversed = newlyReversed;
            allReversed.addAll(reversed);
        }
        return Optional.of(new Ledger(sales, all, newCheckedIn, allReversed, revision.finish(), gaps, leads));
    }

    /**
     * Returns the guests who are new, or whose names or bills may differ from those in an earlier ledger. It returns
     * nothing unless this ledger was {@link #updated} from that one, with the same sales and currencies and without
     * merging or splitting guests.
     */
    public Optional<List<Guest>> guestsChangedSince(Ledger earlier) {
        return billing.changedSince(earlier.billing);
    }

    /** Returns this ledger with these reasons why it may be incomplete, in place of its own. */
    public Ledger withGaps(List<Gap> found) {
        return found.equals(gaps) ? this : new Ledger(sales, entries, checkedIn, reversed, billing, found, leads);
    }

    /** Returns this ledger with these high bids on open lots, in place of its own. */
    public Ledger withLeads(List<OpenLead> found) {
        return found.equals(leads)
                ? this
                : new Ledger(sales, entries, checkedIn, reversed, billing, gaps, List.copyOf(found));
    }

    /** Returns the open lots that this guest is winning. While there is one, the guest's bills are provisional. */
    public List<OpenLead> leads(Guest guest) {
        Guest own = guest(guest.reference()).orElse(guest);
        return billedLeads()
                .filter(lead -> leader(lead).map(own::equals).orElseGet(() -> lead.bidder()
                        .id()
                        .equals(own.reference().id())))
                .toList();
    }

    /** Returns how many guests are winning open lots. */
    public long leaderCount() {
        return billedLeads()
                .map(lead ->
                        leader(lead).map(Guest::reference).orElse(lead.bidder()).key())
                .distinct()
                .count();
    }

    private Stream<OpenLead> billedLeads() {
        return leads.stream().filter(lead -> !isExcluded(lead.saleId()));
    }

    /** A single auction's high bidder is a guest only if something else mentions them. */
    private Optional<Guest> leader(OpenLead lead) {
        return guest(lead.bidder()).or(() -> guestWithId(lead.bidder().id()));
    }

    /** Returns true if purchases, entries or guests may be missing, as when the cluster has no quorum. */
    public boolean isIncomplete() {
        return !gaps.isEmpty();
    }

    /** Returns a sentence for each reason why the ledger may be incomplete. */
    public List<String> gaps() {
        return gaps.stream().map(Gap::sentence).toList();
    }

    /** Returns only those that affect the results of one sale. */
    public List<String> gapsOf(String saleId) {
        return gaps.stream()
                .filter(gap -> gap.affects(saleId))
                .map(Gap::sentence)
                .toList();
    }

    /** Returns true if nothing seems left to pay on this bill, but only as far as an incomplete ledger knows. */
    public boolean isUnconfirmed(Bill bill) {
        return isIncomplete() && bill.isPaid();
    }

    /** Returns this ledger with a buyer's premium on single auctions, which have none of their own. */
    public Ledger withSinglePremium(int premiumPermille) {
        return new Ledger(
                sales.stream()
                        .map(one -> one.single()
                                ? new SaleResult(
                                        one.saleId(),
                                        one.title(),
                                        one.currency(),
                                        premiumPermille,
                                        true,
                                        one.finished(),
                                        one.bidders(),
                                        one.lots(),
                                        false)
                                : one)
                        .toList(),
                entries,
                checkedIn,
                gaps,
                leads);
    }

    /** Prepares new entries, and checks them against this ledger. */
    public Changes changes() {
        return new Changes(this);
    }

    /** Returns the title that these entries give to an event, or an empty string. */
    public static String titleIn(List<LedgerEntry> entries) {
        return new Effects(entries).title();
    }

    /** Returns the event's title, or an empty string if none was set. */
    public String title() {
        return billing.title;
    }

    /** Returns all sales, including those that are left out of the bills. */
    public List<SaleResult> sales() {
        return sales;
    }

    public boolean isExcluded(String saleId) {
        return billing.excludedBy.containsKey(saleId);
    }

    /** Returns true if a sale is left out of the bills, and must not be shown to guests either. */
    public boolean isCancelled(String saleId) {
        return billing.cancelled.contains(saleId);
    }

    /**
     * Returns this ledger as it would be if no bills had been merged, for whatever concerns a person and not a bill.
     */
    public Ledger unmerged() {
        if (billing.hasMerges && unmerged == null) {
            unmerged = new Ledger(
                    sales,
                    entries.stream()
                            .filter(one -> !(one.change() instanceof Change.Merge))
                            .toList(),
                    checkedIn,
                    gaps,
                    leads);
        }
        return billing.hasMerges ? unmerged : this;
    }

    /** Returns what to consider before reversing a merge that other entries rely on, or the void of a resold unit. */
    public Optional<String> reversalAdvice(int number) {
        Change change = number < 1 || number > entries.size()
                ? null
                : entries.get(number - 1).change();
        if (change instanceof Change.Voiding it) {
            List<LedgerEntry> rest = LedgerEntry.inEffect(entries).stream()
                    .filter(one -> one.number() != number)
                    .toList();
            return rows().stream()
                    .filter(row -> it.hammer().equals(row.hammer())
                            && !Corrected.of(it.hammer(), rest).voided())
                    .findFirst()
                    .flatMap(this::overselling);
        }
        if (!(change instanceof Change.Merge merge)) {
            return Optional.empty();
        }
        List<LedgerEntry> joint = LedgerEntry.inEffect(entries.subList(number, entries.size())).stream()
                .filter(one -> (one.change() instanceof Change.Collection it
                                ? Optional.of(it.guest())
                                : GuestAccount.holder(one.change()))
                        .flatMap(this::guest)
                        .equals(guest(merge.into())))
                .toList();
        return joint.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The entries that were made for the joint bill ("
                                + join(joint, one -> Integer.toString(one.number()))
                                + ") stay with the guests for whom they were entered. Reverse and repeat any that belong to the other.");
    }

    /** Returns a warning if a row is a voided purchase, and its lot has no unit left for it. */
    public Optional<String> overselling(ResultRow row) {
        SaleResult.Lot unit = billing.lotOf(row);
        if (row.status() != ResultRow.Status.VOIDED || unit == null || unit.quantity() == 0) {
            return Optional.empty();
        }
        String listed = row.lot().split("/")[0];
        long sold = rows(row.saleId()).stream()
                .filter(one -> one.isSold() && one.lot().startsWith(listed + "/"))
                .count();
        return sold < unit.quantity()
                ? Optional.empty()
                : Optional.of("Restoring " + row.lot() + " oversells lot " + listed + ", with " + (sold + 1)
                        + " sold of " + unit.quantity() + ". One purchase then has to be voided.");
    }

    public List<LedgerEntry> entries() {
        return entries;
    }

    /** Returns the guests whom the ring knows because of a phone. */
    public List<CheckedIn> checkedIn() {
        return checkedIn;
    }

    /** Returns true if a clerk has barred this guest from bidding by phone. */
    public boolean isBlocked(Guest guest) {
        return guest.bidders().stream().anyMatch(one -> billing.blocked.contains(one.id()));
    }

    /** Returns "blocked", or "5 blocked" if other paddles of a merged bill can still bid, or an empty string. */
    public String blockedText(Guest guest) {
        if (!isBlocked(guest)) {
            return "";
        }
        Map<Boolean, List<Guest>> people = guest.bidders().stream()
                .flatMap(one -> unmerged().guest(one).stream())
                .distinct()
                .collect(Collectors.partitioningBy(this::isBlocked));
        return (people.get(false).isEmpty() ? "" : join(people.get(true), one -> Integer.toString(one.paddle())) + " ")
                + "blocked";
    }

    public boolean isReversed(int number) {
        return reversed.contains(number);
    }

    /** Describes what an entry changes, in one line. It names sales and lots by the IDs that commands take. */
    public String describe(Change change) {
        return describe(change, AmountNotation.TERMINAL);
    }

    private String describe(Change change, AmountNotation notation) {
        return new Descriptions(billing.guests, sales, billing::titleOf, Descriptions.References.IDS, notation)
                .of(change);
    }

    /** Describes an entry like {@link #describe}, but names sales and lots by their titles. */
    public String describeWithTitles(Change change, AmountNotation notation) {
        return new Descriptions(billing.guests, sales, billing::titleOf, Descriptions.References.TITLES, notation)
                .of(change);
    }

    /** Returns a row for every lot of the sales that are billed. */
    public List<ResultRow> rows() {
        return billing.rows;
    }

    /** Returns the rows of one sale, even if it is left out of the bills. */
    public List<ResultRow> rows(String saleId) {
        SaleResult sale = sale(saleId);
        return isExcluded(sale.saleId())
                ? new Billing(List.of(sale), new Effects(entries), checkedIn).rows
                : billing.rows(sale.saleId());
    }

    public SaleResult sale(String saleId) {
        return sales.stream()
                .filter(one -> one.saleId().equalsIgnoreCase(saleId.strip()))
                .findFirst()
                .orElseThrow(() -> new LedgerException(
                        LedgerException.Kind.UNKNOWN_SALE,
                        "there is no sale " + saleId
                                + (sales.isEmpty()
                                        ? "; no sale has been started yet"
                                        : "; choose one of " + join(sales, SaleResult::saleId))));
    }

    /** Returns the row of a lot. The lot number of a single auction may be empty. */
    public ResultRow row(String saleId, String lot) {
        boolean only = lot.isBlank() && sale(saleId).single();
        String[] parts = lot.strip().split("/", 2); // A purchase, such as 2/7, begins with its lot's number.
        parts[0] = LotNumbers.resolve(parts[0], rows(saleId).stream().map(one -> withoutPurchase(one.lot())));
        String number = parts[0] + (parts.length > 1 ? "/" + Digits.toAscii(parts[1]) : "");
        return rows(saleId).stream()
                .filter(one -> only || one.lot().equalsIgnoreCase(number))
                .findFirst()
                .orElseThrow(() -> new LedgerException(LedgerException.Kind.UNKNOWN_LOT, whyNoRow(saleId, number)));
    }

    private static String withoutPurchase(String lot) {
        int slash = lot.indexOf('/');
        return slash < 0 ? lot : lot.substring(0, slash);
    }

    /** Returns a sale's title. Sales that share one, such as a rehearsal and the real sale, are numbered. */
    public String distinctTitle(SaleResult sale) {
        List<String> namesakes = sales.stream()
                .filter(one -> Names.isSame(one.title(), sale.title()))
                .map(SaleResult::saleId)
                .toList();
        return sale.title()
                + (namesakes.size() > 1
                        ? " (" + (namesakes.indexOf(sale.saleId()) + 1) + " of " + namesakes.size() + ")"
                        : "");
    }

    private String saleName(String saleId) {
        return sales.stream()
                .filter(sale -> sale.saleId().equals(saleId))
                .map(sale -> SaleTitles.quoted(distinctTitle(sale)))
                .findFirst()
                .orElse(saleId);
    }

    private String whyNoRow(String saleId, String lot) {
        return rows(saleId).stream()
                        .filter(one -> one.lot().regionMatches(true, 0, lot + "/", 0, lot.length() + 1))
                        .findFirst()
                        .map(one -> "each purchase of lot " + lot + " has its own number, such as " + one.address())
                        .orElse(saleName(saleId) + " has no lot " + lot)
                + "; look up its number in the results";
    }

    /** Returns the value that the list of lots states for a row, or 0 if it states none. */
    public long valueCents(ResultRow row) {
        SaleResult.Lot lot = billing.lotOf(row);
        return lot == null ? 0 : lot.valueCents();
    }

    /** Returns the category of a row, or an empty string if it has none. */
    public String category(ResultRow row) {
        SaleResult.Lot lot = billing.lotOf(row);
        return lot == null ? "" : lot.category();
    }

    /** Returns true if a row is a ticket, a donation or anything else that has a fixed price. */
    public boolean hasFixedPrice(ResultRow row) {
        SaleResult.Lot lot = billing.lotOf(row);
        return lot != null && lot.fixedPrice();
    }

    /** Returns the other guests who have this guest's name, and so may be the same person. */
    public List<Guest> namesakes(Guest guest) {
        Guest own = guest(guest.reference()).orElse(guest);
        return own.name().isEmpty()
                ? List.of()
                : billing.guests.named(own.name()).stream()
                        .filter(one -> one != own)
                        .toList();
    }

    /** Returns all guests, with or without a bill, sorted by label. */
    public List<Guest> guests() {
        return billing.guests.all();
    }

    /** Returns the guests who hold this paddle. */
    public List<Guest> guests(int paddle) {
        return billing.guests.holding(paddle);
    }

    /** Returns the guests that a text stands for: a paddle, a paddle and a name, a name, a label or a client ID. */
    public List<Guest> find(String typed) {
        String text = typed.strip();
        String[] words = text.split("\\s+", 2);
        OptionalInt paddle = Digits.number(words[0]);
        if (paddle.isPresent()) {
            List<Guest> holders = named(guests(paddle.getAsInt()), words.length > 1 ? words[1] : null);
            if (!holders.isEmpty() || words.length == 1) {
                return holders;
            }
        }
        List<Guest> people = unmerged() == this
                ? List.of()
                : unmerged().find(typed).stream()
                        .flatMap(one -> guest(one.reference()).stream())
                        .toList();
        List<Guest> called = named(guests(), text);
        return guests().stream()
                .filter(one -> !text.isEmpty()
                        && (people.contains(one)
                                || called.contains(one)
                                || one.reference().isClient() && text.equalsIgnoreCase(one.id())))
                .toList();
    }

    /** Returns the only guest that {@link #find} gives for this text. */
    public Guest guest(String typed) {
        return only(
                find(typed), Digits.number(typed).isPresent() ? "paddle " + typed.strip() : "'" + typed.strip() + "'");
    }

    /**
     * Returns the person whom a text names, even on a merged bill. A charge or payment for that person is added to the
     * joint bill, and stays with the person if the merge is reversed.
     */
    public Guest person(String typed) {
        Guest billed = guest(typed);
        List<Guest> people = unmerged().find(typed);
        return people.size() == 1 ? people.get(0) : billed;
    }

    /**
     * Returns the guest with this paddle.
     *
     * @param name the guest's name or label; it may be null or empty unless several guests hold the paddle
     */
    public Guest guest(int paddle, String name) {
        boolean any = name == null || name.isBlank();
        return only(named(guests(paddle), name), "paddle " + paddle + (any ? "" : " with the name " + name));
    }

    /** Returns the guest that a bidder is, which finds a guest of an older ledger again. */
    public Optional<Guest> guest(Bidder bidder) {
        return Optional.ofNullable(billing.guests.of(bidder));
    }

    /**
     * Returns the guest who bids under this ID. If several guests hold a paddle of the room, its ID stands for the one
     * on the guest list, or else for nobody.
     */
    public Optional<Guest> guestWithId(Uid id) {
        int paddle = Bidder.roomPaddle(id);
        List<Guest> holders = guests(paddle).stream()
                .filter(guest ->
                        guest.bidders().stream().anyMatch(one -> one.id().equals(id)))
                .toList();
        return holders.size() == 1 ? Optional.of(holders.get(0)) : guest(new Bidder(Bidder.GUEST_LIST, id, paddle, ""));
    }

    private static List<Guest> named(List<Guest> guests, String name) {
        return name == null || name.isBlank()
                ? guests
                : Names.find(name, guests, one -> Stream.of(one.name(), one.label()));
    }

    private static Guest only(List<Guest> found, String asked) {
        if (found.isEmpty()) {
            throw new LedgerException(
                    LedgerException.Kind.UNKNOWN_GUEST,
                    "no guest is known as " + asked + "; check the list of guests, or name the paddle first");
        }
        if (found.size() > 1) {
            throw new LedgerException(
                    LedgerException.Kind.AMBIGUOUS_GUEST,
                    asked + " stands for " + found.size() + " guests: " + join(found, Guest::label)
                            + "; give the name too, as it is written here");
        }
        return found.get(0);
    }

    /** Returns all bills, sorted by guest. A guest has one bill per currency. */
    public List<Bill> bills() {
        return billing.bills();
    }

    /** Returns the bills of one guest, who may come from an older ledger. */
    public List<Bill> bills(Guest guest) {
        return billing.bills(guest.reference());
    }

    /** Returns the bills of the guest that {@link #guestWithId} finds, or none. */
    public List<Bill> billsOf(Uid id) {
        return guestWithId(id).map(this::bills).orElse(List.of());
    }

    /** Returns the bills on which something is left to pay. */
    public List<Bill> unpaid() {
        return bills().stream().filter(one -> !one.isPaid()).toList();
    }

    /** Returns the bills on which more was paid than is due, or none while purchases are missing. */
    public List<Bill> refundsDue() {
        return gaps.isEmpty() ? billing.overpaid() : List.of();
    }

    /** Adds up one figure of these bills per currency, such as {@code totals(unpaid(), Bill::balanceCents)}. */
    public static List<Amount> totals(List<Bill> bills, ToLongFunction<Bill> figure) {
        return Amount.totals(bills.stream().map(one -> new Amount(figure.applyAsLong(one), one.currency())));
    }

    /** Returns what the event has raised, for each currency. */
    public List<GrandTotal> grandTotals() {
        return GrandTotal.of(this);
    }

    public List<Proceeds> proceeds() {
        return Proceeds.of(rows(), this);
    }

    /** Returns the currencies in use. An empty string stands for amounts without a currency. */
    public List<String> currencies() {
        return billing.currencies();
    }

    /** Returns sentences about what the organiser should check before guests pay. */
    public List<String> warnings() {
        return warnings(AmountNotation.TERMINAL);
    }

    /** Returns the warnings with their amounts in this notation. */
    public List<String> warnings(AmountNotation notation) {
        List<String> warnings = new ArrayList<>(gaps());
        refundsDue().forEach(bill -> warnings.add(bill.refundSentence(notation)));
        warnings.addAll(irregularities(notation));
        return List.copyOf(warnings);
    }

    /** Returns the warnings that concern neither a gap nor a refund. */
    public List<String> irregularities(AmountNotation notation) {
        List<String> warnings = new ArrayList<>();
        for (int paddle : billing.guests.sharedPaddles()) {
            warnings.add("Paddle " + paddle + " belongs to " + guests(paddle).size() + " guests, who are billed "
                    + "separately: " + join(guests(paddle), Guest::label)
                    + ". If they are one person, give them the same name: "
                    + RenameCommands.joining(this, paddle, firstName(paddle)));
        }
        boolean isMixed = currencies().size() > 1 && currencies().contains("");
        (isMixed ? bills() : List.<Bill>of())
                .stream()
                        .filter(bill ->
                                bill.currency().isEmpty() && bills(bill.guest()).size() > 1)
                        .forEach(bill -> warnings.add("The amounts without a currency are on a separate bill for "
                                + bill.guest().label() + "."));
        // A reversed correction, or a void before a second sale, also gives a lot to another guest.
        entries.stream()
                .filter(entry ->
                        entry.change() instanceof Change.Correction || entry.change() instanceof Change.Voiding)
                .flatMap(entry -> BilledLot.namedBy(entry.change()).stream())
                .distinct()
                .forEach(address -> billing.misplacement(address).ifPresent(warnings::add));
        warnOfRehearsals(warnings, notation);
        return List.copyOf(warnings);
    }

    private String firstName(int paddle) {
        return guests(paddle).stream()
                .map(Guest::name)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("NAME");
    }

    private void warnOfRehearsals(List<String> warnings, AmountNotation notation) {
        int lastExclusion = billing.excludedBy.values().stream().reduce(0, Math::max);
        for (LedgerEntry entry : entries) {
            if (entry.number() >= lastExclusion) {
                return;
            }
            GuestAccount.holder(entry.change())
                    .map(Bidder::saleId)
                    .filter(saleId -> entry.number() < billing.excludedBy.getOrDefault(saleId, 0))
                    .filter(saleId -> !isReversed(entry.number()))
                    .ifPresent(
                            saleId -> warnings.add("Entry " + entry.number() + " (" + describe(entry.change(), notation)
                                    + ") still counts, although " + saleName(saleId)
                                    + " is left out. Reverse it if it was part of a rehearsal."));
        }
    }

    static <T> String join(List<T> all, Function<T, String> text) {
        return all.stream().map(text).collect(Collectors.joining(", "));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Ledger that
                && isSame(entries, that.entries)
                && isSame(sales, that.sales)
                && isSame(checkedIn, that.checkedIn)
                && gaps.equals(that.gaps)
                && leads.equals(that.leads);
    }

    @Override
    public int hashCode() {
        return Objects.hash(sales, entries, checkedIn, gaps, leads);
    }
}
