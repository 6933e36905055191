package org.gavel.desktop.screens.auctions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;

/** Notifies the user of what happened to their bids in auctions and sales, whichever screen is open. */
final class BidNotifier {
    private final Desk desk;
    private final Consumer<SaleNotification> onAction;
    private final Predicate<SaleNotification> isOnScreen;
    /** The outbid notices on display. */
    private final Map<SaleNotification, Notice> outbid = new HashMap<>();

    /**
     * @param onAction shows the auction or the lot, so that the user can bid again
     * @param isOnScreen tells whether the user already sees the news, so that a notice would only cover controls
     */
    BidNotifier(Desk desk, Consumer<SaleNotification> onAction, Predicate<SaleNotification> isOnScreen) {
        this.desk = desk;
        this.onAction = onAction;
        this.isOnScreen = isOnScreen;
    }

    /** Shows the new notices, and withdraws those that no longer apply, so that the user sees no outdated price. */
    void update(BoardModel board) {
        for (SaleNotification news : board.notifications()) {
            if (!isOnScreen.test(news)) {
                notifyUser(news, board.sales().containsKey(news.saleId()));
            }
        }
        for (SaleNotification news : List.copyOf(outbid.keySet())) {
            if (!isStillOutbid(news, board)) {
                desk.withdraw(outbid.remove(news));
            }
        }
    }

    private void notifyUser(SaleNotification news, boolean inSale) {
        Notice notice = news.outbid()
                ? Notice.warning(news.title(), news.sentence())
                : Notice.of(news.title(), news.sentence());
        boolean ofSeveralLots = inSale && news.lot().isEmpty();
        boolean canBid = news.outbid() && !desk.readOnly();
        if (inSale || canBid) {
            notice = notice.withAction(
                    ofSeveralLots ? "Show lots" : canBid ? "Bid again" : "Show lot", () -> onAction.accept(news));
        }
        if (news.outbid() && !ofSeveralLots) {
            outbid.put(news, notice);
        }
        desk.notify(notice);
    }

    private static boolean isStillOutbid(SaleNotification news, BoardModel board) {
        return board.row(news.saleId())
                .filter(row -> row.sale() ? board.sale(news.saleId()).isOutbid(news.lot()) : row.mine() == Mine.OUTBID)
                .isPresent();
    }
}
