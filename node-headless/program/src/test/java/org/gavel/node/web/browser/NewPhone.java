package org.gavel.node.web.browser;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/** A browser with which a measurement opens the page for the first time. */
public final class NewPhone implements AutoCloseable {
    private final FaultyProxy server = new FaultyProxy("east.test", UnaryOperator.identity());
    private final Chromium browser = new Chromium(List.of(server), Device.USUAL);
    private final Page page = new Page(browser);

    public NewPhone() throws IOException {}

    /** Forgets everything that the browser has stored, and chooses the web node. */
    public void reset(String nodeUrl) throws Exception {
        server.reset(nodeUrl);
        browser.reset();
    }

    /** Opens the page, and returns when its list of lots shows this text. */
    public void showLots(String text) throws Exception {
        page.follow(server.url());
        page.until("the lots are offered", () -> page.clickIfShown("Look at the lots first"));
        page.awaitText(text);
    }

    @Override
    public void close() throws IOException {
        try (server) {
            browser.close();
        }
    }
}
