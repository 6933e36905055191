package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** Bids on the real page while the servers work. */
class BiddingInBrowserTest extends SharedSale {
    @Test
    void shouldCheckInBidBeOutbidBidAgainWinAndShowTheBill() throws Exception {
        page.open(links().sale(sale));
        page.checkIn("Anna");
        page.awaitAnnounced("Welcome, Anna. Your paddle is");
        page.type("searchbox", "Search lots", title);
        page.tap("link", title + " €10*");
        page.tap("Bid €10");
        page.awaitAnnounced("You are winning " + title + ". Your bid of €10 was accepted.");
        page.tap("Lots");
        page.awaitIn("link", title + " €10*", "Winning");

        rivalBids("amountCents", 19_00);
        page.awaitIn("region", "Message", "Outbid on " + title, "Mika bid €19.");
        page.awaitIn("link", title + " €19*", "Outbid");
        page.tap("Bid again");
        page.bidAgain("€20");
        page.awaitAnnounced("Your bid of €20 was accepted.");

        venue.cluster.command(sale, SaleWord.closeLots(lot));
        page.awaitIn("region", "Message", "You won " + title, "It is yours for €22, including 10% buyer’s premium.");
        page.tap("link", "Paddle *");
        page.awaitIn("main", "*", "You won 1 lot", title, "Buyer’s premium (10%) €2.00", "Total so far €22.00");
        assertBids("Anna 1000", "Mika 1900", "Anna 2000");
    }

    @Tag("release")
    @Test
    void shouldFindALotByAWordOfItsDescription() throws Exception {
        addLot("Chest", "It is made of mahogany.", "");
        page.open(links().event());
        page.find("heading", "Evening"); // The buttons move when the heading arrives.
        page.tap("Look at the lots first");
        page.find("link", "Teapot*");
        page.type("searchbox", "Search lots", "mahogany");

        page.awaitNoText("Teapot");
        page.find("link", "Chest*");
    }

    @Test
    void shouldBidUpToAMaximumAndNoFurther() throws Exception {
        arriveAtLot("Ben");
        page.setMaximum("50");
        page.awaitAnnounced("Your maximum of €50 is set. The price is €10.");

        rivalBids("amountCents", 30_00);
        page.awaitIn("article", title, "Winning", "Current bid €31");
        page.awaitIn("region", "Bidding", "Your maximum is €50");
        assertThat(page.announced()).doesNotContain("Outbid");

        rivalBids("amountCents", 60_00);
        page.awaitIn("article", title, "Outbid", "Current bid €60");
        page.find("button", "Set a maximum");
    }

    @Tag("release")
    @Test
    void shouldBeOutbidAtOnceByAMaximumThatStaysSecret() throws Exception {
        rivalBids("maximumCents", 87_65);
        arriveAtLot("Chris");
        page.tap("Bid €11");

        page.awaitIn("region", "Message", "Outbid at once on " + title, "The price is €12.");
        page.awaitIn("article", title, "Outbid", "Current bid €12");
        assertThat(page.text() + page.announced()).doesNotContain("87.65", "You are winning");

        rivalBids("amountCents", 90_00);
        page.awaitIn("region", "Message", "Outbid at once on " + title, "The price is €90.");
    }

    @Tag("release")
    @Test
    void shouldKeepTheMaximumOpenWhenTheSecondTapOfADoubleTapMeetsCancel() throws Exception {
        arriveAtLot("Cleo");

        page.script(
                "arguments[0].click(); document.getElementById('dialog-no').click()",
                page.find("button", "Set a maximum"));

        page.type("textbox", "Your maximum*", "40");
        page.tap("Set maximum to*");
        page.awaitAnnounced("You are winning " + title);
    }

    @Test
    void shouldBuyNowOnlyAfterAQuestion() throws Exception {
        arriveAtLot("Dana");
        page.tap("Buy now €500");
        page.awaitIn("dialog", "Buy " + title + " now?", "You pay €550, including the buyer’s premium of 10%.");
        page.tap("Cancel");
        page.tap("Buy now €500");
        assertThat(venue.bidKeys()).isEmpty();
        page.tap("Buy for €500");

        page.awaitAnnounced("You bought " + title + ". It is yours for €550, including 10% buyer’s premium.");
        page.awaitIn("article", title, "Won", "Sold for €500");
        page.awaitIn("region", "Bidding", "Bidding on this lot has ended.");
        assertBids("Dana 50000");
    }

