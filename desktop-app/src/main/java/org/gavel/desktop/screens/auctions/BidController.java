package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.client.NoAnswerException;

/** Follows a bid from the bid form to its answer, however late the answer arrives. */
final class BidController {
    private final Runnable changed;
    private final BidFormModel model = new BidFormModel();
    private final AwaitedBids awaited = new AwaitedBids();
    private final List<BidForm> forms = new ArrayList<>();
    private Desk desk;
    private AuctionsModel auctions;
    private String chosen = "";

    /** @param changed called when the screen must be refreshed */
    BidController(Runnable changed) {
        this.changed = changed;
    }

    /** Creates a bid form. All forms show the same bid, so that a bid in flight locks each of them. */
    BidForm newForm() {
        int index = forms.size();
        BidForm form = new BidForm(
                model,
                () -> bid(amount -> send(forms.get(index), amount)),
                yes -> send(forms.get(index), model.answerQuestion(yes)));
        form.onOtherName(name -> desk.feeds().switchBidder(name));
        forms.add(form);
        return form;
    }

    /** Starts again with a new model, after the feed or the bidder has changed. */
    void begin(Desk window, AuctionsModel fresh) {
        desk = window;
        auctions = fresh;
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
                row.terms().money());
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
        model.fillMinimum();
        bid(this::send);
    }

    private void bid(Consumer<Optional<Long>> sender) {
        // The minimum may rise while the user enters a name. Only the amount that the user saw is sent.
        String seen = model.text();
        desk.feeds().withName(() -> {
            model.type(seen);
            sender.accept(model.submit());
        });
    }

    private void send(BidForm form, Optional<Long> amount) {
        form.focusAfterBid();
        send(amount);
    }

    private void send(Optional<Long> amount) {
        amount.ifPresent(this::send);
        changed.run();
    }

    private void send(long amountCents) {
        String id = model.auctionId();
        AwaitedBids.Bid sent = new AwaitedBids.Bid(
                id, model.group(), model.title(), amountCents, auctions.book(id).lastSeq(), auctions.money(id));
        desk.house()
                .bid(id, amountCents, null)
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null) {
                                auctions.answered(id, result, desk.view().get().nowMs());
                                model.answered(result);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                awaited.add(sent);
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
