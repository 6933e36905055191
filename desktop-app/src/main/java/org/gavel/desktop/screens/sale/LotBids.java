package org.gavel.desktop.screens.sale;

import java.util.HashMap;
import java.util.Map;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.LotInfo;

/**
 * Sends the user's bids on the lots of one sale. Each lot has its own bid form, so a bid in flight does not block bids
 * on other lots.
 */
final class LotBids {
    private final Desk desk;
    private final BidSender sender;
    private final Map<String, BidFormModel> forms = new HashMap<>();

    private SaleModel sale;
    private String chosen = "";

    /** @param changed called when the screen must be refreshed */
    LotBids(Desk desk, Runnable changed) {
        this.desk = desk;
        sender = new BidSender(desk, changed);
    }

    /** Sets the sale's model, which is replaced when the user first enters a name, for example. */
    void follow(SaleModel now) {
        sale = now;
    }

    /** Records which lot's form is visible. Errors in that form need no separate notice. */
    void chosen(String number) {
        chosen = number;
    }

    /** Returns the lot's bid form, updated with the lot's current state. */
    BidFormModel form(LotRow row) {
        BidFormModel form = forms.computeIfAbsent(row.number(), number -> new BidFormModel());
        form.choose(sale.info().saleId() + "/" + row.number(), 1, "lot " + row.number());
        form.market(standing(row), desk.view().get().nowMs());
        return form;
    }

    private BidStanding standing(LotRow row) {
        LotInfo lot = row.lot();
        long minimum = lot.isOpen() ? lot.minimumCents() : -1;
        long increment = lot.bids() > 0 && minimum > 0 ? minimum - lot.priceCents() : Steps.usual(lot.priceCents());
        return new BidStanding(
                lot.priceCents(),
                minimum,
                increment,
                row.isHighBidder(),
                row.mine() == LotRow.Mine.TOO_LOW,
                closedWhy(row),
                "",
                sale.money(),
                new BidStanding.Options(
                        sale.info().takesMaximums(),
                        lot.maximumCents(),
                        lot.buyNowCents(),
                        Boolean.FALSE.equals(lot.reserveMet())));
    }

    private String closedWhy(LotRow row) {
        LotInfo lot = row.lot();
        String name = "Lot " + lot.lot();
        return switch (lot.phase()) {
            case OPEN ->
                sale.info().phase() == SalePhase.PAUSED ? "The sale is paused. You can bid again when it resumes." : "";
            case WAITING ->
                name + " is not open yet. "
                        + (row.starred()
                                ? "You will be notified when it opens."
                                : "Star it to be notified when it opens.");
            case SOLD ->
                name + " was sold to " + sale.highBidder(lot) + " for "
                        + sale.money().format(lot.priceCents());
            case PASSED, WITHDRAWN -> name + " was " + lot.state() + ".";
        };
    }

    /** Submits the amount in the lot's bid form. */
    void submit(LotRow row) {
        sender.submit(() -> target(row), () -> {});
    }

    void answerQuestion(LotRow row, boolean yes) {
        sender.answerQuestion(() -> target(row), yes, () -> {});
    }

    private BidSender.Target target(LotRow row) {
        return new BidSender.Target(
                form(row),
                sale.info().saleId(),
                row.number(),
                row.name(),
                () -> sale,
                () -> chosen.equals(row.number()),
                result -> {});
    }

    /** Resolves unanswered bids from the sale's ordered events. */
    void settle() {
        sender.settle();
    }
}
