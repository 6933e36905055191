package org.gavel.node.results;

import static org.gavel.node.results.PrintedPage.text;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.SignIn;

/**
 * Renders the numbered cards that guests hold up, two on a page. A sign-in code is on a stub that is torn off, because
 * anybody in the room could scan it from a raised card.
 */
public final class PaddleCards {
    private static final String STYLE =
            """
            .card{flex-direction:row;padding:0;text-align:center}
            .face,.stub{display:flex;flex-direction:column;justify-content:space-between;padding:8mm 6mm}
            .face{flex:1;min-width:0}
            .event{font-size:14pt;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
            .number{font-size:230pt;font-weight:800;line-height:80mm;white-space:nowrap}
            .number.wide{font-size:170pt}
            .name{font-size:20pt;font-weight:600;line-height:1.15;min-height:9mm}
            .blank{width:100mm;margin:0 auto;border-bottom:.3mm solid #888}
            .stub{flex:none;width:56mm;padding:4mm;border-left:.4mm dashed #111;font-size:9pt}
            .stub .code{width:42mm;margin:auto}
            .private{font-size:13pt;font-weight:800;letter-spacing:.12em;border:.5mm solid #111;margin-bottom:2mm}
            .short-code{font:700 17pt ui-monospace,Consolas,monospace;white-space:nowrap}
            .stub h2{margin-top:2mm;font-size:11pt;line-height:1.2}
            .with-stub .number{font-size:165pt}
            .with-stub .number.wide{font-size:125pt}
            """;
    private static final int LARGE_PADDLE_MAX = 999;

    private PaddleCards() {}

    /** One card. If the name is empty, the card has a line to write it on. */
    public record Card(int paddle, String name) {}

    /** Returns a card for every paddle of every guest, in ascending order. */
    public static List<Card> of(Ledger ledger) {
        return ledger.unmerged().guests().stream()
                .flatMap(guest -> guest.paddles().stream().map(paddle -> new Card(paddle, guest.name())))
                .sorted(Comparator.comparingInt(Card::paddle))
                .toList();
    }

    /** Returns the cards from one paddle to another, including those that no guest holds. */
    public static List<Card> of(Ledger ledger, int first, int last) {
        return IntStream.rangeClosed(first, last)
                .boxed()
                .flatMap(paddle -> ledger.unmerged().guests(paddle).isEmpty()
                        ? Stream.of(new Card(paddle, ""))
                        : ledger.unmerged().guests(paddle).stream().map(guest -> new Card(paddle, guest.name())))
                .toList();
    }

    /** Returns the document without sign-in codes. The event's title may be empty. */
    public static String html(GuestLanguage words, String eventTitle, List<Card> cards) {
        return html(words, eventTitle, cards, Map.of(), null);
    }

    /** Returns the document, with a stub on each card whose paddle has a sign-in. */
    static String html(
            GuestLanguage words, String eventTitle, List<Card> cards, Map<Integer, SignIn> signIns, WebLinks web) {
        StringBuilder body = new StringBuilder();
        for (Card card : cards) {
            SignIn signIn = signIns.get(card.paddle());
            body.append(signIn == null ? "<section class=\"card\">" : "<section class=\"card with-stub\">")
                    .append(face(words, eventTitle, card))
                    .append(signIn == null ? "" : stub(words, signIn, web))
                    .append("</section>\n");
        }
        return PrintedPage.html(words, words.text("print.paddles.title"), STYLE, body.toString());
    }

    private static String face(GuestLanguage words, String eventTitle, Card card) {
        return "<div class=\"face\">"
                + text("p", "event quiet", eventTitle.isEmpty() ? words.text("paddleWord") : eventTitle)
                + "<p class=\"" + (card.paddle() > LARGE_PADDLE_MAX ? "number wide" : "number") + "\">" + card.paddle()
                + "</p>" + (card.name().isEmpty() ? "<p class=\"name blank\"></p>" : text("p", "name", card.name()))
                + "</div>";
    }

    private static String stub(GuestLanguage words, SignIn signIn, WebLinks web) {
        return "<div class=\"stub\"><div><p class=\"private\">" + words.html("print.paddles.private") + "</p>"
                + "<p>" + words.html("print.paddles.tear") + "</p></div>"
                + "<div><h2>" + words.html("print.paddles.scan", "paddle", signIn.paddle()) + "</h2>"
                + PrintedPage.code(web.signIn(signIn.token()))
                + "<p>" + words.html("print.paddles.type") + "</p>" + text("p", "short-code", signIn.shortCode())
                + "</div>"
                + "<p class=\"quiet\">" + words.html("print.paddles.warning") + "</p></div>";
    }
}
