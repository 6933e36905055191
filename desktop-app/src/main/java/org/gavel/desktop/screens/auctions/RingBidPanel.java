package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.BidSender;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Visibility;

/** The card beside the ring. It shares its selection and its bid with the Auctions screen, or shows a recording. */
final class RingBidPanel implements BidPanel {

    private final Function<Desk, BidSender> senders;
    private final Consumer<String> onOpenSale;
    private final Consumer<String> onStarted;
    private Desk desk;
    private BidSender bidding;
    private PublishedPhotos photos;
    private BidCard card;
    private BidForm form;
    private StartController starting;
    private BoardModel auctions;
    private String auctionId = "";

    /**
     * @param senders gives the sender that the card shares with the Auctions screen
     * @param onOpenSale receives the ID of a sale that the user wants to see
     * @param onStarted receives the ID of an auction that was started from the card
     */
    RingBidPanel(Function<Desk, BidSender> senders, Consumer<String> onOpenSale, Consumer<String> onStarted) {
        this.senders = senders;
        this.onOpenSale = onOpenSale;
        this.onStarted = onStarted;
    }

    @Override
    public Node build(Desk window) {
        desk = window;
        photos = new PublishedPhotos(desk);
        bidding = senders.apply(desk);
        form = bidding.newForm();
        card = new BidCard(form, desk.clock());
        desk.view().addListener((property, was, now) -> showRecording());
        desk.selectedAuction().addListener((property, was, now) -> showRecording());
        return card;
    }

    private void showRecording() {
        if (isReplay()) {
            auctionId = card.showRecording(desk);
        }
    }

    private boolean isReplay() {
        return desk.feed().mode() == FeedMode.REPLAY;
    }

    /** Starts again with a new model, after the feed or the bidder has changed. */
    void begin(BoardModel fresh, StartController starter) {
        auctions = fresh;
        starting = starter;
    }

    /** Shows the selected auction, if the card has been built. */
    void show(String selected) {
        if (card == null || isReplay()) {
            return;
        }
        AuctionRow row = auctions.row(selected).orElse(null);
        auctionId = row == null ? "" : selected;
        if (row == null) {
            card.showNothing(
                    desk.readOnly()
                            ? "This app is read-only. An auction appears here when somebody starts one."
                            : "Start one to see nodes leave the idle pool and store its bids.");
        } else {
            card.show(
                    AuctionViews.withAuctioneer(
                            AuctionViews.item(auctions.entry(selected), photos),
                            auctions.entry(selected),
                            desk.view().get()),
                    !row.isOver() && !row.sale(),
                    !desk.preferences().get().reducedMotion());
        }
        boolean takesPart = row != null
                && !row.isOver()
                && !row.sale()
                && auctions.sale(selected).user().isPresent();
        card.offerToLeave(takesPart && !desk.readOnly(), () -> leave(row));
        if (row != null && row.sale()) {
            card.offer("Open the sale", true, () -> onOpenSale.accept(selected));
        } else if (desk.readOnly() || row != null && !row.isOver()) {
            card.offer("", false, () -> {});
        } else {
            boolean waiting = starting.isSampleStarting();
            boolean ready = desk.view().get().market().list() != null
                    && !desk.view().get().isStale()
                    && desk.view()
                                    .get()
                                    .market()
                                    .missingFounders(desk.view().get().alive())
                            == 0;
            String text = row == null ? "Start an auction" : "Start another auction";
            card.offer(waiting ? "Starting…" : text, ready && !waiting, this::startSample);
        }
    }

    /** The app keeps watching the auction. */
    private void leave(AuctionRow row) {
        Notice left = Notice.of("You left " + row.title(), "Your bids stand. A new bid joins the auction again.");
        desk.notifyFailure(
                desk.house().leave(row.auctionId()).thenRunAsync(() -> desk.notify(left), desk.ui()),
                "You could not leave the auction");
    }

    /** Returns whether the card is on screen with this auction. */
    boolean isShowing(String id) {
        return card != null && card.getScene() != null && Visibility.isVisible(card) && id.equals(auctionId);
    }

    @Override
    public String auctionId() {
        return auctionId;
    }

    @Override
    public Progress progress() {
        return auctions == null
                ? Progress.NONE
                : new Progress(
                        starting.isSampleStarting(), auctions.rows().stream().anyMatch(row -> hasBid(row.auctionId())));
    }

    @Override
    public List<Bid> bids(String id) {
        if (auctions == null || auctions.row(id).isEmpty()) {
            return List.of();
        }
        MoneyFormat money = auctions.entry(id).row().money();
        return auctions.sale(id).arrivals().newestFirst(money, auctions.sale(id)::nameOf);
    }

    @Override
    public boolean hasBid(String id) {
        return auctions != null
                && auctions.sale(id) != null
                && auctions.sale(id).hasBid();
    }

    @Override
    public void startSample() {
        starting.startSample(onStarted);
    }

    @Override
    public long sent() {
        return bidding.sent();
    }

    @Override
    public void bidMinimum() {
        bidding.model().useMaximum(false);
        bidding.model().fillMinimum();
        bidding.submit(() -> {});
    }

    @Override
    public void compact(boolean low) {
        card.compact(low);
    }

    @Override
    public void focusAmount() {
        if (!isReplay()) {
            form.focusAmount();
        }
    }
}