    @Test
    void shouldAskBeforeALikelySlip() throws Exception {
        arriveAtLot("Emil");
        page.bidOtherAmount("101");
        page.awaitIn(
                "dialog",
                "Bid €101?",
                "€101 is more than ten times the asking price of €10.",
                "If you win, you pay €111.10,");
        page.tap("Cancel");
        page.type("textbox", "Your bid*", "1.200");
        page.tap("Bid");
        page.awaitText("That can be read in two ways. Type 1200 or 1.20.");
        page.type("textbox", "Your bid*", "100");
        page.tap("Bid €100");
        page.awaitAnnounced("Your bid of €100 was accepted.");

        page.tap("Bid €101");
        page.awaitIn("dialog", "Bid €101?", "You are already the high bidder at €100.");
        page.back();
        page.find("heading", title);
        assertBids("Emil 10000");
    }

    @Test
    void shouldAskWhenThePriceChangesUnderTheFinger() throws Exception {
        arriveAtLot("Finn");
        Runnable letGo = page.press("Bid €10");
        rivalBids("amountCents", 40_00);
        page.find("button", "Bid €41");
        letGo.run();

        page.awaitIn("dialog", "Bid €41?", "The price has just changed.");
        assertBids("Mika 4000");
    }

    @Test
    void shouldCountADoubleTapOnce() throws Exception {
        arriveAtLot("Gus");
        page.doubleTap(page.find("button", "Bid €10"));

        page.awaitAnnounced("Your bid of €10 was accepted.");
        assertBids("Gus 1000");
        assertThat(Set.copyOf(venue.bidKeys())).hasSize(1);
    }

    @Tag("release")
    @Test
    void shouldIgnoreTapsWhileABidIsOnItsWay() throws Exception {
        arriveAtLot("Hana");
        venue.servers().forEach(FaultyProxy::holdBids);
        WebElement button = page.find("button", "Bid €10");
        page.doubleTap(button);
        page.awaitText("Still sending your bid of €10");
        page.doubleTap(button);
        venue.servers().forEach(FaultyProxy::recover);

        page.awaitAnnounced("Your bid of €10 was accepted.");
        assertBids("Hana 1000");
        assertThat(Set.copyOf(venue.bidKeys())).hasSize(1);
    }

    @Test
    void shouldSignInWithAPaddleCardAndShareTheBillWithPaperBids() throws Exception {
        venue.cluster.command(sale, SaleWord.paddle(23, "Ines"));
        venue.cluster.command(sale, SaleWord.bid(lot, 30_00, 23));
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        String token =
                await(venue.cluster.clerk().addTokens(List.of(23))).get(0).token();
        page.open(links().signIn(token));

        page.awaitAnnounced("You are bidding as paddle 23");
        assertThat(page.address()).doesNotContain(token);
        page.reload();
        page.tap("link", "Paddle 23");
        page.awaitIn("main", "*", title, "Total so far €33.00");
    }

    @Tag("release")
    @Test
    void shouldGiveAGuestTheSamePaddleAtAnotherAddress() throws Exception {
        int paddle = arriveAtLot("Lena");
        venue.expectStatus(409, "/bidders");
        page.open(new WebLinks(venue.west.url(), "").lot(sale, lot));
        page.checkIn("Lena");

        page.until("the page is back from its search", () -> page.address().startsWith(venue.west.url()));
        page.find("link", "Paddle " + paddle);
        page.find("heading", title);
    }

    @Tag("release")
    @Test
    void shouldTakeNoBidsFromAGuestWhileTheyAreBlocked() throws Exception {
        int paddle = arriveAtLot("Jo");
        page.find("button", "Bid €10");
        await(venue.cluster.clerk().block(paddle, true));
        page.awaitText("Your paddle is blocked. Please ask at the desk.");
        assertThat(page.has("button", "Bid*")).isFalse();

        await(venue.cluster.clerk().block(paddle, false));
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");
    }

