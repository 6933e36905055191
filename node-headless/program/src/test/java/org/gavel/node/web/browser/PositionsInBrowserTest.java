package org.gavel.node.web.browser;

import java.util.List;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the real page tells a guest when a clerk changes their position on a lot. */
@Tag("release")
class PositionsInBrowserTest extends SharedSale {
    private void lead(String name) throws Exception {
        arriveAtLot(name);
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");
    }

    @Test
    void shouldTellAWinnerOfAReofferAlsoAfterAReload() throws Exception {
        lead("Anna");
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        page.awaitAnnounced("You won " + title);

        venue.cluster.command(sale, SaleWord.reoffer(lot, "a dispute"));

        page.awaitIn("region", "Message", "Your purchase of " + title + " was cancelled");
        page.reload();
        page.awaitIn("region", "Message", "Your purchase of " + title + " was cancelled");
    }

    @Test
    void shouldTellABuyerOfAnUndo() throws Exception {
        int paddle = arriveAtLot("Ben");
        venue.cluster.command(
                sale, SaleWord.lots(List.of(SaleLot.atFixedPrice("T", LotTexts.of("Ticket", ""), 20_00, 10))));
        page.follow(links().lot(sale, "T"));
        page.tap("Buy several");
        page.type("textbox", "How many*", "2");
        page.tap("Buy 2 for €40");
        page.awaitAnnounced("You bought 2 × Ticket");

        venue.cluster.command(sale, SaleWord.undoPurchase("T", paddle));

        page.awaitIn("region", "Message", "Your purchase of Ticket was cancelled");
    }

    @Test
    void shouldTellAGuestWhoOwedNothingThatARestoredLotBindsHer() throws Exception {
        lead("Cleo");
        venue.cluster.command(sale, SaleWord.withdraw(lot, "a slip"));
        page.awaitAnnounced("You owe nothing for it.");

        venue.cluster.command(sale, SaleWord.restore(lot));

        page.awaitIn("region", "Message", "You have the highest bid on " + title + " again", "€10 stands");
    }
}
