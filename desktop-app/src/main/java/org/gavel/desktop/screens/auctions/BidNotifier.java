package org.gavel.desktop.screens.auctions;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;

/** Notifies the user of what happened to their bids, whichever screen is open. */
final class BidNotifier {
    private final Desk desk;
    private final Consumer<String> onBidAgain;
    private final Predicate<String> besideRing;
    /** The outbid notices on display, by auction ID. */
    private final Map<String, Notice> outbid = new HashMap<>();

    /**
     * @param onBidAgain receives the ID of the auction in which the user wants to bid again
     * @param besideRing tells whether an auction's card is on screen beside the ring
     */
    BidNotifier(Desk desk, Consumer<String> onBidAgain, Predicate<String> besideRing) {
        this.besideRing = besideRing;
        this.desk = desk;
        this.onBidAgain = onBidAgain;
    }

    void update(AuctionsModel model) {
        model.happenings().forEach(this::notifyUser);
        withdrawOutdated(model);
    }

    private void notifyUser(Happening happening) {
        if (happening.bidAgain() && besideRing.test(happening.auctionId())) {
            return; // The card already shows it, and a notice would cover the ring.
        }
        Notice notice = happening.bidAgain()
                ? Notice.warning(happening.title(), happening.sentence())
                : Notice.of(happening.title(), happening.sentence());
        Notice offered = happening.bidAgain() && !desk.readOnly()
                ? notice.withAction("Bid again", () -> onBidAgain.accept(happening.auctionId()))
                : notice;
        if (happening.bidAgain()) {
            outbid.put(happening.auctionId(), offered);
        }
        desk.notify(offered);
    }

    /** Withdraws each outbid notice that no longer applies, so that the user does not see an outdated price. */
    private void withdrawOutdated(AuctionsModel model) {
        outbid.entrySet().removeIf(each -> {
            boolean outdated = model.row(each.getKey())
                    .filter(row -> row.mine() == AuctionRow.Mine.OUTBID)
                    .isEmpty();
            if (outdated) {
                desk.withdraw(each.getValue());
            }
            return outdated;
        });
    }
}
