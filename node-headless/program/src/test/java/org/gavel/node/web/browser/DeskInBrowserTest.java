package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;

import java.util.List;
import java.util.Locale;
import org.gavel.node.client.GavelClient;
import org.gavel.node.web.Phone;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the real page follows what the desk decides. */
@Tag("release")
class DeskInBrowserTest extends SharedSale {
    private GavelClient desk() {
        return venue.cluster.clerk();
    }

    @AfterEach
    void restoreTheSettings() throws Exception {
        await(desk().setCheckInClosed(false));
        await(desk().changeEvent(EventChange.SetField.contactRequest(ContactRequest.NONE)));
        Phone east = venue.cluster.phone(0);
        Eventually.USUALLY.holds(
                "check-in is as before",
                () -> east.get(Phone.API + "/event").text().contains("\"none\",\"checkInClosed\":false"));
    }

    /** The title is recorded last, so a page that shows it has a server that knows the name. */
    private void openWithListedGuest(int paddle, String name) throws Exception {
        await(desk().record(await(desk().ledger()).changes().name(paddle, name), ""));
        await(desk().record(new Change.Title("Gala " + paddle), ""));
        page.open(links().lot(sale, lot));
        page.find("heading", "Gala " + paddle);
    }

    @Test
    void shouldSteerAListedGuestToHerOwnPaddle() throws Exception {
        venue.expectStatus(409, "/bidders");
        venue.expectStatus(401, "/sign-ins");
        openWithListedGuest(4, "Müller, Anna");
        String code = await(desk().shortCode(4)).text();

        page.type("textbox", "Your name", "anna muller");
        page.tap("Check in");
        page.awaitText("is on the guest list");
        page.signIn(4, "AAAA-AAAA");
        page.awaitText("The paddle or the short code is wrong.");
        page.signIn(4, code.toLowerCase(Locale.ROOT));

        page.find("link", "Paddle 4");
        assertThat(await(desk().ledger()).guests()).map(Guest::name).doesNotContain("anna muller");
    }

    @Test
    void shouldLeadBackToTheFormIfTheNameIsInUse() throws Exception {
        venue.expectStatus(409, "/bidders");
        openWithListedGuest(6, "Eva Lund");
        page.type("textbox", "Your name", "Eva Lund");
        page.tap("Check in");

        page.tap("Change the name");

        assertThat(page.find("textbox", "Your name").getDomProperty("value")).isEqualTo("Eva Lund");
        page.type("textbox", "Your name", "Eva Lundgren");
        page.tap("Check in");
        page.awaitAnnounced("Eva Lundgren");
    }

    @Test
    void shouldLetANamesakeGoOnAndKeepHisContactDetails() throws Exception {
        venue.expectStatus(409, "/bidders");
        venue.expectStatus(400, "/bidders");
        await(desk().changeEvent(EventChange.SetField.contactRequest(ContactRequest.PHONE)));
        openWithListedGuest(5, "Ben Roth");

        page.type("textbox", "Your name", "Ben Roth");
        page.type("textbox", "Your phone number", "017");
        page.tap("Check in");
        page.tap("I am another Ben Roth");
        page.awaitText("Please type your contact details in full.");
        page.type("textbox", "Your phone number", "0171 5550123");
        page.tap("Check in");

        int paddle = page.paddle();
        assertThat(paddle).isGreaterThan(500);
        assertThat(await(desk().contacts()).of(paddle).phone()).isEqualTo("0171 5550123");
    }

    @Test
    void shouldSayThatCheckInIsClosedAndStillSignAGuestIn() throws Exception {
        openWithListedGuest(6, "Cy Voss");
        await(desk().setCheckInClosed(true));

        page.awaitText("Check-in is closed.");
        assertThat(page.has("textbox", "Your name")).isFalse();
        page.signIn(6, await(desk().shortCode(6)).text());

        page.find("link", "Paddle 6");
    }

    @Test
    void shouldShowThePaymentNoteAsTextAndTheMergedBillOnBothPaddles() throws Exception {
        await(desk().changeEvent(new EventChange.SetField(
                EventField.PAYMENT_NOTE,
                "<b>Pay</b> at https://pay.example.org/{paddle}, not javascript:alert(1) or http://example.org")));
        await(desk().record(await(desk().ledger()).changes().name(7, "Di Lind"), ""));
        venue.cluster.command(sale, SaleWord.buyNow(lot, 500_00, 7));
        int paddle = arriveAtLot("Ed Marsh");
        page.tap("link", "Paddle *");

        await(desk().mergeBills("" + paddle, "7"));

        page.awaitText(title);
        page.awaitText("This bill is shared, and is paid only once. It covers paddles ");
        page.awaitIn("region", "How to pay", "<b>Pay</b> at", "Reference: Paddle " + paddle);
        assertThat(page.script("return [...document.querySelectorAll('#payment a')].map((link) => link.href)"))
                .isEqualTo(List.of("https://pay.example.org/" + paddle));
        page.follow(links().signIn(await(desk().addTokens(List.of(7))).get(0).token()));
        page.tap("Switch paddle");
        page.tap("link", "Paddle 7");
        page.awaitText("To pay so far €550.00");
    }

    @Test
    void shouldKeepTheOutbidNoticeClearOfTheBids() throws Exception {
        arriveAtLot("Flo");
        page.tap("Bid €10");
        page.awaitAnnounced("Your bid of €10 was accepted.");

        rivalBids("amountCents", 25_00);

        page.awaitIn("region", "Message", "Outbid on " + title);
        assertThat(page.script("const box = (id) => document.getElementById(id).getBoundingClientRect();"
                        + "return box('message').bottom <= box('lot-price').top"))
                .isEqualTo(true);
    }
}
