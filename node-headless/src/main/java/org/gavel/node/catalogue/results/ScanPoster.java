package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/**
 * The one-page poster that invites guests to bid from their phones.
 *
 * @param eventTitle may be empty
 * @param subject the sale or the lot that the code opens, or an empty string for the whole event
 * @param directory has the name of the Wi-Fi and the join code
 */
public record ScanPoster(String eventTitle, String subject, WebDirectory directory) {
    private static final String STYLE =
            """
            main{height:250mm;display:flex;flex-direction:column;align-items:center;justify-content:space-between;
            text-align:center;padding:6mm 0;overflow:hidden}
            .event{font-size:20pt;line-height:1.2;display:-webkit-box;-webkit-box-orient:vertical;overflow:hidden;
            -webkit-line-clamp:2}
            h1{font-size:60pt;font-weight:800;line-height:1.1}
            .code{width:115mm}
            ol{display:flex;gap:8mm;margin:0;padding:0;list-style:none;counter-reset:step;font-size:14pt}
            li{flex:1;min-width:0;overflow-wrap:anywhere;counter-increment:step}
            li::before{content:counter(step);display:block;width:10mm;margin:0 auto 2mm;border:.5mm solid #111;
            border-radius:50%;font-weight:700;line-height:9mm}
            .typed{font-size:13pt}
            .typed b{font-size:16pt;white-space:nowrap;color:#111}
            """;

    /**
     * Returns the document.
     *
     * @param link what the QR code opens
     * @param address the address for guests who have to type it
     * @param candidates the addresses of which one on another computer becomes the spare one
     */
    public String html(String link, String address, List<String> candidates) {
        String wifi = directory.event().get(EventField.WIFI);
        String joinCode = directory.joinCode();
        String spare = spare(link, candidates)
                .map(url -> "<br>If that does not answer, try " + text("b", "", url))
                .orElse("");
        return PrintedPage.html(
                "Scan to bid",
                STYLE,
                "<main><div>" + text("p", "event", eventTitle) + "<h1>Scan to bid</h1>"
                        + (subject.isEmpty() ? "" : text("p", "event quiet", subject)) + "</div>"
                        + PrintedPage.code(link)
                        + "<ol><li>"
                        + (wifi.isEmpty() ? "Join the event's Wi-Fi." : "Join the Wi-Fi<br>" + text("b", "", wifi))
                        + "</li><li>Scan the code with the <b>Camera app</b>. Other scanners may forget your paddle.</li>"
                        + "<li>Type your name, or the paddle and short code from your card.</li></ol>"
                        + "<p class=\"typed quiet\">Or open " + text("b", "", address)
                        + (joinCode.isEmpty() ? "" : "<br>The join code is " + text("b", "", joinCode)) + spare
                        + "</p></main>\n");
    }

    /** Another node on the same computer would fail together with the first. */
    private static Optional<String> spare(String link, List<String> candidates) {
        return candidates.stream()
                .filter(url -> !Objects.equals(
                        URI.create(url).getHost(), URI.create(link).getHost()))
                .filter(url -> !new WebLinks(url, "").isLoopback())
                .findFirst();
    }
}
