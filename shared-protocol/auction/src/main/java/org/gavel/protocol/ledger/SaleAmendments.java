package org.gavel.protocol.ledger;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.sale.Amendments;

/** Finds what the entries change in a running sale. It needs no results, so an auctioneer can compute it. */
public final class SaleAmendments {
    /** Matches a purchase's number, which consists of its lot's number and its serial number. */
    private static final Pattern PURCHASE = Pattern.compile("([^/]{1," + SaleLot.NUMBER_CHARS_MAX + "})/(\\d{1,18})");

    private SaleAmendments() {}

    /** Returns false for an entry that no sale depends on. */
    public static boolean mayChange(Change change) {
        return change instanceof Change.Correction
                || change instanceof Change.Voiding
                || change instanceof Change.Merge
                || change instanceof Change.Reversal;
    }

    /** Returns the amendments of a sale that has these bidders. */
    public static Amendments of(String saleId, List<Bidder> bidders, List<LedgerEntry> entries) {
        Effects effects = new Effects(entries);
        Map<String, Map<Long, Holder>> holders = new HashMap<>();
        for (Hammer hammer : effects.hammers) {
            Matcher number = PURCHASE.matcher(hammer.lot());
            Corrected now = Corrected.of(hammer, effects.naming(hammer.address()));
            if (hammer.saleId().equals(saleId) && (now.voided() || now.buyer() != null)) {
                boolean isPurchase = number.matches();
                holders.computeIfAbsent(isPurchase ? number.group(1) : hammer.lot(), any -> new HashMap<>())
                        .put(
                                isPurchase ? Long.parseLong(number.group(2)) : hammer.count(),
                                now.voided()
                                        ? Holder.NOBODY
                                        : new Holder(
                                                now.buyer().id(), now.buyer().paddle()));
            }
        }
        return new Amendments(holders, bills(saleId, bidders, effects));
    }

    /**
     * Finds the sale's paddles whose guests share a bill. Another guest may have the number of a merged paddle in this
     * sale, so {@link Grouping} decides. A paddle that the sale does not know yet would enter it without a name.
     */
    private static Map<Integer, Integer> bills(String saleId, List<Bidder> bidders, Effects effects) {
        Map<Integer, Bidder> present = new TreeMap<>();
        effects.merges.stream()
                .flatMap(merge -> Stream.of(merge.from().paddle(), merge.into().paddle()))
                .filter(paddle -> paddle != 0)
                .forEach(paddle -> present.put(paddle, Bidder.inTheRoom(saleId, paddle, "")));
        bidders.forEach(one -> present.replace(one.paddle(), one));
        Map<Integer, Integer> bills = new HashMap<>();
        for (Guest guest : Grouping.of(new Appearances(
                List.copyOf(present.values()), List.of(), List.of(), List.of(), effects.names, effects.merges))) {
            List<Integer> paddles = guest.bidders().stream()
                    .filter(one -> one.saleId().equals(saleId))
                    .map(Bidder::paddle)
                    .distinct()
                    .toList();
            if (paddles.size() > 1) {
                paddles.forEach(paddle -> bills.put(paddle, Collections.min(paddles)));
            }
        }
        return bills;
    }
}
