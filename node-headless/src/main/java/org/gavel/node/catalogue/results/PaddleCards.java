package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.ledger.Ledger;

/** Renders the numbered cards that guests hold up, two on a page. */
public final class PaddleCards {
    private static final String STYLE =
            """
            .card{text-align:center;justify-content:space-between;padding:8mm 6mm}
            .event{font-size:14pt;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
            .number{font-size:230pt;font-weight:800;line-height:80mm;white-space:nowrap}
            .number.wide{font-size:170pt}
            .name{font-size:20pt;font-weight:600;line-height:1.15;min-height:9mm}
            .blank{width:100mm;margin:0 auto;border-bottom:.3mm solid #888}
            """;
    private static final int LARGE_PADDLE_MAX = 999;

    private PaddleCards() {}

    /** One card. If the name is empty, the card has a line to write it on. */
    public record Card(int paddle, String name) {}

    /** Returns a card for every paddle of every guest, in ascending order. */
    public static List<Card> of(Ledger ledger) {
        return ledger.guests().stream()
                .flatMap(guest -> guest.paddles().stream().map(paddle -> new Card(paddle, guest.name())))
                .sorted(Comparator.comparingInt(Card::paddle))
                .toList();
    }

    /** Returns the cards from one paddle to another, including those that no guest holds. */
    public static List<Card> of(Ledger ledger, int first, int last) {
        return IntStream.rangeClosed(first, last)
                .boxed()
                .flatMap(paddle -> ledger.guests(paddle).isEmpty()
                        ? Stream.of(new Card(paddle, ""))
                        : ledger.guests(paddle).stream().map(guest -> new Card(paddle, guest.name())))
                .toList();
    }

    /** Returns the document. The event's title may be empty. */
    public static String html(String eventTitle, List<Card> cards) {
        StringBuilder body = new StringBuilder();
        for (Card card : cards) {
            body.append("<section class=\"card\"><p class=\"event quiet\">")
                    .append(PrintedPage.isolated(eventTitle.isEmpty() ? "Paddle" : eventTitle))
                    .append(
                            card.paddle() > LARGE_PADDLE_MAX
                                    ? "</p><p class=\"number wide\">"
                                    : "</p><p class=\"number\">")
                    .append(card.paddle())
                    .append("</p>")
                    .append(card.name().isEmpty() ? "<p class=\"name blank\"></p>" : text("p", "name", card.name()))
                    .append("</section>\n");
        }
        return PrintedPage.html("Paddle cards", STYLE, body.toString());
    }
}
