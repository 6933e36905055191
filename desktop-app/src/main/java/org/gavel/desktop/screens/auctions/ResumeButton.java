package org.gavel.desktop.screens.auctions;

import javafx.scene.control.Button;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.auction.SaleWord;

/** Ends the break in which an auction of one item waits after a restore. */
final class ResumeButton extends Button {
    private final Desk desk;

    ResumeButton(Desk desk) {
        super("Resume");
        this.desk = desk;
        setId(Ids.Auctions.RESUME);
        getStyleClass().add("accent");
        setMinWidth(USE_PREF_SIZE);
        Visibility.show(false, this);
    }

    void show(AuctionRow row) {
        Visibility.show(!desk.readOnly() && row.state() == AuctionRow.State.BREAK, this);
        setOnAction(event -> desk.feeds().withName(() -> resume(row)));
    }

    /** A rejection means that somebody else has just resumed the auction. */
    private void resume(AuctionRow row) {
        desk.house()
                .say(row.auctionId(), SaleWord.resume())
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure != null) {
                                desk.notify(Notice.failure(
                                        "The auction of " + row.title() + " is not resumed yet", failure));
                            }
                        },
                        desk.ui());
    }
}
