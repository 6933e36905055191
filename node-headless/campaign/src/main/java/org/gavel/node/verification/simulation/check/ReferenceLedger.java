package org.gavel.node.verification.simulation.check;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.CheckedIn;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.SaleResult;

/**
 * Computes the bills a second time, as the reference for the ledger. It reads the same sales, entries and checked-in
 * guests, but uses none of the ledger's code. It knows only the plain names and currency codes of the simulation.
 */
final class ReferenceLedger {
    /** The content of one bill: its lines in alphabetical order, and what is left to pay. */
    record Account(String name, Set<Integer> paddles, String currency, List<String> lines, long balanceCents) {}

    private record Posting(Person person, String currency, String line, long cents) {}

    /** One client, or one paddle in one sale. */
    private static final class Person {
        private final Set<Integer> paddles = new HashSet<>();
        private boolean client;
        private boolean namedBySale;
        private String ownName = "";
        private String name = "";
        private int guest;
        /** Whether this person's bill was merged into that of another guest. */
        private boolean absorbed;
    }

    private final List<LedgerEntry> valid;
    private final Map<String, Person> people = new LinkedHashMap<>();
    private final List<Posting> postings = new ArrayList<>();

    private ReferenceLedger(List<LedgerEntry> entries) {
        valid = entries.stream()
                .filter(one -> entries.stream().noneMatch(later -> reverses(later, one)))
                .toList();
    }

    static List<Account> bills(List<SaleResult> sales, List<LedgerEntry> entries, List<CheckedIn> checkedIn) {
        ReferenceLedger model = new ReferenceLedger(entries);
        List<SaleResult> billed =
                sales.stream().filter(one -> model.counts(one.saleId())).toList();
        billed.forEach(model::meetBidders);
        checkedIn.stream()
                .filter(one -> !Participant.isInTheRoom(one.id()))
                .forEach(one -> model.meet(new Bidder("", one.id(), one.paddle(), one.name()), true));
        model.valid.forEach(model::postMoney);
        model.newNames()
                .filter(one -> model.counts(one.bidder().saleId()))
                .forEach(one -> model.meet(one.bidder(), false));
        billed.forEach(sale ->
                sale.lots().stream().filter(lot -> lot.winner() != null).forEach(lot -> model.postLot(sale, lot)));
        model.all(Change.Merge.class)
                .flatMap(one -> Stream.of(one.from(), one.into()))
                .forEach(one -> model.meet(one, false));
        model.newNames().forEach(model::rename);
        model.group();
        model.all(Change.Merge.class).forEach(model::merge);
        return model.accounts();
    }

    static boolean reverses(LedgerEntry later, LedgerEntry entry) {
        return later.change() instanceof Change.Reversal it && it.number() == entry.number();
    }

    private <T> Stream<T> all(Class<T> kind) {
        return valid.stream().map(LedgerEntry::change).filter(kind::isInstance).map(kind::cast);
    }

    private Stream<Change.NewName> newNames() {
        return all(Change.Naming.class).flatMap(one -> one.names().stream());
    }

    private boolean counts(String saleId) {
        return valid.stream()
                .map(one -> one.change() instanceof Change.Cancellation it
                        ? new Change.Exclusion(it.saleId(), true)
                        : one.change())
                .filter(Change.Exclusion.class::isInstance)
                .map(Change.Exclusion.class::cast)
                .filter(one -> one.saleId().equals(saleId))
                .map(one -> !one.excluded())
                .reduce(true, (earlier, later) -> later);
    }

    private void meetBidders(SaleResult sale) {
        sale.lots().stream()
                .filter(lot -> lot.winner() != null)
                .flatMap(lot -> Stream.of(lot.winner(), lot.runnerUp()))
                .filter(Objects::nonNull)
                .forEach(bid -> meet(bid.bidder(), true));
        sale.bidders().forEach(one -> meet(one, true));
    }

    private static String key(Bidder bidder) {
        return (Participant.isInTheRoom(bidder.id()) ? bidder.saleId() : "") + " " + bidder.id();
    }

    private Person meet(Bidder bidder, boolean inSale) {
        Person person = people.computeIfAbsent(key(bidder), any -> new Person());
        person.client = !Participant.isInTheRoom(bidder.id());
        if (bidder.paddle() > 0) {
            person.paddles.add(bidder.paddle());
        }
        boolean realName =
                !bidder.name().isEmpty() && !bidder.name().equals(bidder.id().shortForm());
        if (person.name.isEmpty() || realName && (inSale || !person.namedBySale)) {
            person.name = bidder.name();
            person.ownName = bidder.name();
            person.namedBySale = inSale && !bidder.name().isEmpty();
        }
        return person;
    }

