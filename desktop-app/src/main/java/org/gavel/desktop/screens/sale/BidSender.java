package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.Offer;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.host.BoundedCollections;

/**
 * Points bid forms at a lot or a single auction, and follows a bid from there to its answer, however late that arrives.
 * Each lot and auction has a form model of its own, so a bid in flight does not block bids on the others.
 */
public final class BidSender {
    /** The number of form models kept, which is far more lots than a user bids on at the same time. */
    private static final int MODELS_MAX = 1_000;

    /**
     * What a form bids on.
     *
     * @param group tells the auction from another one with the same ID, after a restart of the cluster
     * @param lot the lot's number, or an empty string in a single auction
     */
    private record Target(String auctionId, long group, String lot) {}

    private record Awaited(Target target, BidFormModel model, UnansweredBid bid) {}

    private final Desk desk;
    private final Function<String, SaleModel> sales;
    private final Runnable changed;
    private final Map<Target, BidFormModel> models = BoundedCollections.map(MODELS_MAX);
    private final List<BidForm> forms = new ArrayList<>();
    private final List<Awaited> awaited = new ArrayList<>();
    private long sent;
    private Target chosen;
    private BidFormModel shown = new BidFormModel();

    /**
     * @param sales finds an auction's model by its ID, or returns null; a model is replaced when the user enters a name
     * @param changed called when the screen must be refreshed
     */
    public BidSender(Desk desk, Function<String, SaleModel> sales, Runnable changed) {
        this.desk = desk;
        this.sales = sales;
        this.changed = changed;
    }

    /** Creates a form. All forms of a sender show the same bid, so that a bid in flight locks each of them. */
    public BidForm newForm() {
        int index = forms.size();
        Runnable focus = () -> forms.get(index).focusAfterBid();
        BidForm form = new BidForm(shown, () -> submit(focus), yes -> answerQuestion(yes, focus));
        form.onOtherName(name -> desk.feeds().switchBidder(name));
        forms.add(form);
        return form;
    }

    /**
     * Points the forms at a lot.
     *
     * @param lot the lot's number, or an empty string in a single auction
     * @param name the name for a notice, such as "lot 12, Lamp"
     */
    public void choose(SaleModel sale, String lot, String name, BidStanding standing) {
        Target next = new Target(sale.id(), sale.group(), lot);
        if (!next.equals(chosen)) {
            shown.leave();
        }
        chosen = next;
        shown = models.computeIfAbsent(chosen, any -> new BidFormModel());
        shown.setTitle(name);
        shown.market(standing, desk.view().get().nowMs());
        if (desk.feed().simulation().flatMap(SimulationControls::instant).isPresent()) {
            shown.endHold(); // The clock is paused between steps, so the hold would never end.
        }
        for (BidForm form : forms) {
            form.offerOtherName(sale.isSingleAuction() && sale.isClerk() && !desk.readOnly());
            form.showBidder(desk.settings().name(), sale.isSingleAuction() ? 0 : sale.myPaddle());
            form.show(shown);
        }
    }

    /** Points the forms at nothing, so that they send no bid. */
    public void chooseNothing() {
        shown = new BidFormModel();
    }

    /** Drops what was typed and answered, because another feed may repeat the IDs and groups of its auctions. */
    public void forget() {
        models.clear();
    }

    /** Returns how many bids have been sent. */
    public long sent() {
        return sent;
    }

    /** Returns the model that the forms show. */
    public BidFormModel model() {
        return shown;
    }

    /**
     * Submits the amount in the form.
     *
     * @param submitted called when the user has entered a name, if one was needed
     */
    public void submit(Runnable submitted) {
        // The minimum may rise while the user enters a name. Only the amount that the user saw is sent.
        String seen = shown.text();
        desk.feeds().withName(sending(submitted, model -> {
            model.type(seen);
            return model.submit();
        }));
    }

    private void answerQuestion(boolean yes, Runnable submitted) {
        Runnable answer = sending(submitted, model -> model.answerQuestion(yes));
        if (yes) {
            desk.feeds().withName(answer); // A purchase is confirmed before the user has been asked for a name.
        } else {
            answer.run();
        }
    }

