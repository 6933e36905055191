package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.text.PlainText;

/**
 * Releases an auction whose nodes will never return. The button is visible only while the auction has no quorum, and it
 * first asks for confirmation and states what may be lost.
 */
final class ReleaseButton extends Button {
    private final Desk desk;
    private String auctionId = "";

    ReleaseButton(Desk desk) {
        super("Release…");
        this.desk = desk;
        setId(Ids.Auctions.RELEASE);
        setMinWidth(USE_PREF_SIZE);
        setTooltip(
                new Tooltip(
                        "Ends the auction so that the item can be sold again. Use this only if its computers will never return."));
        setOnAction(event -> pausedAuction().ifPresent(this::confirm));
        show("");
    }

    /** @param id the selected auction, or an empty string if there is none */
    void show(String id) {
        auctionId = id;
        boolean possible = !desk.readOnly() && pausedAuction().isPresent();
        Visibility.show(possible, this);
    }

    private List<AuctionInfo> auctions() {
        Market market = desk.view().get().market();
        return market.list() == null ? List.of() : market.list().auctions();
    }

    private Optional<AuctionInfo> pausedAuction() {
        return auctions().stream()
                .filter(a -> a.auctionId().equals(auctionId) && a.standsStill())
                .findFirst();
    }

    private void confirm(AuctionInfo auction) {
        String title = PlainText.line(auction.title());
        Dialogs.confirm(
                desk,
                new Dialogs.Question(
                        Ids.Auctions.RELEASE_QUESTION,
                        "Release " + title + "?",
                        PlainText.line(DataLossWarning.beforeRelease(auction.itemId(), auctions())),
                        "Release",
                        "Keep waiting"),
                () -> desk.notifyFailure(desk.house().release(auction.itemId()), title + " was not released"));
    }
}
