package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;

import java.util.List;
import java.util.Set;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bids on the real page while its servers fail and its tab sleeps. */
@Tag("release")
class FailuresInBrowserTest extends SharedSale {
    private static final String OUT_OF_DATE = "Prices may be out of date.";

    /** Leaves the page no other server than its own until the test says so, however slow the machine is. */
    private int arriveThroughEast(String name) throws Exception {
        venue.west.die();
        int paddle = arriveAtLot(name);
        page.find("button", "Bid €10");
        return paddle;
    }

    private void assertRepeatedAndCountedOnce(String name) throws Exception {
        page.awaitAnnounced("Your bid of €10 was accepted.");
        assertThat(page.announced()).doesNotContain("not accepted");
        assertThat(venue.bidKeys()).hasSizeGreaterThan(1);
        assertThat(Set.copyOf(venue.bidKeys())).hasSize(1);
        assertBids(name + " 1000");
    }

    @Test
    void shouldCountABidOnceWhenItsServerDiesBeforeItArrives() throws Exception {
        arriveThroughEast("Anna");
        venue.east.holdBids();
        page.tap("Bid €10");
        page.until("the bid is on its way", () -> !venue.east.bidKeys().isEmpty());
        venue.east.die();
        assertBids();
        venue.west.recover();

        assertRepeatedAndCountedOnce("Anna");
    }

    @Test
    void shouldCountABidOnceWhenItsNodeStopsBetweenTheCommitAndTheAnswer() throws Exception {
        WebCluster.Node node = venue.cluster.add(true);
        Phone direct = new Phone(node.url());
        Eventually.USUALLY.holds("the new node knows the sale", () -> direct.status(API + "/sales/" + sale) == 200);
        venue.east.reset(node.url());
        arriveThroughEast("Ben");
        venue.east.dropAnswersToBids();
        page.tap("Bid €10");
        page.until("the bid is committed", () -> !bids().isEmpty());
        assertThat(page.announced()).doesNotContain("Your bid");
        node.stop();
        venue.west.recover();

        assertRepeatedAndCountedOnce("Ben");
        assertThat(venue.west.bidKeys()).isNotEmpty();
    }

    @Test
    void shouldRepeatAnUnansweredBidAfterAReload() throws Exception {
        arriveThroughEast("Chris");
        venue.east.dropAnswersToBids();
        page.tap("Bid €10");
        page.until("the bid is committed", () -> !bids().isEmpty());
        page.reload();
        page.awaitIn("article", title, "Unconfirmed");
        venue.east.recover();
        venue.east.dropConnections();

        assertRepeatedAndCountedOnce("Chris");
    }

    @Test
    void shouldSayThatItIsOutOfDateAndMoveOnWhenItsServerFallsSilent() throws Exception {
        arriveThroughEast("Dana");
        // An open dialog keeps the page at its address, so only a new stream can bring the price.
        page.tap("Other amount");
        page.find("dialog", "Bid on " + title);
        venue.east.fallSilent();
        rivalBids("amountCents", 25_00);
        page.awaitText(OUT_OF_DATE);
        page.awaitAnnounced(OUT_OF_DATE);
        page.awaitText("Start price €10");

        venue.west.recover();
        page.awaitText("Current bid €25");
        page.awaitNoText(OUT_OF_DATE);
        page.type("textbox", "Your bid*", "26");
        page.tap("Bid €26");
        page.awaitAnnounced("Your bid of €26 was accepted.");
        assertBids("Mika 2500", "Dana 2600");
    }

    @Test
    void shouldTakeABidAndTheStreamElsewhereWhenItsServerIsUnplugged() throws Exception {
        arriveThroughEast("Dirk");
        venue.east.holdBids();
        page.tap("Bid €10");
        page.until("the bid is on its way", () -> !venue.east.bidKeys().isEmpty());
        venue.east.fallSilent();
        venue.west.recover();

        page.awaitText("Current bid €10");
        assertRepeatedAndCountedOnce("Dirk");
    }

    @Test
    void shouldCatchUpAfterSleepingWithADeadStream() throws Exception {
        arriveAtLot("Emil");
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");
        page.script("document.onfreeze = () => (window.hasSlept = true)");
        venue.servers().forEach(FaultyProxy::silenceOpenConnections);
        venue.browser.freeze();
        rivalBids("amountCents", 35_00);
        venue.browser.wake();

        page.awaitIn("article", title, "Outbid", "Current bid €35");
        page.awaitIn("region", "Message", "Outbid on " + title);
        page.awaitNoText(OUT_OF_DATE);
        assertThat(page.script("return window.hasSlept")).isEqualTo(true);
    }