    private void rename(Change.NewName newName) {
        Person person = people.get(key(newName.bidder()));
        if (person != null
                && (person.client || person.ownName.equals(newName.bidder().name()))) {
            person.name = newName.name();
        }
    }

    private void postMoney(LedgerEntry entry) {
        String line = "entry " + entry.number();
        if (entry.change() instanceof Change.Charge it) {
            postings.add(new Posting(
                    meet(it.guest(), false),
                    it.amount().currency(),
                    line,
                    it.amount().cents()));
        } else if (entry.change() instanceof Change.Payment it) {
            it.amounts()
                    .forEach(one ->
                            postings.add(new Posting(meet(it.guest(), false), one.currency(), line, -one.cents())));
        }
    }

    private void postLot(SaleResult sale, SaleResult.Lot lot) {
        Bidder buyer = lot.winner().bidder();
        long price = lot.winner().priceCents();
        boolean sold = true;
        Hammer hammer = new Hammer(sale.saleId(), lot.lot(), lot.hammers(), buyer.id(), price);
        for (LedgerEntry entry : valid) {
            if (entry.change() instanceof Change.Voiding it && it.hammer().equals(hammer)) {
                sold = false;
            } else if (entry.change() instanceof Change.Correction it
                    && it.hammer().equals(hammer)) {
                sold |= it.buyer() != null;
                buyer = Objects.requireNonNullElse(it.buyer(), buyer);
                price = Objects.requireNonNullElse(it.priceCents(), price);
            }
        }
        Person person = meet(buyer, false);
        if (sold) {
            long premium = BigDecimal.valueOf(price)
                    .multiply(BigDecimal.valueOf(lot.fixedPrice() ? 0 : sale.premiumPermille(), 3))
                    .setScale(sale.currency().equals("JPY") ? -2 : 0, RoundingMode.HALF_UP)
                    .longValueExact();
            postings.add(new Posting(person, sale.currency(), sale.saleId() + "/" + lot.lot(), price + premium));
        }
    }

    /** Gives all people who are one guest the same number. */
    private void group() {
        List<Person> all = List.copyOf(people.values());
        IntStream.range(0, all.size()).forEach(i -> all.get(i).guest = i);
        for (Person one : all) {
            for (Person other : all) {
                if (one.guest != other.guest && isOneGuest(one, other)) {
                    int dropped = other.guest;
                    all.stream().filter(any -> any.guest == dropped).forEach(any -> any.guest = one.guest);
                }
            }
        }
    }

    private void merge(Change.Merge merge) {
        int from = people.get(key(merge.from())).guest;
        int into = people.get(key(merge.into())).guest;
        for (Person one : people.values()) {
            if (from != into && one.guest == from) {
                one.guest = into;
                one.absorbed = true;
            }
        }
    }

    private boolean isOneGuest(Person one, Person other) {
        return one.paddles.stream()
                .filter(other.paddles::contains)
                .anyMatch(
                        paddle -> one.name.equalsIgnoreCase(other.name) || one.name.isEmpty() && namesOn(paddle) == 1);
    }

    private long namesOn(int paddle) {
        return people.values().stream()
                .filter(one -> one.paddles.contains(paddle) && !one.name.isEmpty())
                .map(one -> one.name.toLowerCase(Locale.ROOT))
                .distinct()
                .count();
    }

    private List<Account> accounts() {
        return postings.stream()
                .collect(Collectors.groupingBy(one -> one.person.guest + " " + one.currency))
                .values()
                .stream()
                .map(this::account)
                .toList();
    }

    private Account account(List<Posting> lines) {
        List<Person> guest = people.values().stream()
                .filter(one -> one.guest == lines.get(0).person.guest)
                .toList();
        return new Account(
                guest.stream()
                        .filter(one -> !one.name.isEmpty())
                        .min(Comparator.comparing((Person one) -> one.absorbed)
                                .thenComparing(one -> one.absorbed ? one.name.toLowerCase(Locale.ROOT) : ""))
                        .map(one -> one.name.toLowerCase(Locale.ROOT))
                        .orElse(""),
                guest.stream().flatMap(one -> one.paddles.stream()).collect(Collectors.toSet()),
                lines.get(0).currency,
                lines.stream().map(Posting::line).sorted().toList(),
                lines.stream().mapToLong(Posting::cents).sum());
    }
}
