package org.gavel.desktop.screens.auctions;

import java.util.List;
import javafx.scene.Node;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.Desk;

/** The card beside the ring while the app replays its own recording. Nobody can bid in the past. */
final class ReplayBidPanel implements BidPanel {
    private BidCard card;
    private String auctionId = "";

    @Override
    public Node build(Desk desk) {
        card = new BidCard(new BidForm(new BidFormModel(), () -> {}, yes -> {}));
        desk.view().addListener((property, was, now) -> auctionId = card.showRecording(desk));
        desk.selectedAuction().addListener((property, was, now) -> auctionId = card.showRecording(desk));
        return card;
    }

    @Override
    public String auctionId() {
        return auctionId;
    }

    @Override
    public Progress progress() {
        return Progress.NONE;
    }

    @Override
    public List<Bid> bids(String id) {
        return List.of();
    }

    @Override
    public boolean hasBid(String id) {
        return false;
    }

    @Override
    public void compact(boolean low) {
        card.compact(low);
    }

    @Override
    public void startSample() {
        // A recording cannot be changed.
    }

    @Override
    public void bidMinimum() {
        // A recording cannot be changed.
    }

    @Override
    public void focusAmount() {
        // The amount cannot be edited.
    }
}
