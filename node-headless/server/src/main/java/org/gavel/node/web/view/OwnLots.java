package org.gavel.node.web.view;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.identity.Uid;

/**
 * Keeps the lots of one sale on which each bidder has bid, with that bidder's standing maximums and purchases. Only
 * {@link #of} may be called from another thread than the client's.
 */
final class OwnLots {
    private final String saleId;
    private final Map<Uid, Map<String, Long>> maximums = new HashMap<>();
    private final Map<String, Uid> highBidders = new HashMap<>();
    /** How many each buyer has of each lot with a fixed price. */
    private final Map<String, Map<Uid, Integer>> bought = new HashMap<>();

    private final Set<Uid> changed = new LinkedHashSet<>();
    private final Map<Uid, List<Account.OwnLot>> published = new ConcurrentHashMap<>();

    OwnLots(String saleId) {
        this.saleId = saleId;
    }

    void add(Uid bidder, String lot) {
        if (lotsOf(bidder).putIfAbsent(lot, 0L) == null) {
            changed.add(bidder);
        }
    }

    /** Forgets a lot on which none of the bidder's bids stands any more. */
    void remove(Uid bidder, String lot) {
        if (!isWinning(bidder, lot) && lotsOf(bidder).remove(lot) != null) {
            changed.add(bidder);
        }
    }

    List<Uid> biddersOn(String lot) {
        return maximums.keySet().stream()
                .filter(bidder -> maximums.get(bidder).containsKey(lot))
                .toList();
    }

    boolean isEmpty() {
        return maximums.isEmpty();
    }

    /**
     * Records who is winning a lot. Nobody else has a standing maximum for it.
     *
     * @param bidder null if the lot has no bid
     */
    void setHighBidder(String lot, Uid bidder, long maximumCents) {
        Uid before = highBidders.put(lot, bidder);
        if (before != null && !before.equals(bidder)) {
            setMaximum(before, lot, 0);
        }
        if (bidder != null) {
            setMaximum(bidder, lot, maximumCents);
        }
    }

    void setPurchases(String lot, List<FixedPriceInfo.Purchase> purchases) {
        Map<Uid, Integer> counts = new LinkedHashMap<>();
        purchases.forEach(one -> counts.merge(Uid.parseHex(one.bidder()), 1, Integer::sum));
        Map<Uid, Integer> before = Objects.requireNonNullElse(bought.put(lot, counts), Map.of());
        counts.keySet().forEach(buyer -> add(buyer, lot));
        Stream.concat(before.keySet().stream(), counts.keySet().stream())
                .filter(buyer -> !Objects.equals(before.get(buyer), counts.get(buyer)))
                .forEach(changed::add);
    }

    private void setMaximum(Uid bidder, String lot, long cents) {
        if (!Objects.equals(lotsOf(bidder).put(lot, cents), cents)) {
            changed.add(bidder);
        }
    }

    private Map<String, Long> lotsOf(Uid bidder) {
        return maximums.computeIfAbsent(bidder, uid -> new LinkedHashMap<>());
    }

    boolean isWinning(Uid bidder, String lot) {
        return bidder.equals(highBidders.get(lot));
    }

    long maximumCents(Uid bidder, String lot) {
        return maximums.getOrDefault(bidder, Map.of()).getOrDefault(lot, 0L);
    }

    /** Makes the changes visible to {@link #of}, and returns the bidders whom they concern. */
    List<Uid> publish() {
        List<Uid> bidders = List.copyOf(changed);
        changed.clear();
        for (Uid bidder : bidders) {
            published.put(
                    bidder,
                    maximums.get(bidder).entrySet().stream()
                            .map(lot -> new Account.OwnLot(
                                    saleId,
                                    lot.getKey(),
                                    lot.getValue() == 0 ? null : lot.getValue(),
                                    bought.getOrDefault(lot.getKey(), Map.of()).get(bidder)))
                            .toList());
        }
        return bidders;
    }

    List<Account.OwnLot> of(Uid bidder) {
        return published.getOrDefault(bidder, List.of());
    }

    Set<Uid> bidders() {
        return published.keySet();
    }
}
