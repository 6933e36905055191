package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.WebCluster.await;

import java.util.List;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.SignIn;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hands a phone on to the next person, after its guest has signed out on the real page. */
@Tag("release")
class SignOutInBrowserTest extends SharedSale {
    private static final String UNCONFIRMED = "has not confirmed";

    private String token() {
        return (String) page.script("return JSON.parse(localStorage['gavel.session']).guest.token");
    }

    private int statusOf(String token) throws Exception {
        return venue.cluster.phone(0).withToken(token).status(API + "/me");
    }

    private void awaitRevoked(String token) {
        Eventually.USUALLY.holds("the token is revoked", () -> statusOf(token) == 401);
    }

    private String openBill() throws Exception {
        page.tap("link", "Paddle *");
        page.until("the short code is shown", () -> !shortCode().isEmpty());
        return shortCode();
    }

    private String shortCode() {
        return (String) page.script("return document.getElementById('short-code').textContent");
    }

    private void signOut() throws Exception {
        page.tap("Sign out");
        page.find("dialog", "Sign out?");
        page.tap("Sign out");
    }

    private void moveToWest() throws Exception {
        venue.east.die();
        page.until("the page has moved", () -> page.address().startsWith(venue.west.url()));
        page.find("link", "Paddle *");
    }

    private void assertNextPersonFindsNoPaddle() throws Exception {
        page.tap("I already have a paddle");
        page.until("the search has ended", () -> page.has("textbox", "Short code") || page.has("link", "Paddle *"));
        assertThat(page.has("link", "Paddle *"))
                .as("the next person has the paddle")
                .isFalse();
    }

    private void assertNoTraceOf(String... secrets) {
        assertThat((String) page.script("return JSON.stringify(localStorage) + document.body.textContent"
                        + " + [...document.querySelectorAll('input')].map((input) => input.value)"))
                .doesNotContain(secrets);
    }

    @Test
    void shouldLeaveNothingAtEitherAddressAfterAMove() throws Exception {
        arriveAtLot("Annabel");
        String token = token();
        String code = openBill();
        page.tap("link", "Lots");
        moveToWest();
        venue.east.recover();
        venue.expectStatus(401, "/");
        page.type("searchbox", "*", "necklace");
        openBill();

        signOut();

        page.awaitText("You are signed out");
        assertThat(page.address()).startsWith(venue.west.url());
        assertNoTraceOf("Annabel", "necklace", token, code);
        awaitRevoked(token);
        assertNextPersonFindsNoPaddle();
        page.open(venue.east.url());
        page.awaitText("This phone was signed out.");
        assertNoTraceOf("Annabel", token, code);
    }

    @Test
    void shouldClearTheFormsOfEveryTabAndKeepOnlyTheCardsShortCodeValid() throws Exception {
        venue.west.die();
        SignIn card = await(venue.cluster.clerk().addTokens(List.of(31))).get(0);
        page.open(venue.east.url());
        page.type("textbox", "Your name", "Bernadette");
        page.follow(new WebLinks(venue.east.url(), "").signIn(card.token()));
        page.type("searchbox", "*", "necklace");
        String token = token();
        String firstTab = venue.browser.driver().getWindowHandle();
        page.open(venue.east.url());
        page.type("searchbox", "*", "bracelet");
        String code = openBill();
        venue.expectStatus(401, "/");

        signOut();

        page.find("textbox", "Your name");
        assertNoTraceOf("bracelet", code);
        awaitRevoked(token);
        assertThat(statusOf(card.token())).isEqualTo(401);
        venue.browser.driver().switchTo().window(firstTab);
        page.find("textbox", "Your name");
        assertNoTraceOf("Bernadette", "necklace");

        page.follow(new WebLinks(venue.east.url(), "").signIn(card.token()));
        page.awaitText("sign in with the short code on the card");
        page.tap("I already have a paddle");
        page.signIn(31, card.shortCode());
        page.find("link", "Paddle 31");
    }

    @Test
    void shouldSayThatNoNodeHasConfirmedUntilOneDoes() throws Exception {
        venue.west.die();
        arriveAtLot("Carla");
        String token = token();
        openBill();
        venue.east.die();

        signOut();

        page.awaitText(UNCONFIRMED);
        assertThat(statusOf(token)).isEqualTo(200);
        venue.east.recover();
        page.awaitNoText(UNCONFIRMED);
        awaitRevoked(token);
        assertNoTraceOf("Carla", token);
    }

    @Test
    void shouldNotFindAnEarlierTokenAtAnAddressThatWasDownDuringTheSignOut() throws Exception {
        int paddle = arriveAtLot("Dorothea");
        String earlierToken = token();
        String code = openBill();
        page.follow("about:blank");
        venue.east.die();
        page.open(venue.west.url());
        page.tap("I already have a paddle");
        page.signIn(paddle, code);
        openBill();
        venue.expectStatus(401, "/");
        signOut();
        page.awaitText("You are signed out");
        venue.east.recover();

        assertNextPersonFindsNoPaddle();
        awaitRevoked(earlierToken);
    }

    @Test
    void shouldCloseTheBidDialogOfASecondTab() throws Exception {
        venue.west.die();
        arriveAtLot("Edith");
        page.tap("Other amount");
        page.type("textbox", "Your bid*", "77");
        String firstTab = venue.browser.driver().getWindowHandle();
        page.open(venue.east.url());
        openBill();
        venue.expectStatus(401, "/");

        signOut();

        page.awaitText("You are signed out");
        venue.browser.driver().switchTo().window(firstTab);
        page.find("textbox", "Your name");
        assertThat(page.has("dialog", "*")).isFalse();
    }

    @Test
    void shouldRevokeTheTokenOfAPaddleThatThePhoneHasSwitchedFrom() throws Exception {
        venue.west.die();
        arriveAtLot("Frieda");
        String earlierToken = token();
        SignIn card = await(venue.cluster.clerk().addTokens(List.of(32))).get(0);
        page.follow(new WebLinks(venue.east.url(), "").signIn(card.token()));
        page.tap("Switch paddle");
        page.find("link", "Paddle 32");
        openBill();
        venue.expectStatus(401, "/");

        signOut();

        page.awaitText("You are signed out");
        assertThat(statusOf(earlierToken)).isEqualTo(401);
    }
}
