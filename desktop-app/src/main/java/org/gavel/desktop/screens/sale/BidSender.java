package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.Offer;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionRelay;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;

/** Follows a bid on a lot or in a single auction from its form to its answer, however late the answer arrives. */
public final class BidSender {
    /**
     * What a form bids on at present.
     *
     * @param lot the lot's number, or an empty string in a single auction
     * @param name the name for a notice, such as "lot 12, Lamp"
     * @param sale gives the auction's model, or null while the app does not follow it
     * @param shown tells whether the user can see the answer in the form, so that it needs no notice
     */
    public record Target(
            BidFormModel form,
            String auctionId,
            String lot,
            String name,
            Supplier<SaleModel> sale,
            BooleanSupplier shown,
            Consumer<BidResult> onAnswer) {}

    /** A form may show another auction by the time that the outcome is known. */
    private record Awaited(Target target, String key, long group, UnansweredBid bid) {}

    private final Desk desk;
    private final Runnable changed;
    private final List<Awaited> awaited = new ArrayList<>();

    /** @param changed called when the screen must be refreshed */
    public BidSender(Desk desk, Runnable changed) {
        this.desk = desk;
        this.changed = changed;
    }

    /**
     * Submits the amount in the form.
     *
     * @param submitted called when the user has entered a name, if one was needed
     */
    public void submit(Supplier<Target> target, Runnable submitted) {
        // The minimum may rise while the user enters a name. Only the amount that the user saw is sent.
        String seen = target.get().form.text();
        desk.feeds()
                .withName(() -> send(target.get(), submitted, form -> {
                    form.type(seen);
                    return form.submit();
                }));
    }

    public void answerQuestion(Supplier<Target> target, boolean yes, Runnable submitted) {
        Runnable answer = () -> send(target.get(), submitted, form -> form.answerQuestion(yes));
        if (yes) {
            desk.feeds().withName(answer); // A purchase is confirmed before the user has been asked for a name.
        } else {
            answer.run();
        }
    }

    private void send(Target target, Runnable submitted, Function<BidFormModel, Optional<Offer>> decision) {
        Optional<Offer> offer = decision.apply(target.form);
        submitted.run();
        offer.ifPresent(confirmed -> send(target, confirmed));
        changed.run();
    }

    private void send(Target target, Offer offer) {
        BidFormModel form = target.form();
        String lot = target.lot().isEmpty() ? AuctionRelay.ONLY_LOT : target.lot();
        Awaited sent = new Awaited(
                target,
                form.auctionId(),
                form.group(),
                UnansweredBid.of(
                        target.sale.get(), lot, offer.cents(), form.standing().money()));
        request(target, offer)
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null) {
                                target.onAnswer.accept(result);
                                form.answered(result);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                if (offer.kind() == BidKind.BID) {
                                    awaited.add(sent);
                                }
                                form.unanswered();
                            } else {
                                form.failed(Failures.message(failure));
                            }
                            // The list of lots shows an accepted bid by itself.
                            if (!target.shown.getAsBoolean() && (target.lot.isEmpty() || form.isError())) {
                                notifyUser(target, form.message(), form.isError());
                            }
                            changed.run();
                        },
                        desk.ui());
    }

    private CompletableFuture<BidResult> request(Target target, Offer offer) {
        return target.lot().isEmpty() && offer.kind() == BidKind.BID
                ? desk.house().bid(target.auctionId(), offer.cents(), null)
                : desk.house().say(target.auctionId(), SaleWord.bid(offer.kind(), target.lot(), offer.cents(), 0));
    }

    /** Reports the outcome of unanswered bids once their auctions show it. */
    public void settle() {
        for (Awaited one : List.copyOf(awaited)) {
            Optional.ofNullable(one.target.sale.get()).flatMap(one.bid::resolve).ifPresent(outcome -> {
                awaited.remove(one);
                BidFormModel form = one.target.form;
                boolean waiting = form.isFor(one.key, one.group) && form.phase() == BidFormModel.Phase.UNANSWERED;
                if (waiting) {
                    form.settled(outcome.accepted(), outcome.sentence());
                }
                if (!waiting || !one.target.shown.getAsBoolean()) {
                    notifyUser(one.target, outcome.sentence(), !outcome.accepted());
                }
            });
        }
    }

    private void notifyUser(Target target, String sentence, boolean trouble) {
        String title = "Your bid on " + target.name();
        desk.notify(trouble ? Notice.warning(title, sentence) : Notice.of(title, sentence));
    }
}
