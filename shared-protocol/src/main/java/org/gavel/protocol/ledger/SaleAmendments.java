package org.gavel.protocol.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.Amendments;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.SaleLot;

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

    public static Amendments of(String saleId, List<LedgerEntry> entries) {
        Effects effects = new Effects(entries);
        Map<String, Map<Long, Holder>> holders = new HashMap<>();
        for (Hammer hammer : effects.hammers) {
            Matcher number = PURCHASE.matcher(hammer.lot());
            if (hammer.saleId().equals(saleId) && number.matches()) {
                Corrected now = Corrected.of(hammer, effects.naming(hammer.address()));
                if (now.voided() || now.buyer() != null) {
                    holders.computeIfAbsent(number.group(1), any -> new HashMap<>())
                            .put(
                                    Long.valueOf(number.group(2)),
                                    now.voided()
                                            ? Holder.NOBODY
                                            : new Holder(
                                                    now.buyer().id(),
                                                    now.buyer().paddle()));
                }
            }
        }
        return new Amendments(holders, bills(effects.merges));
    }

    private static Map<Integer, Integer> bills(List<Change.Merge> merges) {
        Map<Integer, Integer> bills = new HashMap<>();
        for (Change.Merge merge : merges) {
            if (merge.from().paddle() != 0 && merge.into().paddle() != 0) {
                int one = bills.computeIfAbsent(merge.from().paddle(), own -> own);
                int other = bills.computeIfAbsent(merge.into().paddle(), own -> own);
                bills.replaceAll((paddle, bill) -> bill == Math.max(one, other) ? Math.min(one, other) : bill);
            }
        }
        return bills;
    }
}
