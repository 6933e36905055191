package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gavel.protocol.text.Names;

/**
 * Decides which bidders are one guest. Bidders are one guest if they have the same client ID, or the same paddle and
 * name. A paddle without a name joins the only named holder of that paddle, and stays apart if there are several.
 * Merges then join whole guests.
 */
final class Grouping {
    private final Map<String, Bidder> bidders = new LinkedHashMap<>();
    private final Map<String, Set<Integer>> paddles = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> joinedTo = new HashMap<>();

    /** The bidders whose guest was merged into another, and who therefore do not give the result its name. */
    private final Set<String> absorbed = new HashSet<>();

    private Grouping() {}

    /** Returns the guests, some of whom may have the same label. */
    static List<Guest> of(Appearances appearances) {
        return new Grouping().group(appearances);
    }

    private List<Guest> group(Appearances appearances) {
        appearances.present().forEach(one -> add(one, true));
        Set<String> namedInSales =
                names.keySet().stream().filter(key -> !names.get(key).isEmpty()).collect(Collectors.toSet());
        appearances.mentioned().forEach(one -> add(one, !namedInSales.contains(one.key())));
        appearances.newNames().forEach(this::rename);
        joinByPaddle();
        merge(appearances.merges());
        Map<String, List<Bidder>> groups = new LinkedHashMap<>();
        bidders.forEach((key, one) ->
                groups.computeIfAbsent(root(key), any -> new ArrayList<>()).add(one));
        return groups.values().stream().map(this::guest).toList();
    }

    /**
     * Returns true if a guest is certain to stay the same when an entry that mentions this bidder is added or reversed.
     * That holds if the mention tells nothing that a sale, a check-in or the guest list has not told.
     *
     * @param own the appearances of that guest
     */
    static boolean isSettled(Bidder bidder, Appearances own) {
        String key = bidder.key();
        Grouping present = new Grouping();
        own.present().forEach(one -> present.add(one, true));
        if (!bidder.isClient() && bidder.saleId().equals(Bidder.GUEST_LIST)) {
            // The order of the mentions would decide the order of two bidders who are only mentioned.
            return bidder.name().isEmpty()
                    && own.named().contains(bidder)
                    && own.mentioned()
                            .allMatch(one -> one.equals(bidder)
                                    || !one.key().equals(key) && present.bidders.containsKey(one.key()));
        }
        Bidder known = present.bidders.get(key);
        return known != null
                && known.id().equals(bidder.id())
                && (bidder.paddle() == 0 || bidder.paddle() == known.paddle())
                && (bidder.name().isEmpty() || !present.names.get(key).isEmpty());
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
                join(key, byName.computeIfAbsent(Names.storedKey(names.get(key)), any -> key));
            }
        }
        for (Map<String, String> byName : holders.values()) {
            String nameless = byName.remove("");
            if (nameless != null && byName.size() == 1) {
                join(nameless, byName.values().iterator().next());
            }
        }
    }

    private void merge(List<Change.Merge> merges) {
        if (merges.isEmpty()) {
            return;
        }
        Map<String, String> rootsBefore = new HashMap<>();
        bidders.keySet().forEach(key -> rootsBefore.put(key, root(key)));
        merges.forEach(one -> join(one.from().key(), one.into().key()));
        bidders.keySet().stream()
                .filter(key -> !root(key).equals(rootsBefore.get(key)))
                .forEach(absorbed::add);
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

    private Guest guest(List<Bidder> group) {
        List<Bidder> sorted = group.stream()
                .sorted(Comparator.comparing(
                                (Bidder one) -> names.get(one.key()).isEmpty())
                        .thenComparing(one -> absorbed.contains(one.key()))
                        .thenComparing(one -> absorbed.contains(one.key()) ? Names.storedKey(names.get(one.key())) : "")
                        .thenComparing(one -> !one.isClient()))
                .toList();
        String name = names.get(sorted.get(0).key());
        List<Integer> held = group.stream()
                .flatMap(one -> paddles.get(one.key()).stream())
                .distinct()
                .sorted()
                .toList();
        String numbers = held.stream().map(String::valueOf).collect(Collectors.joining(", "));
        Map<String, String> people = new LinkedHashMap<>(Map.of(Names.storedKey(name), name));
        sorted.stream()
                .filter(one ->
                        absorbed.contains(one.key()) && !names.get(one.key()).isEmpty())
                .forEach(one -> people.putIfAbsent(Names.storedKey(names.get(one.key())), names.get(one.key())));
        String all = String.join(" & ", people.values());
        String label = held.isEmpty() ? all : name.isEmpty() ? "paddle " + numbers : all + " (" + numbers + ")";
        return new Guest(name, held, label, sorted, all);
    }
}