    /** Returns an action on the lot that is shown now, although another one may be shown by the time that it runs. */
    private Runnable sending(Runnable submitted, Function<BidFormModel, Optional<Offer>> decision) {
        Target target = chosen;
        BidFormModel model = shown;
        return () -> {
            Optional<Offer> offer = decision.apply(model);
            submitted.run();
            offer.ifPresent(confirmed -> send(target, model, confirmed));
            changed.run();
        };
    }

    private void send(Target target, BidFormModel model, Offer offer) {
        sent++;
        String lot = target.lot().isEmpty() ? AuctionRelay.ONLY_LOT : target.lot();
        UnansweredBid bid = UnansweredBid.of(
                saleOf(target).orElse(null),
                lot,
                offer.cents(),
                model.standing().money());
        request(target, offer)
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null) {
                                saleOf(target)
                                        .ifPresent(sale -> sale.answered(
                                                result, desk.view().get().nowMs()));
                                model.answered(result);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                if (offer.kind() == BidKind.BID) {
                                    awaited.add(new Awaited(target, model, bid));
                                }
                                model.unanswered();
                            } else {
                                model.failed(Failures.message(failure));
                            }
                            // The list of lots shows an accepted bid by itself.
                            if (model != shown && (target.lot().isEmpty() || model.isError() || offer.count() > 0)) {
                                notifyUser(model, model.message(), model.isError());
                            }
                            changed.run();
                        },
                        desk.ui());
    }

    private CompletableFuture<BidResult> request(Target target, Offer offer) {
        SaleWord word = SaleWord.bid(offer.kind(), target.lot(), offer.cents(), 0);
        CompletableFuture<BidResult> answer = target.lot().isEmpty() && offer.kind() == BidKind.BID
                ? desk.house().bid(target.auctionId(), offer.cents(), null)
                : desk.house().say(target.auctionId(), offer.count() > 0 ? word.times(offer.count()) : word);
        answer.thenAcceptAsync(result -> reportIfLate(target, offer, result), desk.ui());
        return answer;
    }

    /** A bid that was refused after the auction's end has no entry in its log, so the history must be told of it. */
    private void reportIfLate(Target target, Offer offer, BidResult result) {
        if (result.seq() == 0 && !result.accepted()) {
            HistoryLine.Person user = new HistoryLine.Person(
                    desk.settings().bidder(),
                    desk.settings().name(),
                    saleOf(target)
                            .filter(sale -> !sale.isSingleAuction())
                            .map(SaleModel::myPaddle)
                            .orElse(0));
            long cents = offer.kind() == BidKind.MAXIMUM ? 0 : offer.cents();
            desk.house()
                    .histories()
                    .reportLate(new LateBid(target.auctionId(), target.lot(), user, HistoryLine.Source.CLIENT, cents));
        }
    }

    private Optional<SaleModel> saleOf(Target target) {
        return Optional.ofNullable(sales.apply(target.auctionId())).filter(sale -> sale.group() == target.group());
    }

    /** Reports the outcome of unanswered bids once their auctions show it. */
    public void settle() {
        for (Awaited one : List.copyOf(awaited)) {
            saleOf(one.target).flatMap(one.bid::resolve).ifPresent(outcome -> {
                awaited.remove(one);
                boolean waiting = one.model.phase() == BidFormModel.Phase.UNANSWERED;
                if (waiting) {
                    one.model.settled(outcome.accepted(), outcome.sentence());
                }
                if (!waiting || one.model != shown) {
                    notifyUser(one.model, outcome.sentence(), !outcome.accepted());
                }
            });
        }
    }

    private void notifyUser(BidFormModel model, String sentence, boolean trouble) {
        String title = (model.isCounting() ? "Your purchase of " : "Your bid on ") + model.title();
        desk.notify(trouble ? Notice.warning(title, sentence) : Notice.of(title, sentence));
    }
}
