package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.text;

/** Renders the one-page poster that invites guests to bid from their phones. */
public final class ScanPoster {
    private static final String STYLE =
            """
            main{height:250mm;display:flex;flex-direction:column;align-items:center;justify-content:space-between;
            text-align:center;padding:6mm 0;overflow:hidden}
            .event{font-size:20pt;line-height:1.2;display:-webkit-box;-webkit-box-orient:vertical;overflow:hidden;
            -webkit-line-clamp:2}
            h1{font-size:60pt;font-weight:800;line-height:1.1}
            .code{width:125mm}
            ol{display:flex;gap:8mm;margin:0;padding:0;list-style:none;counter-reset:step;font-size:14pt}
            li{flex:1;counter-increment:step}
            li::before{content:counter(step);display:block;width:10mm;margin:0 auto 2mm;border:.5mm solid #111;
            border-radius:50%;font-weight:700;line-height:9mm}
            .typed{font-size:13pt}
            .typed b{font-size:17pt;color:#111}
            """;

    private ScanPoster() {}

    /**
     * Returns the document.
     *
     * @param title names the event, the sale or the lot, and may be empty
     * @param link what the QR code opens
     * @param address the address for guests who have to type it
     * @param joinCode the join code of a secured cluster, or an empty string
     */
    public static String html(String title, String link, String address, String joinCode) {
        String typed = "<p class=\"typed quiet\">Or open " + text("b", "", address)
                + (joinCode.isEmpty() ? "" : "<br>and enter the join code " + text("b", "", joinCode)) + "</p>";
        return PrintedPage.html(
                "Scan to bid",
                STYLE,
                "<main><div>" + text("p", "event quiet", title) + "<h1>Scan to bid</h1></div>" + PrintedPage.code(link)
                        + "<ol><li>Join the event's Wi-Fi.</li><li>Scan the code with your phone's camera.</li>"
                        + "<li>Type your name, and bid. You need no app.</li></ol>" + typed + "</main>\n");
    }
}