    @Tag("release")
    @Test
    void shouldSendOnlyAGuestOfAnotherEventToTheCheckIn() throws Exception {
        int paddle = arriveAtLot("Mona");
        venue.expectStatus(401, "/");
        buy();
        page.tap("link", "Paddle *");
        page.awaitText("To pay so far €550.00");
        await(venue.cluster.clerk().signOut(paddle));

        page.awaitText("This phone was signed out.");
        assertThat(page.text()).contains("ask at the desk").doesNotContain("€550", "Your name");
        page.reload();
        page.tap("I am a different guest");
        page.find("textbox", "Your name");

        page.script(
                "localStorage['gavel.session'] = JSON.stringify({ guest: arguments[0] })",
                Map.of("token", "t".repeat(43), "paddle", 47, "name", "Mona", "instance", "last year's"));
        page.reload();
        page.awaitText("This phone’s paddle was for another event. Please check in again.");
        assertThat(page.text()).doesNotContain("47", "Mona");
        page.find("textbox", "Your name");
    }

    @Tag("release")
    @Test
    void shouldFollowTheLedgerAfterTheHammer() throws Exception {
        int paddle = arriveAtLot("Nils");
        buy();
        page.until("the good news has gone", () -> !page.has("region", "Message"));
        await(venue.cluster.clerk().voidSale(sale, lot, "a slip"));
        page.awaitIn("article", title, "Cancelled");

        addLot("Vase", "", "");
        rivalBids("amountCents", 30_00);
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        page.follow(links().lot(sale, lot));
        page.awaitIn("article", title, "Sold for €30");
        await(venue.cluster.clerk().correct(sale, lot, paddle, 25_00L, "the wrong paddle"));
        page.awaitIn("article", title, "Won", "Sold for €25");

        addLot("Bowl", "", "");
        page.follow(links().lot(sale, lot));
        buy();
        await(venue.cluster.clerk().correct(sale, lot, 17, 600_00L, "paper bid"));
        page.awaitIn("article", title, "Not won", "Sold for €600");
        page.awaitAnnounced(title + " went to another bidder");
        page.awaitNoText("High bidder");
    }

    private void buy() throws Exception {
        page.tap("Buy now €500");
        page.tap("Buy for €500");
        page.awaitAnnounced("You bought " + title);
    }

    @Test
    void shouldShowMarkupInNamesAndTitlesAsText() throws Exception {
        String name = "<img src=x onerror=alert(1)>";
        String description = "</p><script>alert(2)</script> &amp; {{version}}";
        addLot("<svg onload=alert(3)>\"'&lt;", description, "<b style=color:red>Shop</b>");
        venue.cluster
                .phone(1)
                .checkIn("<i>Eve</i>")
                .bid(sale, lot, "amountCents", 10_00)
                .ok();
        arriveAtLot(name);
        page.awaitAnnounced("Welcome, " + name);
        page.awaitIn("article", title, description, "Provided by <b style=color:red>Shop</b>", "<i>Eve</i>");
        page.tap("Other amount");
        page.find("dialog", "Bid on " + title);
        page.type("textbox", "Your bid*", "50");
        page.tap("Bid €50");
        page.awaitAnnounced("You are winning " + title);
        venue.cluster.command(sale, SaleWord.closeLots(lot));
        page.awaitIn("region", "Message", "You won " + title);
        page.tap("link", "Paddle *");
        page.awaitIn("main", "*", name, title);
        page.tap("link", "Lots");
        page.type("searchbox", "Search lots", "<svg");
        page.find("link", title + " €50*");

        assertThat(page.script("return document.querySelectorAll('body :is(script, svg, b, i, [onerror])').length"))
                .isEqualTo(0L);
    }

    @Tag("release")
    @Test
    void shouldBidInMoreTabsThanABrowserHasConnectionsToOneHost() throws Exception {
        venue.west.die();
        arriveAtLot("Kim");
        for (int tab = 2; tab <= 8; tab++) {
            page.open(links().lot(sale, lot));
            page.awaitIn("article", title, "Start price €10");
        }
        page.tap("Bid €10");

        page.awaitAnnounced("Your bid of €10 was accepted.");
        assertBids("Kim 1000");
    }
}
