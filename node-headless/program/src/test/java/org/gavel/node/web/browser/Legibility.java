package org.gavel.node.web.browser;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Finds what keeps a guest from reading the page. Each method returns an empty string if it finds nothing. */
final class Legibility {
    private static final String CUT_WORDS =
            """
            const [selector, width] = arguments;
            const cut = [];
            const texts = document.createTreeWalker(document.querySelector(selector), NodeFilter.SHOW_TEXT);
            for (let text; (text = texts.nextNode()); ) {
              if (!text.parentElement.checkVisibility() || text.parentElement.closest("[aria-live]")) continue;
              for (const word of text.data.matchAll(/[^ \\n/–-]+/g)) {
                const range = new Range();
                range.setStart(text, word.index);
                range.setEnd(text, word.index + word[0].length);
                const box = range.getBoundingClientRect();
                let fits = range.getClientRects().length === 1 && box.left >= 0 && box.right <= width;
                for (let part = text.parentElement; part; part = part.parentElement) {
                  const frame = part.getBoundingClientRect();
                  const clips = getComputedStyle(part).overflowY === "hidden";
                  fits &&= box.right <= frame.right + 1 && !(clips && box.top + box.height / 2 > frame.bottom);
                }
                if (!fits) cut.push(word[0]);
              }
            }
            const pen = document.createElement("canvas").getContext("2d");
            for (const select of document.querySelectorAll(selector + " select")) {
              const style = getComputedStyle(select);
              const room = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
              const label = select.selectedOptions[0]?.text;
              pen.font = style.font;
              if (select.checkVisibility() && pen.measureText(label).width > room + 1) cut.push(label);
            }
            return cut.join(" ");
            """;
    private static final String VIOLATIONS =
            """
            return axe.run({ preload: false, resultTypes: ["violations"] }).then(({ violations }) =>
              violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target)}`).join("; "));
            """;

    private Legibility() {}

    /** Lists the words within an element that are clipped, split or outside the narrowest screen. */
    static String cutWords(Page page, String selector) {
        return (String) page.script(CUT_WORDS, selector, Device.SMALLEST.width());
    }

    /** Lists the findings of axe-core. */
    static String violations(Page page) throws IOException {
        if ((Boolean) page.script("return !window.axe")) {
            try (InputStream script = Legibility.class.getResourceAsStream("/axe.min.js")) {
                page.script(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return (String) page.script(VIOLATIONS);
    }
}
