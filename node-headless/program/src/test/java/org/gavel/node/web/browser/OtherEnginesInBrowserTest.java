package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;

/** Takes a guest from check-in to the bill in the engines that the other browser tests do not use. */
@Tag("release")
class OtherEnginesInBrowserTest {
    /** Good news disappears after a few seconds, so the page itself notes each message while it is visible. */
    private static final String RECORD_MESSAGES =
            """
            window.shownMessages = "";
            const title = document.getElementById("message-title");
            new MutationObserver(() => {
              if (title.getClientRects().length) window.shownMessages += title.textContent + "\\n";
            }).observe(document.getElementById("message"), {
              attributes: true, characterData: true, childList: true, subtree: true,
            });
            """;

    private RemoteWebDriver page;

    @ParameterizedTest
    @EnumSource
    void shouldCheckInBidAndSeeTheResult(OtherBrowser.Engine engine, @TempDir Path home) throws Exception {
        engine.assumeInstalled();
        try (WebCluster cluster = new WebCluster(WebCluster.NODES_FOR_ONE_SALE, 1);
                FaultyProxy server = new FaultyProxy("east.test", response -> response);
                OtherBrowser browser = new OtherBrowser()) {
            server.reset(cluster.node(0).url());
            String sale = cluster.startSale(
                    new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 100, "€", Steps.USUAL),
                    List.of(aLot("1", "Lamp").start(10_00).increment(1_00).build()));
            page = browser.start(engine, server, home);
            page.manage().window().setSize(new Dimension(Device.USUAL.width(), Device.USUAL.height()));
            page.get(new WebLinks(server.url(), "").lot(sale, "1"));
            assertThat(page.executeScript("return isSecureContext"))
                    .as("a phone has no secure context")
                    .isEqualTo(false);

            shown("name", "").sendKeys("Anna");
            shown("check-in-submit", "Check in").click();
            shown("bid", "Bid €10").click();
            shown("lot-badge", "Winning");

            page.executeScript(RECORD_MESSAGES);
            cluster.command(sale, SaleWord.closeLots("1"));
            Eventually.USUALLY.sees(
                    "the message about the win",
                    () -> (String) page.executeScript("return window.shownMessages"),
                    messages -> messages.contains("You won Lamp"));
            shown("paddle", "Paddle").click();
            shown("bill", "€11.00");
        }
    }

    /** Waits until the element with this ID is visible, has this text and is past the guard against double taps. */
    private WebElement shown(String id, String text) throws Exception {
        WebElement element = page.findElement(By.id(id));
        try {
            Eventually.USUALLY.holds(
                    id + " shows '" + text + "'",
                    () -> element.isDisplayed()
                            && element.getText().contains(text)
                            && !"true".equals(element.getDomAttribute("aria-disabled")));
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    timeout.getMessage() + "\nText: " + page.executeScript("return document.body.innerText"), timeout);
        }
        return element;
    }
}
