package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.gavel.protocol.text.Names;

/**
 * The guests of an event, each with a label of their own and a position that a new name leaves alone. It is immutable.
 */
final class Guests {
    static final Comparator<Guest> ORDER =
            Comparator.comparing(Guest::label, String.CASE_INSENSITIVE_ORDER).thenComparing(Guest::id);

    /**
     * A guest, with what it takes to find them again.
     *
     * @param labelKey the label before it was made unique, as {@link Names#storedKey}
     * @param appearances lacks the later mentions of settled bidders, which make no difference
     */
    private record Member(Guest guest, String labelKey, String nameKey, Appearances appearances) {
        static Member of(Guest guest, String labelKey, Appearances appearances) {
            return new Member(guest, labelKey, Names.key(guest.name()), appearances);
        }
    }

    private final List<Member> members;
    private final List<Guest> sorted;
    /** The positions in {@link #members} by {@link Bidder#key}. */
    private final Map<String, Integer> byBidder;

    private final Map<Integer, List<Integer>> byPaddle;
    private final List<Integer> sharedPaddles;

    private Guests(
            List<Member> members,
            List<Guest> sorted,
            Map<String, Integer> byBidder,
            Map<Integer, List<Integer>> byPaddle,
            List<Integer> sharedPaddles) {
        this.members = members;
        this.sorted = Collections.unmodifiableList(sorted);
        this.byBidder = byBidder;
        this.byPaddle = byPaddle;
        this.sharedPaddles = sharedPaddles;
    }

    static Guests of(Appearances appearances) {
        List<Guest> found = Grouping.of(appearances);
        Map<String, Integer> byBidder = new HashMap<>();
        Map<Integer, List<Integer>> byPaddle = new HashMap<>();
        for (int position = 0; position < found.size(); position++) {
            for (Bidder bidder : found.get(position).bidders()) {
                byBidder.put(bidder.key(), position);
            }
            for (int paddle : found.get(position).paddles()) {
                byPaddle.computeIfAbsent(paddle, any -> new ArrayList<>()).add(position);
            }
        }
        List<Member> members = members(found, appearances.split(one -> byBidder.get(one.key())));
        return new Guests(
                members,
                members.stream().map(Member::guest).sorted(ORDER).toList(),
                byBidder,
                byPaddle,
                byPaddle.keySet().stream()
                        .filter(one -> byPaddle.get(one).size() > 1)
                        .sorted()
                        .toList());
    }

    private static List<Member> members(List<Guest> found, Map<Integer, Appearances> appearances) {
        List<String> keys =
                found.stream().map(one -> Names.storedKey(one.label())).toList();
        Map<String, Long> uses = keys.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting()));
        List<Member> members = new ArrayList<>();
        for (Guest one : found) {
            String key = keys.get(members.size());
            String label = one.label()
                    + (uses.get(key) == 1 ? "" : " (" + one.reference().id().shortForm() + ")");
            Guest guest = new Guest(one.name(), one.paddles(), label, one.bidders(), one.allNames());
            members.add(Member.of(guest, key, appearances.get(members.size())));
        }
        return members;
    }

    /**
     * Returns the guests after an edit of these bidders' appearances has renamed or added one guest. It returns nothing
     * if it may affect another guest too, through a paddle or a label.
     */
    Optional<Guests> with(List<Bidder> bidders, UnaryOperator<Appearances> edit) {
        List<Integer> named = bidders.stream()
                .map(one -> byBidder.get(one.key()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        int position = named.isEmpty() ? members.size() : named.get(0);
        Member old = named.isEmpty() ? null : members.get(position);
        Appearances appearances = edit.apply(old == null ? Appearances.NONE : old.appearances);
        List<Guest> found = Grouping.of(appearances);
        if (named.size() > 1 || found.size() != 1) {
            return Optional.empty();
        }
        Member next = Member.of(found.get(0), Names.storedKey(found.get(0).label()), appearances);
        boolean isAlone = next.guest.paddles().stream()
                .flatMap(paddle -> byPaddle.getOrDefault(paddle, List.of()).stream())
                .allMatch(holder -> holder == position);
        for (Member other : members) {
            isAlone &= other == old
                    || !other.labelKey.equals(next.labelKey) && (old == null || !other.labelKey.equals(old.labelKey));
        }
        return isAlone ? Optional.of(with(position, next)) : Optional.empty();
    }

    private Guests with(int position, Member next) {
        List<Member> newMembers = new ArrayList<>(members);
        List<Guest> newSorted = new ArrayList<>(sorted);
        if (position == members.size()) {
            newMembers.add(next);
        } else {
            Guest old = newMembers.set(position, next).guest;
            newSorted.removeIf(one -> one == old);
        }
        int found = Collections.binarySearch(newSorted, next.guest, ORDER);
        newSorted.add(found < 0 ? -found - 1 : found, next.guest);
        return new Guests(
                newMembers,
                newSorted,
                withAll(byBidder, next.guest.bidders().stream().map(Bidder::key).toList(), position),
                withAll(byPaddle, next.guest.paddles(), List.of(position)),
                sharedPaddles);
    }

    private static <K, V> Map<K, V> withAll(Map<K, V> map, List<K> keys, V value) {
        if (map.keySet().containsAll(keys)) {
            return map;
        }
        Map<K, V> copy = new HashMap<>(map);
        keys.forEach(key -> copy.put(key, value));
        return copy;
    }

    /** See {@link Grouping#isSettled}. */
    boolean isSettled(Bidder bidder) {
        return of(bidder) != null && Grouping.isSettled(bidder, members.get(positionOf(bidder)).appearances);
    }

    /** Returns all guests in {@link #ORDER}. */
    List<Guest> all() {
        return sorted;
    }

    Guest at(int position) {
        return members.get(position).guest;
    }

    /** Returns the guest that this bidder is, or null. */
    Guest of(Bidder bidder) {
        Integer position = byBidder.get(bidder.key());
        return position == null ? null : at(position);
    }

    /** Returns the position of a bidder who is a guest. */
    int positionOf(Bidder bidder) {
        return byBidder.get(bidder.key());
    }

    /** Returns the position of a sold lot's buyer. */
    int buyerOf(ResultRow row) {
        return positionOf(row.buyer().reference());
    }

    List<Guest> holding(int paddle) {
        return byPaddle.getOrDefault(paddle, List.of()).stream()
                .map(this::at)
                .sorted(ORDER)
                .toList();
    }

    List<Guest> named(String name) {
        String key = Names.key(name);
        return members.stream()
                .filter(one -> one.nameKey.equals(key))
                .map(Member::guest)
                .sorted(ORDER)
                .toList();
    }

    List<Integer> sharedPaddles() {
        return sharedPaddles;
    }
}
