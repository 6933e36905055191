package org.gavel.desktop.screens.auctions;

import javafx.scene.control.Button;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.EarlyEnd;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.text.PlainText;

/** Ends a running auction of one item before its time, after a question. */
final class EndButton extends Button {
    private static final String QUIET = "link";

    private final Desk desk;

    EndButton(Desk desk) {
        super("End now…");
        this.desk = desk;
        setId(Ids.Auctions.END);
        setMinWidth(USE_PREF_SIZE);
        Visibility.show(false, this);
    }

    /** @param isInCharge whether the user has started the auction or is an operator */
    void show(AuctionRow row, boolean isInCharge) {
        boolean canEnd = !desk.readOnly() && !row.sale() && row.state() == AuctionRow.State.RUNNING;
        Visibility.show(canEnd, this);
        // In somebody else's auction, the button should not invite a click.
        if (isInCharge) {
            getStyleClass().remove(QUIET);
        } else if (!getStyleClass().contains(QUIET)) {
            getStyleClass().add(QUIET);
        }
        setOnAction(event -> confirm(row.auctionId(), PlainText.line(row.title())));
    }

    private void confirm(String auctionId, String title) {
        Dialogs.Question question = new Dialogs.Question(
                Ids.Auctions.END_QUESTION,
                "End the auction of " + title + " now?",
                "The highest bid wins if it meets the reserve, and the auction's nodes become idle. Only its seller can"
                        + " end it. If the house sells, anybody can, unless the cluster has operators. Everybody will"
                        + " see in its history that you ended it.",
                "End auction",
                "Keep it running");
        Dialogs.confirm(desk, question, () -> desk.feeds().withName(() -> EarlyEnd.request(desk, auctionId, title)));
    }
}