    @Test
    void shouldOpenALotFromTheCacheWhileItsServerIsDeadAndThenMoveToALivingAddress() throws Exception {
        int paddle = arriveThroughEast("Finn");
        addLot("Globe", "", "");
        venue.east.die();
        venue.west.recover();

        page.open(venue.east.url() + "/#lot=" + lot);
        awaitMoveToWest(paddle);
        page.tap("Bid €10");
        page.awaitAnnounced("You are winning Globe.");
        assertThat(venue.west.bidKeys()).isNotEmpty();
        page.assertNotSecure();
        assertThat(page.address()).isEqualTo(venue.west.url() + "/#lot=" + lot);
        page.reload();
        page.awaitIn("article", "Globe", "Winning");
        assertBids("Finn 1000");
    }

    @Test
    void shouldMoveToALivingAddressOnWakingWhileItsServerIsSilent() throws Exception {
        int paddle = arriveAtLot("Gus");
        venue.browser.freeze();
        venue.east.fallSilent();
        venue.browser.wake();

        awaitMoveToWest(paddle);
        page.reload();
        page.find("link", "Paddle " + paddle);
    }

    @Test
    void shouldSignInAtAnotherAddressWithTheShortCodeThatThePhoneHasShown() throws Exception {
        int paddle = arriveThroughEast("Hana");
        page.tap("link", "Paddle *");
        page.awaitText("Take a screenshot");
        String code = (String) page.script("return document.getElementById('short-code').textContent");
        page.follow("about:blank");
        venue.east.die();
        venue.west.recover();

        page.open(venue.west.url() + "/#lot=" + lot);
        page.tap("I already have a paddle");
        page.signIn(paddle, code);

        awaitMoveToWest(paddle);
        page.find("heading", title);
    }

    @Test
    void shouldBuyTicketsOnceWhenTheAnswerIsLostWithItsServer() throws Exception {
        arriveThroughEast("Ines");
        venue.cluster.command(
                sale, SaleWord.lots(List.of(SaleLot.atFixedPrice("T", LotTexts.of("Ticket", ""), 20_00, 10))));
        page.follow(links().lot(sale, "T"));
        venue.east.dropAnswersToBids();
        page.tap("Buy several");
        page.type("textbox", "How many*", "2");
        page.tap("Buy 2 for €40");
        page.until("the purchase is committed", () -> ticketsSold() > 0);

        venue.east.die();
        venue.west.recover();

        page.awaitAnnounced("You bought 2 × Ticket");
        page.awaitIn("article", "Ticket", "You have 2", "8 left");
        assertThat(venue.bidKeys()).hasSizeGreaterThan(1);
        assertThat(ticketsSold()).isEqualTo(2);
    }

    @Test
    void shouldStillSayOutbidAfterAReloadAndAtAnotherAddress() throws Exception {
        int paddle = arriveThroughEast("Ivo");
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");
        rivalBids("amountCents", 25_00);
        page.awaitIn("region", "Message", "Outbid on " + title, "€25");

        page.reload();
        page.awaitIn("region", "Message", "Outbid on " + title, "€25");

        venue.east.die();
        venue.west.recover();
        rivalBids("amountCents", 30_00);
        awaitMoveToWest(paddle);
        page.awaitIn("region", "Message", "Outbid on " + title, "€30");
    }

    private int ticketsSold() throws Exception {
        return WebCluster.await(venue.cluster.clerk().sale(sale))
                .lot("T")
                .fixedPrice()
                .sold();
    }

    @Test
    void shouldKeepOnePaddleAndSayWhichAfterCheckingInAtTwoAddresses() throws Exception {
        int other = checkInAtWest("Jo");
        int paddle = arriveThroughEast("Joanna");

        venue.east.die();
        venue.west.recover();
        page.awaitIn("dialog", "This phone has two paddles", "paddle " + paddle, "paddle " + other);
        page.tap("Keep paddle " + paddle);

        page.awaitAnnounced("You are bidding as paddle " + paddle + " (Joanna)");
        page.reload();
        awaitMoveToWest(paddle);
    }

    @Test
    void shouldSayWhichPaddleBidsWhenTheGuestDeclinesToKeepTheLastOne() throws Exception {
        int other = checkInAtWest("Kit");
        arriveThroughEast("Kitty");

        venue.east.die();
        venue.west.recover();
        page.find("dialog", "This phone has two paddles");
        page.tap("Cancel");

        page.awaitAnnounced("You are bidding as paddle " + other + " (Kit)");
    }

    private int checkInAtWest(String name) throws Exception {
        page.open(venue.west.url() + "/#lot=" + lot);
        page.checkIn(name);
        int paddle = page.paddle();
        page.follow("about:blank");
        return paddle;
    }

    private void awaitMoveToWest(int paddle) throws Exception {
        page.until("the page has moved", () -> page.address().startsWith(venue.west.url()));
        page.find("link", "Paddle " + paddle);
    }
}
