package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;

import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the real page tells a guest what a clerk or the desk has changed for them, and nothing else. */
@Tag("release")
class NewsInBrowserTest extends SharedSale {
    private static final String MAY_HAVE_SEEN = "may have seen";

    private int lead(String name) throws Exception {
        int paddle = arriveAtLot(name);
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");
        return paddle;
    }

    private int leadWithAMaximum(String name) throws Exception {
        int paddle = lead(name);
        page.setMaximum("90");
        page.awaitText("Your maximum is €90");
        return paddle;
    }

    private void awaitMessage(String... texts) throws Exception {
        page.awaitIn("region", "Message", texts);
    }

    @Test
    void shouldTellAHighBidderThatHerMaximumWasUndone() throws Exception {
        int paddle = leadWithAMaximum("Anna");

        venue.cluster.command(sale, SaleWord.undoOf(lot, paddle, "a slip"));

        awaitMessage("Your maximum on " + title + " was taken back", "Your bid of €10 stands.");
        page.awaitNoText("Your maximum is €90");
        page.awaitNoText("Accepted");
    }

    @Test
    void shouldNameTheBidIfAMaximumIsUndoneWithIt() throws Exception {
        leadWithAMaximum("Alma");

        venue.cluster.command(sale, SaleWord.undo(lot, "a slip"));

        awaitMessage("Your bid on " + title + " was taken back", "You do not have the highest bid.");
    }

    @Test
    void shouldTellAHighBidderThatHerRaiseWasUndone() throws Exception {
        lead("Bea");
        page.tap("Bid €11");
        page.awaitIn("dialog", "Bid €11?", "This raises your own bid.");
        page.tap("Bid €11");
        page.awaitAnnounced("Your bid of €11 was accepted.");

        venue.cluster.command(sale, SaleWord.undo(lot, "a slip"));

        awaitMessage("Your bid on " + title + " was taken back", "Your bid of €10 stands.");
    }

    @Test
    void shouldTellAGuestOfABidThatTheClerkEntersForHer() throws Exception {
        int paddle = lead("Cleo");

        venue.cluster.command(sale, SaleWord.bid(lot, 40_00, paddle));

        awaitMessage("A clerk has entered a bid for you on " + title, "Your bid of €40 stands.");
    }

    @Test
    void shouldTellAGuestWhoWasOutbidThatHerBidWasRemoved() throws Exception {
        int paddle = lead("Dora");
        rivalBids("amountCents", 20_00);
        awaitMessage("Outbid on " + title);

        venue.cluster.command(sale, SaleWord.removeBids(paddle, "she has left"));

        awaitMessage("Your bids on " + title + " were removed");
    }

    @Test
    void shouldNotSayThatAMaximumWasSeenIfItsLotWasOnlyWithdrawnAndRestored() throws Exception {
        leadWithAMaximum("Edda");
        venue.cluster.command(sale, SaleWord.withdraw(lot, "a slip"));
        awaitMessage(title + " was withdrawn");

        venue.cluster.command(sale, SaleWord.restore(lot));

        awaitMessage("You have the highest bid on " + title + " again");
        assertThat(page.text()).doesNotContain(MAY_HAVE_SEEN);
    }

    @Test
    void shouldSayThatAMaximumWasSeenIfTheBidThatBeatItIsUndone() throws Exception {
        leadWithAMaximum("Fay");
        rivalBids("amountCents", 100_00);
        awaitMessage("Outbid on " + title);

        venue.cluster.command(sale, SaleWord.undo(lot, "a slip"));

        awaitMessage("You have the highest bid on " + title + " again", MAY_HAVE_SEEN);
    }

    @Test
    void shouldCallACorrectedPriceACorrection() throws Exception {
        int paddle = lead("Gina");
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        awaitMessage("You won " + title);

        await(venue.cluster.clerk().correct(sale, lot, paddle, 25_00L, "a slip"));

        awaitMessage("The price of " + title + " was corrected", "It is now €25 instead of €10.");
    }

    @Test
    void shouldTellTheBuyerOfATicketThatItsPriceWasCorrected() throws Exception {
        int paddle = arriveAtLot("Hanna");
        venue.cluster.command(
                sale, SaleWord.lots(List.of(SaleLot.atFixedPrice("T", LotTexts.of("Ticket", ""), 20_00, 10))));
        page.follow(links().lot(sale, "T"));
        page.tap("Buy several");
        page.type("textbox", "How many*", "2");
        page.tap("Buy 2 for €40");
        page.awaitAnnounced("You bought 2 × Ticket");

        await(venue.cluster.clerk().correct(sale, "T/1", paddle, 35_00L, "a better seat"));

        awaitMessage("The price of Ticket was corrected", "It is now €35 instead of €20.");
    }

    @Test
    void shouldTellAGuestWhosePageWasClosedThatHerPaperBidHasWon() throws Exception {
        int paddle = arriveAtLot("Ida");
        page.open("about:blank");
        rivalBids("amountCents", 20_00);
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        AuctionHouse desk = venue.cluster.clerk();
        PaperSheet sheet = new PaperSheet(List.of(new PaperSheet.Bid(1, lot, paddle, 30_00)), List.of(), List.of());
        PaperBids bids = new PaperBids(sheet, await(desk.ledger()), await(desk.sale(sale)), AmountNotation.TERMINAL);
        await(desk.recordAll(bids.changes(), PaperBids.REASON));

        page.open(venue.east.url());

        awaitMessage("The desk has put " + title + " on your bill", "€33");
    }
}
