package org.gavel.desktop.screens.auctions;

import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.Desk;

/** The card beside the ring. */
final class CompactBidCard implements BidPanel {
    @Override
    public Node build(Desk desk) {
        return new VBox();
    }

    @Override
    public String auctionId() {
        return "";
    }

    @Override
    public Progress progress() {
        return Progress.NONE;
    }

    @Override
    public void startSample() {}

    @Override
    public java.util.List<Bid> bids(String auctionId) {
        return java.util.List.of();
    }

    @Override
    public boolean hasBid(String auctionId) {
        return false;
    }

    @Override
    public void bidMinimum() {}

    @Override
    public void compact(boolean low) {}

    @Override
    public void focusAmount() {}
}
