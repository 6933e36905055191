package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.Offer;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;

/** Follows a bid from the bid form to its answer, however late the answer arrives. */
final class BidController {
    private final Runnable changed;
    private final BidFormModel model = new BidFormModel();
    private final AwaitedBids awaited = new AwaitedBids();
    private final List<BidForm> forms = new ArrayList<>();
    private Desk desk;
    private AuctionsModel auctions;
    private OwnQuote quote;
    private String chosen = "";

    /** @param changed called when the screen must be refreshed */
    BidController(Runnable changed) {
        this.changed = changed;
    }

    /** Creates a bid form. All forms show the same bid, so that a bid in flight locks each of them. */
    BidForm newForm() {
        int index = forms.size();
        BidForm form = new BidForm(
                model, () -> bid(offer -> send(forms.get(index), offer)), yes -> answer(forms.get(index), yes));
        form.onOtherName(name -> desk.feeds().switchBidder(name));
        forms.add(form);
        return form;
    }

    /** Starts again with a new model, after the feed or the bidder has changed. */
    void begin(Desk window, AuctionsModel fresh) {
        desk = window;
        auctions = fresh;
        quote = new OwnQuote(id -> desk.house().quote(id), task -> desk.ui().execute(task));
    }

    /** Reports the outcome of unanswered bids once it appears in the auctions' events. */
    void tick() {
        for (AwaitedBids.Resolution resolution : awaited.settled(auctions::book)) {
            AwaitedBids.Bid bid = resolution.bid();
            if (model.isFor(bid.auctionId(), bid.group()) && model.phase() == BidFormModel.Phase.UNANSWERED) {
                model.settled(resolution.accepted(), resolution.sentence());
            } else {
                notifyUser(bid.title(), resolution.sentence(), !resolution.accepted());
            }
        }
    }

    /** Points the bid forms at this auction, unless a bid on another auction is in flight. */
    void show(String auctionId, ClusterView view) {
        chosen = auctionId;
        Optional<AuctionRow> row = auctions.row(chosen);
        row.ifPresent(each -> model.choose(chosen, auctions.group(chosen), each.title()));
        BidStanding absent =
                desk.feed().mode() == FeedMode.REPLAY ? BidStanding.closed(ReplayBidPanel.REASON) : BidStanding.NONE;
        model.market(
                auctions.row(model.auctionId())
                        .map(current -> standing(current, view))
                        .orElse(absent),
                view.nowMs());
        boolean selling = model.auctionId().equals(chosen)
                && !desk.readOnly()
                && row.filter(each -> !each.isOver()).isPresent()
                && auctions.book(chosen).iSell();
        for (BidForm form : forms) {
            form.offerOtherName(selling);
            form.showBidder(desk.settings().name(), 0);
            form.refresh();
        }
    }

    private BidStanding standing(AuctionRow row, ClusterView view) {
        String id = row.auctionId();
        return new BidStanding(
                row.priceCents(),
                row.minimumCents(),
                auctions.incrementCents(id),
                row.iLead(),
                row.belowReserve(),
                closedWhy(row, view),
                row.isOver()
                                || row.state().equals("running")
                                        && auctions.notice(id).isEmpty()
                        ? ""
                        : delayMessage(row, view),
                row.terms().money(),
                quote.options(row, auctions.book(id).lastSeq(), view.nowMs()));
    }

    private String closedWhy(AuctionRow row, ClusterView view) {
        if (row.isOver()) {
            return "The auction has ended: " + row.result();
        }
        if (desk.readOnly()) {
            return "You can't bid, because this app is read-only.";
        }
        if (row.terms().sale()) {
            return "Open the sale to bid on its lots.";
        }
        if (auctions.book(row.auctionId()).iSell()) {
            return "You can't bid on your own item.";
        }
        if (!view.isStale()) {
            return "";
        }
        return view.power().isCut() ? "Bidding is paused until the power is back." : "The auction is not responding.";
    }

    /** Explains a delay in a bidder's terms. The protocol's own notice appears beside the auction's state. */
    private String delayMessage(AuctionRow row, ClusterView view) {
        if (row.state().equals(AuctionRow.STANDS_STILL)) {
            return auctions.standstill(row.auctionId()) + ".";
        }
        if (row.state().equals("pending")
                || row.bids() == 0 && auctions.book(row.auctionId()).isEmpty()) {
            return "The auction is about to start.";
        }
        boolean noQuorum =
                row.state().equals("paused") || view.alive() * 2 <= view.nodes().size();
        return noQuorum
                ? "The auction is paused because too few of its computers are responding."
                : "Another computer is taking over the auction.";
    }

    /** Bids the minimum with the usual safeguards, and leaves the focus where it is. */
    void bidMinimum() {
        model.useMaximum(false);
        model.fillMinimum();
        bid(this::send);
    }

    /** A purchase is confirmed before the user has been asked for a name. */
    private void answer(BidForm form, boolean yes) {
        if (yes) {
            desk.feeds().withName(() -> send(form, model.answerQuestion(true)));
        } else {
            send(form, model.answerQuestion(false));
        }
    }

    private void bid(Consumer<Optional<Offer>> sender) {
        // The minimum may rise while the user enters a name. Only the amount that the user saw is sent.
        String seen = model.text();
        desk.feeds().withName(() -> {
            model.type(seen);
            sender.accept(model.submit());
        });
    }

    private void send(BidForm form, Optional<Offer> offer) {
        form.focusAfterBid();
        send(offer);
    }

    private void send(Optional<Offer> offer) {
        offer.ifPresent(this::send);
        changed.run();
    }

    private void send(Offer offer) {
        String id = model.auctionId();
        AwaitedBids.Bid sent = new AwaitedBids.Bid(
                id,
                model.group(),
                model.title(),
                offer.cents(),
                auctions.book(id).lastSeq(),
                auctions.money(id));
        request(id, offer)
                .whenCompleteAsync(
                        (result, failure) -> {
                            quote.reload();
                            if (failure == null) {
                                auctions.answered(id, result, desk.view().get().nowMs());
                                model.answered(result);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                if (offer.kind() == BidKind.BID) {
                                    awaited.add(sent);
                                }
                                model.unanswered();
                            } else {
                                model.failed(Failures.message(failure));
                            }
                            if (!model.isFor(chosen, auctions.group(chosen))) {
                                // The user has selected another auction, which is about to replace this one in the
                                // form.
                                notifyUser(model.title(), model.message(), model.isError());
                            }
                            changed.run();
                        },
                        desk.ui());
    }

    private CompletableFuture<BidResult> request(String auctionId, Offer offer) {
        return switch (offer.kind()) {
            case BID -> desk.house().bid(auctionId, offer.cents(), null);
            case MAXIMUM -> desk.house().bidMaximum(auctionId, offer.cents());
            case BUY_NOW -> desk.house().buyNow(auctionId, offer.cents());
        };
    }

    private void notifyUser(String title, String sentence, boolean trouble) {
        String head = "Your bid on " + title;
        desk.notify(trouble ? Notice.warning(head, sentence) : Notice.of(head, sentence));
    }

    /** Fills in the minimum bid. Only the user can send it. */
    void bidAgain(String auctionId, BidForm form) {
        if (model.auctionId().equals(auctionId)) {
            model.fillMinimum();
            model.endHold();
            form.refresh();
            form.focusAmount();
        }
    }
}
