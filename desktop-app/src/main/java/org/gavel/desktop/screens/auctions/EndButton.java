package org.gavel.desktop.screens.auctions;

import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.text.PlainText;

/** Ends a running auction of one item before its time, after a question. */
final class EndButton extends Button {
    private final Desk desk;
    private final MenuButton menu = new MenuButton("More");

    EndButton(Desk desk) {
        super("End now…");
        this.desk = desk;
        setId(Ids.Auctions.END);
        setMinWidth(USE_PREF_SIZE);
        MenuItem item = new MenuItem(getText());
        item.setOnAction(event -> fire());
        menu.getItems().add(item);
        menu.setId(Ids.Auctions.END + "-menu");
        menu.setMinWidth(USE_PREF_SIZE);
        Visibility.show(false, this, menu);
    }

    /** Returns the menu that replaces the button in somebody else's auction. */
    MenuButton menu() {
        return menu;
    }

    /** @param isInCharge whether the user has started the auction or is an operator */
    void show(AuctionRow row, boolean isInCharge) {
        boolean canEnd = !desk.readOnly() && !row.sale() && row.state() == AuctionRow.State.RUNNING;
        Visibility.show(canEnd && isInCharge, this);
        Visibility.show(canEnd && !isInCharge, menu);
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
        Dialogs.confirm(desk, question, () -> desk.feeds().withName(() -> end(auctionId, title)));
    }

    private void end(String auctionId, String title) {
        String refused = "The auction of " + title + " was not ended";
        desk.house()
                .say(auctionId, SaleWord.endEarly())
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (Failures.cause(failure) instanceof NoAnswerException) {
                                desk.notify(Notice.of("The end is not confirmed yet", Failures.message(failure)));
                            } else if (failure != null) {
                                desk.notify(Notice.failure(refused, failure));
                            } else if (!result.accepted()) {
                                desk.notify(Notice.warning(refused, result.reason()));
                            }
                        },
                        desk.ui());
    }
}
