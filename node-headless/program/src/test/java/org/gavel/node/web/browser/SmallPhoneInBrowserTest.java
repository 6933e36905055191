package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the list and the bill of the real page on the narrowest phone. */
@Tag("release")
class SmallPhoneInBrowserTest extends SharedSale {
    private static final String PADDLE_IS_WHOLE =
            """
            const number = document.getElementById("bill-paddle");
            number.textContent = arguments[0];
            const text = document.createRange();
            text.selectNodeContents(number);
            const [line, ...more] = text.getClientRects();
            const card = number.closest(".card").getBoundingClientRect();
            const covers = (box) => box.left < line.right && box.top < line.bottom - line.height / 2;
            const due = document.querySelector("#bill-due strong");
            const isDueWhole = due.offsetHeight < 1.5 * parseFloat(getComputedStyle(due).lineHeight);
            return isDueWhole && !more.length && line.right <= card.right
              && !covers(document.querySelector("#bill-due p").getBoundingClientRect());
            """;

    private static final String BROKEN_AMOUNTS =
            """
            const broken = [];
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            for (let text; (text = texts.nextNode()); ) {
              const holder = text.parentElement;
              if (!/€\\d/.test(text.data) || !holder.checkVisibility() || holder.closest("[aria-live]")) continue;
              const range = new Range();
              range.selectNodeContents(text);
              const [line, ...more] = range.getClientRects();
              let fits = !more.length;
              for (let part = holder; part; part = part.parentElement) {
                const frame = part.getBoundingClientRect();
                fits &&= line.left >= frame.left - 1 && line.right <= Math.min(frame.right, arguments[0]) + 1;
              }
              if (!fits) broken.push(`${text.data} in #${holder.closest("[id]").id}`);
            }
            return broken.join(", ");
            """;

    @Override
    Device device() {
        return Device.SMALLEST;
    }

    @Test
    void shouldKeepThePaddlesNumberAndTheAmountWholeInLargeText() throws Exception {
        arriveAtLot("Anna");
        page.tap("Buy now*");
        page.tap("Buy for €500");
        page.awaitAnnounced("You bought " + title);
        page.tap("link", "Paddle *");
        page.awaitText("To pay so far");

        for (int percent = 100; percent <= 300; percent += 25) {
            page.script("document.documentElement.style.fontSize = arguments[0]", percent + "%");
            for (String paddle : List.of("501", "8888")) {
                Object whole = page.script(PADDLE_IS_WHOLE, paddle);
                assertThat(whole)
                        .as("paddle %s and the amount are whole at a text size of %d %%", paddle, percent)
                        .isEqualTo(true);
            }
        }
    }

    @Test
    void shouldNeverBreakAnAmount() throws Exception {
        venue.cluster.command(
                sale,
                SaleWord.lots(List.of(
                        SaleLot.takingBids("Y", LotTexts.of("Yacht", ""), 1_000_000_50, 1_000_00, 0, 1_250_000_50))));
        page.open(links().lot(sale, "Y"));
        page.checkIn("Cleo");
        page.tap("Buy now*");
        page.find("button", "Buy for*");
        assertAmountsAreWhole("question");
        page.tap("Cancel");
        page.tap("Bid €1,000,000.50");
        page.awaitAnnounced("You are winning Yacht");
        assertAmountsAreWhole("lot");
        venue.cluster.command(sale, SaleWord.closeLots("Y"));
        page.awaitAnnounced("You won Yacht");
        assertAmountsAreWhole("sold lot");
        page.tap("link", "Paddle *");
        page.awaitText("To pay so far");
        assertAmountsAreWhole("bill");
        page.open(venue.east.url());
        page.tap("Ended*");
        page.awaitText("Yacht");
        assertAmountsAreWhole("list");
    }

    private void assertAmountsAreWhole(String screen) {
        for (int pixels = 48; pixels >= 16; pixels -= 4) {
            venue.browser.devTools("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", pixels)));
            assertThat(page.script(BROKEN_AMOUNTS, Device.SMALLEST.width()))
                    .as("broken amounts on the %s with text of %d px", screen, pixels)
                    .isEqualTo("");
        }
    }

    @Test
    void shouldNameAWordThatCannotBePartOfAnAmount() throws Exception {
        arriveAtLot("Dora");

        page.bidOtherAmount("2 mille");

        page.awaitText("“mille” cannot be part of the amount.");
    }

    @Test
    void shouldSayThatTheCategoryHidesWhatTheSearchFinds() throws Exception {
        LotTexts wine = LotTexts.of("Claret", "").with(LotField.CATEGORY, "Wine");
        venue.cluster.command(sale, SaleWord.lots(List.of(SaleLot.takingBids("W", wine, 10_00, 1_00, 0, 0))));
        page.open(venue.east.url());
        page.checkIn("Ben");
        page.awaitText("Claret");
        page.script("const box = document.getElementById('category'); box.value = 'Wine'; box.onchange()");

        page.type("searchbox", "Search*", "teapot");
        page.awaitText("No lot in this category matches. Choose “All categories”");

        page.type("searchbox", "Search*", "zeppelin");
        page.awaitText("No lot matches your search.");
    }
}
