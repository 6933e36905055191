package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Test;

/** Reads the list and the bill of the real page on the narrowest phone. */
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
