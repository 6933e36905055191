package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.sale.BidSender;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.client.LotInfo;

/** Connects the bid forms of single auctions to the selected auction. */
final class BidController {
    private final Runnable changed;
    private final BidFormModel model = new BidFormModel();
    private final List<BidForm> forms = new ArrayList<>();
    private Desk desk;
    private AuctionsModel auctions;
    private BidSender sender;
    private String chosen = "";

    /** @param changed called when the screen must be refreshed */
    BidController(Runnable changed) {
        this.changed = changed;
    }

    /** Creates a bid form. All forms show the same bid, so that a bid in flight locks each of them. */
    BidForm newForm() {
        int index = forms.size();
        Runnable focus = () -> forms.get(index).focusAfterBid();
        BidForm form = new BidForm(
                model,
                () -> sender.submit(this::target, focus),
                yes -> sender.answerQuestion(this::target, yes, focus));
        form.onOtherName(name -> desk.feeds().switchBidder(name));
        forms.add(form);
        return form;
    }

    /** Starts again with a new model, after the feed or the bidder has changed. */
    void begin(Desk window, AuctionsModel fresh) {
        desk = window;
        auctions = fresh;
        sender = sender == null ? new BidSender(desk, changed) : sender;
    }

    /** Reports the outcome of unanswered bids once it appears in the auctions' events. */
    void tick() {
        sender.settle();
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
                && isSeller(chosen);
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
                                || row.state() == AuctionRow.State.RUNNING
                                        && auctions.notice(id).isEmpty()
                        ? ""
                        : delayMessage(row, view),
                row.terms().money(),
                options(row));
    }

    private BidStanding.Options options(AuctionRow row) {
        if (row.isOver() || row.terms().sale()) {
            return BidStanding.Options.NONE;
        }
        Optional<LotInfo> lot = auctions.single(row.auctionId())
                .map(single -> single.currentLot().lot());
        return new BidStanding.Options(
                true,
                lot.filter(any -> row.iLead()).map(LotInfo::maximumCents).orElse(null),
                lot.map(LotInfo::buyNowCents).orElse(null));
    }

    private boolean isSeller(String auctionId) {
        return auctions.single(auctionId).filter(SaleModel::isClerk).isPresent();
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
        if (isSeller(row.auctionId())) {
            return "You can't bid on your own item.";
        }
        if (!view.isStale()) {
            return "";
        }
        return view.power().isCut() ? "Bidding is paused until the power is back." : "The auction is not responding.";
    }

    /** Explains a delay in a bidder's terms. The protocol's own notice appears beside the auction's state. */
    private String delayMessage(AuctionRow row, ClusterView view) {
        if (row.state() == AuctionRow.State.NO_QUORUM) {
            return auctions.standstill(row.auctionId()) + ".";
        }
        if (row.state() == AuctionRow.State.PENDING
                || row.bids() == 0 && auctions.book(row.auctionId()).isEmpty()) {
            return "The auction is about to start.";
        }
        boolean noQuorum = row.state() == AuctionRow.State.PAUSED
                || view.alive() * 2 <= view.nodes().size();
        return noQuorum
                ? "The auction is paused because too few of its computers are responding."
                : "Another computer is taking over the auction.";
    }

    /** Bids the minimum with the usual safeguards, and leaves the focus where it is. */
    void bidMinimum() {
        model.useMaximum(false);
        model.fillMinimum();
        sender.submit(this::target, () -> {});
    }

    private BidSender.Target target() {
        String id = model.auctionId();
        long group = model.group();
        return new BidSender.Target(
                model,
                id,
                "",
                model.title(),
                () -> auctions.single(id)
                        .filter(any -> auctions.group(id) == group)
                        .orElse(null),
                () -> id.equals(chosen) && group == auctions.group(chosen),
                result -> auctions.answered(id, result, desk.view().get().nowMs()));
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
