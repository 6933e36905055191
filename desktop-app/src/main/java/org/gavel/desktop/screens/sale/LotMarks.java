package org.gavel.desktop.screens.sale;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.auction.SaleLot;

/** The lots of a sale that the user has starred, or on which a bid of the user was accepted. */
final class LotMarks {
    private final Set<String> starred = new HashSet<>();
    private final Set<String> bidOn = new HashSet<>();

    void toggleStar(String lot) {
        if (!starred.remove(SaleLot.key(lot))) {
            starred.add(SaleLot.key(lot));
        }
    }

    boolean isStarred(String lot) {
        return starred.contains(SaleLot.key(lot));
    }

    void noteBid(String lot) {
        bidOn.add(SaleLot.key(lot));
    }

    boolean hasBidOn(String lot) {
        return bidOn.contains(SaleLot.key(lot));
    }

    /** Returns the stored form, in which "*12" is a lot with a bid and "+14" a starred one. */
    List<String> stored() {
        return Stream.concat(
                        bidOn.stream().sorted().map(lot -> "*" + lot),
                        starred.stream().sorted().map(lot -> "+" + lot))
                .toList();
    }

    void restore(List<String> stored) {
        stored.stream().filter(mark -> mark.length() > 1).forEach(mark -> (mark.charAt(0) == '*' ? bidOn : starred)
                .add(mark.substring(1)));
    }
}
