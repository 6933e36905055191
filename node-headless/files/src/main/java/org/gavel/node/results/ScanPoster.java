package org.gavel.node.results;

import static org.gavel.node.results.PrintedPage.text;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/**
 * The one-page poster that invites guests to bid from their phones.
 *
 * @param eventTitle may be empty
 * @param subject the sale or the lot that the code opens, or an empty string for the whole event
 * @param directory has the name of the Wi-Fi and the join code
 * @param wifiCode a second code, which joins the Wi-Fi
 */
public record ScanPoster(
        GuestLanguage words, String eventTitle, String subject, WebDirectory directory, Optional<WifiCode> wifiCode) {
    private static final String STYLE =
            """
            main{height:250mm;display:flex;flex-direction:column;align-items:center;justify-content:space-between;
            text-align:center;gap:4mm;overflow:hidden}
            .event{font-size:20pt;line-height:1.2;display:-webkit-box;-webkit-box-orient:vertical;overflow:hidden;
            -webkit-line-clamp:2}
            h1{font-size:40pt;font-weight:800;line-height:1.1}
            main>.code{flex:0 1 115mm;min-height:0}
            main>.code svg{height:100%}
            li .code{width:34mm;margin:auto}
            ol{display:flex;gap:8mm;margin:0;padding:0;list-style:none;counter-reset:step;font-size:13pt}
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
        String joinCode = directory.joinCode();
        String spare = spare(link, candidates)
                .map(url -> "<br>" + words.html("print.poster.spare", "address", text("b", "", url)))
                .orElse("");
        return PrintedPage.html(
                words,
                words.text("print.scanToBid"),
                STYLE,
                "<main><div>" + text("p", "event", eventTitle) + "<h1>" + words.html("print.scanToBid") + "</h1>"
                        + text("p", "event quiet", subject) + "</div>" + PrintedPage.code(link)
                        + "<ol><li>" + wifi() + "</li><li>" + words.html("print.poster.scan") + "</li><li>"
                        + words.html("print.poster.type") + "</li></ol>"
                        + text("p", "typed", words.text("print.poster.noInternet"))
                        + "<p class=\"typed quiet\">"
                        + words.html("print.poster.open", "address", text("b", "", address))
                        + (joinCode.isEmpty()
                                ? ""
                                : "<br>" + words.html("print.poster.joinCode", "code", text("b", "", joinCode)))
                        + spare
                        + "</p></main>\n");
    }

    private String wifi() {
        String name = directory.event().get(EventField.WIFI);
        if (name.isEmpty()) {
            return words.html("print.poster.anyWifi");
        }
        return words.html("print.poster.wifi", "name", text("b", "", name))
                + wifiCode.map(code -> PrintedPage.code(code.content())).orElse("")
                + wifiCode.map(WifiCode::password)
                        .filter(password -> !password.isEmpty())
                        .map(password -> words.html("print.poster.password", "password", text("b", "", password)))
                        .orElse("");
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
