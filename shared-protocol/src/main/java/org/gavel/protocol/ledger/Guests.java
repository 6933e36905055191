package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gavel.protocol.text.Names;

/**
 * Decides which bidders are one guest. Bidders are one guest if they have the same client ID, or the same paddle and
 * name. A paddle without a name joins the only named holder of that paddle, and stays apart if there are several.
 */
final class Guests {
    private final Map<String, Bidder> bidders = new LinkedHashMap<>();
    private final Map<String, Set<Integer>> paddles = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> joinedTo = new HashMap<>();
    /** The position in {@link #all} of each bidder's guest. */
    private final Map<String, Integer> positions = new HashMap<>();

    private final Map<Integer, List<Guest>> byPaddle = new TreeMap<>();
    private final List<Guest> all;
    private final List<Integer> sharedPaddles;
    /** The bidders as they were before any mention. */
    private final Map<String, Bidder> unmentioned;

    private final Set<String> namedInSales;
    /** The bidders who are on the list of new names, and whom all mentions describe alike. */
    private final Set<String> listedAlike = new HashSet<>();

    /**
     * Finds the guests.
     *
     * @param present the bidders of the sales that are billed
     * @param mentioned the bidders that entries refer to, whom a sale may have forgotten
     */
    Guests(List<Bidder> present, List<Bidder> mentioned, List<Change.NewName> newNames) {
        present.forEach(one -> add(one, true));
        unmentioned = new HashMap<>(bidders);
        namedInSales =
                names.keySet().stream().filter(key -> !names.get(key).isEmpty()).collect(Collectors.toSet());
        mentioned.forEach(one -> add(one, !namedInSales.contains(one.key())));
        newNames.stream().map(Change.NewName::bidder).filter(Guests::isOnTheList).forEach(one -> listedAlike.add(one.key()));
        mentioned.stream().filter(one -> !one.equals(bidders.get(one.key()))).forEach(one -> listedAlike.remove(one.key()));
        newNames.forEach(this::rename);
        joinByPaddle();
        all = collect();
        for (int position = 0; position < all.size(); position++) {
            Guest guest = all.get(position);
            for (Bidder bidder : guest.bidders()) {
                positions.put(bidder.key(), position);
            }
            guest.paddles().forEach(one -> byPaddle.computeIfAbsent(one, key -> new ArrayList<>())
                    .add(guest));
        }
        sharedPaddles = byPaddle.keySet().stream()
                .filter(one -> byPaddle.get(one).size() > 1)
                .toList();
    }

    /**
     * Returns true if the guests are certain to stay as they are when an entry that mentions this bidder is added or
     * reversed. That holds if the mention tells nothing that a sale, a check-in or the guest list has not told.
     */
    boolean isSettled(Bidder bidder) {
        String key = bidder.key();
        if (isOnTheList(bidder)) {
            // The order of the mentions would decide the order of two bidders who are only mentioned.
            return listedAlike.contains(key)
                    && bidder.equals(bidders.get(key))
                    && of(bidder).bidders().stream()
                            .allMatch(one -> one.equals(bidder) || unmentioned.containsKey(one.key()));
        }
        Bidder known = unmentioned.get(key);
        return known != null
                && known.id().equals(bidder.id())
                && (bidder.paddle() == 0 || bidder.paddle() == known.paddle())
                && (bidder.name().isEmpty() || namedInSales.contains(key));
    }

    private static boolean isOnTheList(Bidder bidder) {
        return !bidder.isClient() && bidder.saleId().equals(Bidder.GUEST_LIST);
    }

    private void add(Bidder bidder, boolean withName) {
        String key = bidder.key();
        bidders.merge(
                key,
                bidder,
                (old, next) -> old.paddle() == 0 && next.paddle() != 0
                                || withName && !next.isClient() && !next.name().isEmpty()
                        ? next
                        : old);
        paddles.computeIfAbsent(key, any -> new TreeSet<>());
        if (bidder.paddle() != 0) {
            paddles.get(key).add(bidder.paddle());
        }
        boolean placeholder =
                bidder.name().isEmpty() || bidder.name().equals(bidder.id().shortForm());
        if (!names.containsKey(key) || withName && !placeholder) {
            names.put(key, bidder.name());
        }
    }

    /** A name from the ledger holds until the clerk gives the paddle another name in the sale itself. */
    private void rename(Change.NewName newName) {
        Bidder bidder = bidders.get(newName.bidder().key());
        if (bidder != null
                && (bidder.isClient() || bidder.name().equals(newName.bidder().name()))) {
            names.put(bidder.key(), newName.name());
        }
    }

    private void joinByPaddle() {
        Map<Integer, Map<String, String>> holders = new HashMap<>();
        for (String key : bidders.keySet()) {
            for (int paddle : paddles.get(key)) {
                Map<String, String> byName = holders.computeIfAbsent(paddle, any -> new HashMap<>());
                join(key, byName.computeIfAbsent(Names.key(names.get(key)), any -> key));
            }
        }
        for (Map<String, String> byName : holders.values()) {
            String nameless = byName.remove("");
            if (nameless != null && byName.size() == 1) {
                join(nameless, byName.values().iterator().next());
            }
        }
    }

    private void join(String one, String other) {
        if (!root(one).equals(root(other))) {
            joinedTo.put(root(one), root(other));
        }
    }

    private String root(String key) {
        String root = key;
        while (joinedTo.containsKey(root)) {
            root = joinedTo.get(root);
        }
        return root;
    }

    private List<Guest> collect() {
        Map<String, List<Bidder>> groups = new LinkedHashMap<>();
        bidders.forEach((key, one) ->
                groups.computeIfAbsent(root(key), any -> new ArrayList<>()).add(one));
        List<Guest> guests = groups.values().stream().map(this::guest).toList();
        Map<String, Long> uses =
                guests.stream().collect(Collectors.groupingBy(one -> Names.key(one.label()), Collectors.counting()));
        return guests.stream()
                .map(one -> uses.get(Names.key(one.label())) == 1
                        ? one
                        : new Guest(
                                one.name(),
                                one.paddles(),
                                one.label() + " (" + one.reference().id().shortForm() + ")",
                                one.bidders()))
                .sorted(Comparator.comparing(Guest::label, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(Guest::id))
                .toList();
    }

    private Guest guest(List<Bidder> group) {
        List<Bidder> sorted = group.stream()
                .sorted(Comparator.comparing(
                                (Bidder one) -> names.get(one.key()).isEmpty())
                        .thenComparing(one -> !one.isClient()))
                .toList();
        String name = names.get(sorted.get(0).key());
        List<Integer> held = group.stream()
                .flatMap(one -> paddles.get(one.key()).stream())
                .distinct()
                .sorted()
                .toList();
        String numbers = held.stream().map(String::valueOf).collect(Collectors.joining(", "));
        String label = held.isEmpty() ? name : name.isEmpty() ? "paddle " + numbers : name + " (" + numbers + ")";
        return new Guest(name, held, label, sorted);
    }

    List<Guest> all() {
        return all;
    }

    /** Returns the guest that this bidder is, or null. */
    Guest of(Bidder bidder) {
        Integer position = positions.get(bidder.key());
        return position == null ? null : all.get(position);
    }

    /** Returns the position in {@link #all} of a bidder who is a guest. */
    int positionOf(Bidder bidder) {
        return positions.get(bidder.key());
    }

    List<Guest> holding(int paddle) {
        return List.copyOf(byPaddle.getOrDefault(paddle, List.of()));
    }

    List<Integer> sharedPaddles() {
        return sharedPaddles;
    }
}
