package org.gavel.node.web.api;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.SaleView;

/**
 * Decides which prices one lean stream gets early, and which wait for the next release. The guest follows the open lot
 * and the lots that they have bid on. Only {@link #open} may be called from another thread than the streams'.
 */
final class Gathering {
    /** Holds for each sale the view up to which the followed lots are sent. A sale that is missing is due in full. */
    private final Map<String, SaleView> followedUpTo = new HashMap<>();

    private final Map<String, Set<String>> followed = new HashMap<>();
    private volatile Account.LotId requestedLot;
    private Account.LotId openLot;
    private List<Account.OwnLot> ownLots = List.of();

    /** Sets the lot that the guest has open, or null. */
    void open(Account.LotId lot) {
        requestedLot = lot;
    }

    /**
     * Begins a round, and returns whether the guest's lots have changed. All that has been held back is then due,
     * because it may include a lot that the guest now follows.
     */
    boolean begin(Round round, List<Account.OwnLot> latestOwnLots) {
        Account.LotId requested = requestedLot;
        boolean changed = !Objects.equals(requested, openLot) || !latestOwnLots.equals(ownLots);
        if (changed) {
            openLot = requested;
            ownLots = latestOwnLots;
            followed.clear();
            ownLots.forEach(own -> follow(own.saleId(), own.lot()));
            if (openLot != null) {
                follow(openLot.saleId(), openLot.lot());
            }
        }
        if (changed || round.isReleaseDue()) {
            followedUpTo.clear();
        }
        return changed;
    }

    private void follow(String saleId, String lot) {
        followed.computeIfAbsent(saleId, id -> new HashSet<>()).add(lot);
    }

    /** Notes that the stream has all of this view. */
    void onUpToDate(SaleView sale) {
        followedUpTo.put(sale.saleId(), sale);
    }

    boolean isDue(SaleView sale) {
        return !followedUpTo.containsKey(sale.saleId());
    }

    /** Returns the event for the followed lots of a sale that is not due, or null if they have not changed. */
    Event takeEarly(Round round, SaleView sale) {
        SaleView earlier = followedUpTo.put(sale.saleId(), sale);
        Set<String> lots = followed.get(sale.saleId());
        return lots == null || earlier == sale
                ? null
                : round.prices(sale, earlier).early(lots);
    }
}
