package org.gavel.protocol.auction.history;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.codec.Varints;
import org.gavel.protocol.identity.Uid;

/**
 * What a {@code LotReplay} needs beyond a lot's lines: the terms under which each command came, and whose commands the
 * history has dropped. The notes are trimmed with the lines, and no reader sees them.
 */
public final class ReplayNotes {
    /** The prices of a lot that a bid depends on. */
    public record Prices(long startCents, long incrementCents, long reserveCents) {}

    /** The prices from each place in the order on. */
    private final NavigableMap<Long, Prices> prices = new TreeMap<>();
    /** The other paddles on the sender's bill, by the place of each command that came from a merged bill. */
    private final NavigableMap<Long, List<Integer>> partners = new TreeMap<>();
    /** The places of the bids that a clerk has confirmed below the asking price. */
    private final Set<Long> belowAsking = new TreeSet<>();
    /** The bidders who have set a maximum since they were last blocked. */
    private final Set<Uid> maximumSetters = new LinkedHashSet<>();
    /**
     * The bidders whose commands were dropped, with the number of plain bids among those. Bidders who have no line left
     * count as {@link Uid#NOBODY}.
     */
    private Map<Uid, Long> droppedBids = new LinkedHashMap<>();

    public boolean isEmpty() {
        return prices.isEmpty();
    }

    /**
     * Notes a command, or the return of a withdrawn lot.
     *
     * @param others the other paddles on the sender's bill
     * @param maximumSetter the sender if the command is a maximum, and otherwise nobody
     */
    void onEntry(long seq, SaleLot lot, List<Integer> others, Uid maximumSetter) {
        Prices now = new Prices(lot.startPriceCents(), lot.incrementCents(), lot.reserveCents());
        if (!now.equals(pricesAt(seq))) {
            prices.put(seq, now);
        }
        if (!others.isEmpty()) {
            partners.put(seq, others);
        }
        if (!maximumSetter.isNobody()) {
            maximumSetters.add(maximumSetter);
        }
    }

    void onBelowAsking(long seq) {
        belowAsking.add(seq);
    }

    void onMaximumEnded(Uid bidder) {
        maximumSetters.remove(bidder);
    }

    public void onRemoved(Uid guest) {
        droppedBids.remove(guest);
    }

    /** Counts the commands that are dropped, and forgets what only they have needed. */
    void onTrimmed(List<HistoryLine> lines, BitSet isKept) {
        if (isEmpty()) {
            return;
        }
        for (int i = isKept.nextClearBit(0); i < lines.size(); i = isKept.nextClearBit(i + 1)) {
            HistoryLine line = lines.get(i);
            if (Strikes.isCommand(line)) {
                droppedBids.merge(line.bidder().id(), line.isStandingBid() ? 1L : 0L, Long::sum);
            }
        }
        List<HistoryLine> kept = isKept.stream().mapToObj(lines::get).toList();
        Set<Uid> bidders = kept.stream().map(line -> line.bidder().id()).collect(Collectors.toSet());
        Map<Uid, Long> folded = new LinkedHashMap<>();
        droppedBids.forEach(
                (bidder, bids) -> folded.merge(bidders.contains(bidder) ? bidder : Uid.NOBODY, bids, Long::sum));
        droppedBids = folded;
        maximumSetters.retainAll(bidders);
        Set<Long> places = kept.stream().map(HistoryLine::seq).collect(Collectors.toSet());
        partners.keySet().retainAll(places);
        belowAsking.retainAll(places);
        prices.keySet()
                .retainAll(kept.stream()
                        .map(line -> prices.floorKey(line.seq()))
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()));
    }

    /** Returns null for a place before the first note. */
    public Prices pricesAt(long seq) {
        Long since = prices.floorKey(seq);
        return since == null ? null : prices.get(since);
    }

    public List<Integer> partnersAt(long seq) {
        return partners.getOrDefault(seq, List.of());
    }

    public boolean isBelowAskingAt(long seq) {
        return belowAsking.contains(seq);
    }

    boolean hasBidsBelowAsking() {
        return !belowAsking.isEmpty();
    }

    Stream<Uid> maximumSetters() {
        return maximumSetters.stream();
    }

    public boolean hasDroppedCommands() {
        return !droppedBids.isEmpty();
    }

    public boolean hasDroppedCommandsOf(Uid bidder) {
        return droppedBids.containsKey(bidder);
    }

    public boolean hasDroppedCommandsExceptOf(Uid removed) {
        return droppedBids.keySet().stream().anyMatch(bidder -> !bidder.equals(removed));
    }

    /** Returns the number of plain bids that still count, but have no line. */
    public long droppedBidsExceptOf(Uid removed) {
        return droppedBids.entrySet().stream()
                .filter(one -> removed.isNobody() || !one.getKey().equals(removed))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    void write(Varints out) {
        out.put(prices.size());
        prices.forEach((seq, at) ->
                out.put(seq).put(at.startCents).put(at.incrementCents).put(at.reserveCents));
        out.put(partners.size());
        partners.forEach((seq, paddles) -> {
            out.put(seq).put(paddles.size());
            paddles.forEach(out::put);
        });
        out.put(maximumSetters.size());
        maximumSetters.forEach(bidder -> out.put(bidder.value()));
        out.put(droppedBids.size());
        droppedBids.forEach((bidder, bids) -> out.put(bidder.value()).put(bids));
    }

    void writeBidsBelowAsking(Varints out) {
        out.put(belowAsking.size());
        belowAsking.forEach(out::put);
    }

    void readBidsBelowAsking(Varints.Reader in) {
        belowAsking.addAll(in.list(in::number));
    }

    static ReplayNotes read(Varints.Reader in) {
        ReplayNotes read = new ReplayNotes();
        in.list(() -> read.prices.put(in.number(), new Prices(in.number(), in.number(), in.number())));
        in.list(() -> read.partners.put(in.number(), in.list(() -> (int) in.number())));
        in.list(() -> read.maximumSetters.add(new Uid(in.number())));
        in.list(() -> read.droppedBids.put(new Uid(in.number()), in.number()));
        return read;
    }
}
