package org.gavel.desktop.screens.sale;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.Offer;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoAnswerException;

/**
 * Sends the user's bids on the lots of one sale. Each lot has its own bid form, so a bid in flight does not block bids
 * on other lots.
 */
final class LotBids {
    private final Desk desk;
    private final Runnable changed;
    private final Map<String, BidFormModel> forms = new HashMap<>();
    /**
     * The unanswered bids, each with the sequence number of the user's latest known bid on that lot when it was sent.
     */
    private final Map<BidFormModel, Long> unanswered = new HashMap<>();

    private SaleModel sale;
    private String chosen = "";

    /** @param changed called when the screen must be refreshed */
    LotBids(Desk desk, Runnable changed) {
        this.desk = desk;
        this.changed = changed;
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
        return switch (lot.state()) {
            case "open" ->
                sale.info().state().equals("paused") ? "The sale is paused. You can bid again when it resumes." : "";
            case "waiting" ->
                name + " is not open yet. "
                        + (row.starred()
                                ? "You will be notified when it opens."
                                : "Star it to be notified when it opens.");
            case "sold" ->
                name + " was sold to " + sale.highBidder(lot) + " for "
                        + sale.money().format(lot.priceCents());
            default -> name + " was " + lot.state() + ".";
        };
    }

    /** Submits the amount in the lot's bid form. */
    void submit(LotRow row) {
        // The minimum may rise while the user enters a name. Only the amount that the user saw is sent.
        String seen = form(row).text();
        desk.feeds().withName(() -> {
            BidFormModel form = form(row);
            form.type(seen);
            send(row, form.submit());
        });
    }

    void answerQuestion(LotRow row, boolean yes) {
        if (yes) {
            // A purchase is confirmed before the user has been asked for a name.
            desk.feeds().withName(() -> send(row, form(row).answerQuestion(true)));
        } else {
            send(row, form(row).answerQuestion(false));
        }
    }

    private void send(LotRow row, Optional<Offer> offer) {
        offer.ifPresent(confirmed -> send(row, confirmed));
        changed.run();
    }

    private void send(LotRow row, Offer offer) {
        BidFormModel form = form(row);
        AuctionEvent before = sale.ownBid(row.number());
        desk.house()
                .say(sale.info().saleId(), SaleWord.bid(offer.kind(), row.number(), offer.cents(), 0))
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null) {
                                form.answered(result);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                if (offer.kind() == BidKind.BID) {
                                    unanswered.put(form, before == null ? 0 : before.seq());
                                }
                                form.unanswered();
                            } else {
                                form.failed(Failures.message(failure));
                            }
                            if (form.isError()
                                    && (failure != null || !result.accepted())
                                    && !chosen.equals(row.number())) {
                                desk.notify(Notice.warning(
                                        "Your " + offer.phrase(sale.money()) + " on " + row.name(), form.message()));
                            }
                            changed.run();
                        },
                        desk.ui());
    }

    /** Resolves unanswered bids from the sale's ordered events. */
    void settle() {
        if (unanswered.isEmpty()) {
            return;
        }
        for (LotRow row : sale.rows()) {
            BidFormModel form = forms.get(row.number());
            AuctionEvent ownBid = form == null ? null : sale.ownBid(row.number());
            if (ownBid != null && unanswered.containsKey(form) && ownBid.seq() > unanswered.get(form)) {
                boolean accepted = ownBid.outcome().result().equals("accepted");
                form.settled(
                        accepted,
                        "Your bid of " + sale.money().format(ownBid.outcome().amountCents()) + " was "
                                + (accepted
                                        ? "accepted"
                                        : "rejected: " + ownBid.outcome().reason()));
                unanswered.remove(form);
            }
        }
    }
}
