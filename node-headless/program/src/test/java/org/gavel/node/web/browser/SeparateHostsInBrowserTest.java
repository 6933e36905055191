package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.browser.SeparateHosts.EAST;
import static org.gavel.node.web.browser.SeparateHosts.SALE;
import static org.gavel.node.web.browser.SeparateHosts.WEST;
import static org.gavel.node.web.browser.SeparateHosts.url;

import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.process.VirtualLan;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Moves and signs out a phone between web nodes on separate hosts, each in a network namespace. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeparateHostsInBrowserTest {
    /** Keeps every text that the page has ever had, however briefly. */
    private static final String KEEP_TEXTS =
            """
            window.everShown = new Set();
            new MutationObserver(() => everShown.add(document.body?.textContent))
              .observe(document, { childList: true, subtree: true, characterData: true });
            """;

    /** The test's own process is outside the network, so the phone sends its requests. */
    private static final String REQUEST =
            """
            const [url, token, key, body] = arguments;
            const headers = token ? { Authorization: "Bearer " + token, "Idempotency-Key": key } : {};
            return fetch(url, { method: body ? "POST" : "GET", headers, body })
              .then(async (response) => response.status + " " + await response.text(), String);
            """;

    private VirtualLan lan;
    private SeparateHosts hosts;
    private Chromium browser;
    private Page page;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        Chromium.assumeInstalled();
        lan = VirtualLan.orSkip(home);
        hosts = new SeparateHosts(lan, home);
        hosts.startSale();
        browser = hosts.startPhone();
        page = new Page(browser);
    }

    @AfterAll
    void stop() throws Exception {
        try {
            if (browser != null) {
                browser.close();
            }
        } finally {
            if (lan != null) {
                lan.close();
            }
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        hosts.connectPhone(true);
        hosts.startNode(EAST);
        browser.reset();
        for (int host : new int[] {EAST, WEST}) {
            browser.devTools("Storage.clearDataForOrigin", Map.of("origin", url(host), "storageTypes", "all"));
            awaitServing(host);
        }
    }

    @Test
    void shouldTakeTheNewsAlongAndShowNothingAtTheOldAddressAfterASignOut() throws Exception {
        page.open(url(EAST));
        page.checkIn("Annabel");
        int paddle = page.paddle();
        String token = token();
        String rival = "r".repeat(43);
        awaitAnswer(WEST, "/bidders", null, "{\"name\":\"Mika\",\"token\":\"" + rival + "\"}", "201");
        bid(token, "1", 10_00);
        bid(token, "2", 10_00);
        bid(rival, "1", 20_00);
        page.awaitIn("region", "Message", "Outbid on Lamp");
        page.tap("Dismiss");
        page.awaitNoText("Outbid on Lamp");
        bid(rival, "2", 20_00);
        page.awaitIn("region", "Message", "Outbid on Vase");

        hosts.killNode(EAST);

        page.until("the page has moved", () -> page.address().startsWith(url(WEST)));
        page.awaitIn("region", "Message", "Outbid on Vase");
        page.tap("Dismiss");
        page.awaitNoText("Outbid on Vase");
        assertThat(page.announced() + page.text()).doesNotContain("Outbid on Lamp");

        openBill();
        signOut();
        page.awaitText("You are signed out");
        page.follow("about:blank");
        hosts.startNode(EAST);
        awaitServing(EAST);

        assertNextPersonSeesNothing(EAST, "Annabel", paddle);
    }

    @Test
    void shouldEndTheTokenAtTheOtherAddressBeforeConfirmingAnOfflineSignOut() throws Exception {
        page.open(url(EAST));
        page.checkIn("Bettina");
        int paddle = page.paddle();
        String eastToken = token();
        String code = openBill();
        page.follow(url(WEST));
        String westToken = "w".repeat(43);
        String signIn = "{\"paddle\":%d,\"shortCode\":\"%s\",\"token\":\"%s\"}".formatted(paddle, code, westToken);
        awaitAnswer(WEST, "/sign-ins", null, signIn, "201");
        page.follow(new WebLinks(url(WEST), "").signIn(westToken));
        openBill();
        hosts.connectPhone(false);

        signOut();
        page.awaitText("has not confirmed");
        hosts.connectPhone(true);
        page.awaitNoText("has not confirmed");

        assertThat(request(WEST, "/me", eastToken, null, "")).startsWith("401");
        awaitAnswer(EAST, "/me", eastToken, null, "401");
        assertNextPersonSeesNothing(EAST, "Bettina", paddle);
        page.signIn(paddle, code);
        page.awaitAnnounced("You are bidding as paddle " + paddle + " (Bettina)");
    }

    private void assertNextPersonSeesNothing(int host, String name, int paddle) throws Exception {
        browser.newTab();
        browser.devTools("Page.addScriptToEvaluateOnNewDocument", Map.of("source", KEEP_TEXTS));
        page.follow(url(host) + "/#view=bill");
        page.awaitText("This phone was signed out.");
        assertThat((String) page.script("return [...everShown].join() + JSON.stringify(localStorage)"))
                .doesNotContain(name)
                .doesNotContainPattern("(?i)paddle\\W*" + paddle);
    }

    private String token() {
        return (String) page.script("return JSON.parse(localStorage['gavel.session']).guest.token");
    }

    /** Returns the short code. */
    private String openBill() throws Exception {
        page.tap("link", "Paddle *");
        page.awaitText("With this code");
        return (String) page.script("return document.getElementById('short-code').textContent");
    }

    private void signOut() throws Exception {
        page.tap("Sign out");
        page.awaitIn("dialog", "Sign out?", "on all phones");
        page.tap("Sign out");
    }

    private void bid(String token, String lot, long cents) {
        String path = "/sales/" + SALE + "/lots/" + lot + "/bids";
        assertThat(awaitAnswer(EAST, path, token, "{\"amountCents\":" + cents + "}", "200"))
                .contains("accepted");
    }

    private void awaitServing(int host) {
        hosts.awaitWebServer(host);
        page.follow(url(host) + API + "/event");
        Eventually.USUALLY.sees(
                "host " + host + " lists both web nodes",
                () -> request(host, "/event", null, null, ""),
                event -> event.contains("\"connected\":true") && event.matches("(?s).*\"servers\":\\[[^]]+,.*"));
        awaitAnswer(host, "/sales/" + SALE, null, null, "200");
    }

    /** Repeats a request until it gets this status. */
    private String awaitAnswer(int host, String path, String token, String body, String status) {
        String key = UUID.randomUUID().toString();
        return Eventually.USUALLY.sees(
                path + " answers " + status,
                () -> request(host, path, token, body, key),
                answer -> answer.startsWith(status));
    }

    /** Returns the status and the body of the answer. */
    private String request(int host, String path, String token, String body, String key) {
        return (String) page.script(REQUEST, url(host) + API + path, token, key, body);
    }
}
