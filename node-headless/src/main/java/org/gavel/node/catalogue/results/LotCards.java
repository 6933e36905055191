package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.math.BigDecimal;
import java.util.List;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;

/** Renders the cards that stand beside the lots, two on a page. A card never shows a reserve or a bid. */
public final class LotCards {
    /** A longer title is set in smaller type, so that the description keeps its room. */
    private static final int LARGE_TITLE_CHARS_MAX = 40;

    private static final String STYLE =
            """
            header{display:flex;justify-content:space-between;align-items:baseline;gap:8mm;
            border-bottom:.6mm solid #111;padding-bottom:2mm}
            .number{font-size:40pt;font-weight:800;line-height:1;white-space:nowrap}
            .number span{font-size:16pt;font-weight:600}
            .event{text-align:right}
            .event,.description,.seller,h1{display:-webkit-box;-webkit-box-orient:vertical;overflow:hidden}
            .event,.seller{-webkit-line-clamp:2}
            h1{font-size:26pt;line-height:1.2;margin:6mm 0 3mm;flex:none;-webkit-line-clamp:4}
            h1.long{font-size:16pt}
            .description{font-size:12pt;-webkit-line-clamp:6}
            .long+.description{-webkit-line-clamp:5}
            footer{display:flex;justify-content:space-between;align-items:flex-end;gap:8mm;margin-top:auto}
            .price{margin-left:auto;text-align:right;flex:none}
            .amount{font-size:24pt;font-weight:700;line-height:1.15}
            .seller{font-size:13pt}
            """;

    private LotCards() {}

    /** Returns the lots that get a card, which are all but the withdrawn ones. */
    public static List<LotInfo> lots(SaleInfo sale) {
        return sale.lots().stream()
                .filter(lot -> !lot.state().equals("withdrawn"))
                .toList();
    }

    /** Returns the document. The event's title may be empty. */
    public static String html(String eventTitle, List<SaleInfo> sales) {
        StringBuilder cards = new StringBuilder();
        sales.forEach(sale -> lots(sale).forEach(lot -> cards.append(card(eventTitle, sale, lot))));
        return PrintedPage.html("Lot cards", STYLE, cards.toString());
    }

    private static String card(String eventTitle, SaleInfo sale, LotInfo lot) {
        String event = eventTitle.isEmpty() || eventTitle.equals(sale.title())
                ? sale.title()
                : eventTitle + " · " + sale.title();
        return "<section class=\"card\"><header><p class=\"number\"><span>Lot</span> "
                + PrintedPage.isolated(lot.lot()) + "</p>" + text("p", "event quiet", event) + "</header>"
                + text("h1", lot.title().length() > LARGE_TITLE_CHARS_MAX ? "long" : "", lot.title())
                + text("p", "description", lot.description())
                + "<footer>" + seller(lot) + startPrice(sale, lot) + "</footer></section>\n";
    }

    private static String seller(LotInfo lot) {
        return lot.seller() == null
                ? ""
                : "<div><p class=\"label\">From</p>" + text("p", "seller", lot.seller()) + "</div>";
    }

    /** Clients know a lot's start price only until its first bid. */
    private static String startPrice(SaleInfo sale, LotInfo lot) {
        if (lot.bids() > 0 || lot.priceCents() == 0) {
            return "";
        }
        String premium = sale.premiumPermille() == 0
                ? ""
                : "plus "
                        + BigDecimal.valueOf(sale.premiumPermille(), 1)
                                .stripTrailingZeros()
                                .toPlainString() + "% buyer's premium";
        return "<div class=\"price\"><p class=\"label\">Start price</p>"
                + text("p", "amount", Amount.format(lot.priceCents(), sale.currency()))
                + text("p", "quiet", premium) + "</div>";
    }
}
