package org.gavel.node.web.browser;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;

/**
 * Measures in Chromium how long a guest waits when the machine that serves the page is unplugged. The browser's own
 * clock times what the page shows. The build does not run this class.
 */
class UnpluggedServerMeasurement extends SharedSale {
    private static final int RUNS = 5;
    /** Notes when each of the given texts first appears, in ms after the last click or else after this script. */
    private static final String STOPWATCH =
            """
            let startMs = performance.now();
            addEventListener("click", () => (startMs = performance.now()), true);
            window.shownAfterMs = {};
            new MutationObserver(() => {
              for (const text of arguments) {
                if (document.body.innerText.replace(/\\s+/g, " ").includes(text)) {
                  shownAfterMs[text] ??= Math.round(performance.now() - startMs);
                }
              }
            }).observe(document.body, { subtree: true, childList: true, characterData: true });
            """;

    private final List<Long> answersMs = new ArrayList<>();
    private final List<Long> ownPricesMs = new ArrayList<>();
    private final List<Long> rivalPricesMs = new ArrayList<>();

    @RepeatedTest(RUNS)
    void whileBidding() throws Exception {
        arriveThroughEast("Bidder " + lot);
        page.script(STOPWATCH, "was accepted", "Current bid €10");
        venue.east.fallSilent();
        page.tap("Bid €10");
        answersMs.add(awaitShown("was accepted"));
        ownPricesMs.add(awaitShown("Current bid €10"));
        assertBids("Bidder " + lot + " 1000");
    }

    /** The machine goes just after it has sent a price, which is the worst moment, since no beat is due yet. */
    @RepeatedTest(RUNS)
    void whileWatching() throws Exception {
        arriveThroughEast("Watcher " + lot);
        // An open dialog keeps the page at its address, and so keeps the stopwatch.
        page.tap("Other amount");
        rivalBids("amountCents", 20_00);
        page.awaitText("Current bid €20");
        page.script(STOPWATCH, "Current bid €25");
        venue.east.fallSilent();
        rivalBids("amountCents", 25_00);
        rivalPricesMs.add(awaitShown("Current bid €25"));
    }

    private void arriveThroughEast(String name) throws Exception {
        venue.west.die();
        arriveAtLot(name);
        page.find("button", "Bid €10");
        venue.west.recover();
    }

    private long awaitShown(String text) throws Exception {
        page.until("the page shows " + text, () -> page.script("return shownAfterMs[arguments[0]]", text) != null);
        return (Long) page.script("return shownAfterMs[arguments[0]]", text);
    }

    @AfterAll
    void print() {
        print("from the tap to the answer", answersMs);
        print("from the tap to the new price", ownPricesMs);
        print("from the unplugging to a rival's price, without a tap", rivalPricesMs);
    }

    private static void print(String what, List<Long> ms) {
        System.out.println(what + ": " + ms.stream().sorted().toList() + " ms");
    }
}
