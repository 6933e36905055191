package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.BiFunction;
import org.gavel.protocol.auction.LotPhase;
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
            .prices{margin-left:auto;text-align:right;flex:none}
            .amount+.label{margin-top:2mm}
            .amount{font-size:24pt;font-weight:700;line-height:1.15}
            .from{margin-right:auto}
            .seller{font-size:13pt}
            .scan{flex:none;width:38mm;margin:0 -3mm -3mm;text-align:center}
            .tall-footer{padding-bottom:8mm}
            .tall-footer footer{gap:7mm}
            .tall-footer h1{margin:4mm 0 2mm;-webkit-line-clamp:2}
            .tall-footer h1.long{-webkit-line-clamp:3}
            .tall-footer .description{-webkit-line-clamp:4}
            """;

    private LotCards() {}

    /** Returns the lots that get a card, which are all but the withdrawn ones. */
    public static List<LotInfo> lots(SaleInfo sale) {
        return sale.lots().stream()
                .filter(lot -> lot.phase() != LotPhase.WITHDRAWN)
                .toList();
    }

    /** Returns the document without QR codes. The event's title may be empty. */
    public static String html(String eventTitle, List<SaleInfo> sales) {
        return html(eventTitle, sales, (sale, lot) -> null);
    }

    /** Returns the document, with a QR code on each card for which the function gives a link. */
    static String html(String eventTitle, List<SaleInfo> sales, BiFunction<SaleInfo, LotInfo, String> links) {
        StringBuilder cards = new StringBuilder();
        sales.forEach(
                sale -> lots(sale).forEach(lot -> cards.append(card(eventTitle, sale, lot, links.apply(sale, lot)))));
        return PrintedPage.html("Lot cards", STYLE, cards.toString());
    }

    private static String card(String eventTitle, SaleInfo sale, LotInfo lot, String link) {
        String event = eventTitle.isEmpty() || eventTitle.equals(sale.title())
                ? sale.title()
                : eventTitle + " · " + sale.title();
        return "<section class=\"card" + (link == null && lot.buyNowCents() == null ? "" : " tall-footer")
                + "\"><header><p class=\"number\"><span>Lot</span> "
                + PrintedPage.isolated(lot.lot()) + "</p>" + text("p", "event quiet", event) + "</header>"
                + text("h1", lot.title().length() > LARGE_TITLE_CHARS_MAX ? "long" : "", lot.title())
                + text("p", "description", lot.description())
                + "<footer>" + scan(link) + seller(lot) + prices(sale, lot) + "</footer></section>\n";
    }

    private static String scan(String link) {
        return link == null
                ? ""
                : "<div class=\"scan\">" + PrintedPage.code(link) + "<p class=\"label\">Scan to bid</p></div>";
    }

    private static String seller(LotInfo lot) {
        return lot.seller() == null
                ? ""
                : "<div class=\"from\"><p class=\"label\">From</p>" + text("p", "seller", lot.seller()) + "</div>";
    }

    /** Clients know a lot's start price only until its first bid, and its buy-now price while it is offered. */
    private static String prices(SaleInfo sale, LotInfo lot) {
        if (lot.fixedPrice() != null) {
            return "<div class=\"prices\">" + price("Price", lot.fixedPrice().priceCents(), sale) + "</div>";
        }
        String prices = price("Start price", lot.bids() > 0 ? 0 : lot.priceCents(), sale)
                + price("Buy now", lot.buyNowCents() == null ? 0 : lot.buyNowCents(), sale);
        if (prices.isEmpty()) {
            return "";
        }
        String premium = sale.premiumPermille() == 0
                ? ""
                : "plus "
                        + BigDecimal.valueOf(sale.premiumPermille(), 1)
                                .stripTrailingZeros()
                                .toPlainString() + "% buyer's premium";
        return "<div class=\"prices\">" + prices + text("p", "quiet", premium) + "</div>";
    }

    private static String price(String label, long cents, SaleInfo sale) {
        return cents == 0
                ? ""
                : "<p class=\"label\">" + label + "</p>" + text("p", "amount", Amount.format(cents, sale.currency()));
    }
}
