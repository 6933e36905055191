package org.gavel.node.results;

import static org.gavel.node.results.PrintedPage.text;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.SellerNames;

/** Renders the cards that stand beside the lots, two on a page. A card never shows a reserve or a bid. */
public final class LotCards {
    /** A longer title is set in smaller type, so that the description keeps its room. */
    private static final int LARGE_TITLE_CHARS_MAX = 40;

    private static final int LARGE_TITLE_BESIDE_PHOTO_CHARS_MAX = 26;

    private static final String STYLE =
            """
            header{display:flex;justify-content:space-between;align-items:baseline;gap:8mm;
            border-bottom:.6mm solid #111;padding-bottom:2mm}
            .number{font-size:16pt;font-weight:600;line-height:1;white-space:nowrap}
            .number bdi{font-size:40pt;font-weight:800}
            .event{text-align:right}
            .event,.description,.seller,h1{display:-webkit-box;-webkit-box-orient:vertical;overflow:hidden}
            .event,.seller{-webkit-line-clamp:2}
            .body{flex:1;min-height:0;display:flex;gap:6mm;margin:4mm 0 2mm}
            .body div{flex:1;min-width:0}
            .body img{flex:none;max-width:68mm;height:100%;object-fit:contain;object-position:top right}
            h1{font-size:24pt;line-height:1.15;margin-bottom:2mm;-webkit-line-clamp:3}
            h1.long{font-size:15pt}
            .description{font-size:11pt;line-height:1.25;-webkit-line-clamp:6}
            footer{display:flex;align-items:flex-end;gap:7mm}
            .facts{flex:1;min-width:0}
            .prices{text-align:right;flex:none}
            p+.label{margin-top:2mm}
            .amount{font-size:22pt;font-weight:700;line-height:1.1}
            .seller,.value{font-size:13pt;line-height:1.2}
            .value{font-weight:600}
            .scan{flex:none;width:34mm;margin:0 -3mm -3mm;text-align:center;font-size:8pt;line-height:1.1}
            .card{padding:7mm 11mm}
            """;

    private final GuestLanguage words;
    private final SellerNames sellers;
    private final Optional<WebLinks> web;
    private final BiFunction<SaleInfo, LotInfo, Optional<String>> photos;

    /**
     * @param web the links for the QR codes, if the cards get any
     * @param photos gives the URL of a lot's photo
     */
    LotCards(
            GuestLanguage words,
            SellerNames sellers,
            Optional<WebLinks> web,
            BiFunction<SaleInfo, LotInfo, Optional<String>> photos) {
        this.words = words;
        this.sellers = sellers;
        this.web = web;
        this.photos = photos;
    }

    /** Returns the lots that get a card, which are all but the withdrawn ones. */
    public static List<LotInfo> lots(SaleInfo sale) {
        return sale.lots().stream()
                .filter(lot -> lot.phase() != LotPhase.WITHDRAWN)
                .toList();
    }

    /** Returns the document. The event's title may be empty. */
    String html(String eventTitle, List<SaleInfo> sales) {
        String cards = sales.stream()
                .flatMap(sale -> lots(sale).stream().map(lot -> card(eventTitle, sale, lot)))
                .collect(Collectors.joining());
        return PrintedPage.html(words, words.text("print.lots.title"), STYLE, cards);
    }

    private String card(String eventTitle, SaleInfo sale, LotInfo lot) {
        String event = eventTitle.isEmpty() || eventTitle.equals(sale.title())
                ? sale.title()
                : eventTitle + " · " + sale.title();
        Optional<String> photo = photos.apply(sale, lot);
        int largeChars = photo.isPresent() ? LARGE_TITLE_BESIDE_PHOTO_CHARS_MAX : LARGE_TITLE_CHARS_MAX;
        return "<section class=\"card\"><header><p class=\"number\">"
                + words.html("lot", "lot", PrintedPage.isolated(lot.lot()))
                + "</p>" + text("p", "event quiet", event) + "</header><div class=\"body\"><div>"
                + text("h1", lot.title().length() > largeChars ? "long" : "", lot.title())
                + text("p", "description", lot.description()) + "</div>"
                + photo.map(url -> "<img alt=\"\" src=\"" + url + "\">").orElse("")
                + "</div><footer>" + scan(sale, lot) + facts(sale, lot) + prices(sale, lot) + "</footer></section>\n";
    }

    private String scan(SaleInfo sale, LotInfo lot) {
        return web.map(links -> "<div class=\"scan\">" + PrintedPage.code(links.lot(sale.saleId(), lot.lot()))
                        + text("p", "", words.text(lot.hasFixedPrice() ? "print.scanToBuy" : "print.scanToBid"))
                        + "</div>")
                .orElse("");
    }

    private String facts(SaleInfo sale, LotInfo lot) {
        String value = lot.amounts().valueCents() == null
                ? ""
                : PrintedPage.label(words, "statedValue")
                        + text(
                                "p",
                                "value",
                                words.amounts().display(lot.amounts().valueCents(), sale.currency()));
        String name = sellers.forGuests(lot.texts().get(LotField.SELLER));
        String seller = name.isEmpty() ? "" : PrintedPage.label(words, "print.lots.from") + text("p", "seller", name);
        return "<div class=\"facts\">" + value + seller + "</div>";
    }

    /** Clients know a lot's start price only until its first bid, and its buy-now price while it is offered. */
    private String prices(SaleInfo sale, LotInfo lot) {
        if (lot.fixedPrice() != null) {
            return "<div class=\"prices\">" + price("price", lot.fixedPrice().priceCents(), sale) + "</div>";
        }
        String prices = price("startPrice", lot.bids() > 0 ? 0 : lot.priceCents(), sale)
                + price(
                        "buyNow",
                        lot.amounts().buyNowCents() == null ? 0 : lot.amounts().buyNowCents(),
                        sale);
        if (prices.isEmpty()) {
            return "";
        }
        String premium = sale.premiumPermille() == 0
                ? ""
                : words.text("print.lots.premium", "percent", words.percent(sale.premiumPermille()));
        return "<div class=\"prices\">" + prices + text("p", "quiet", premium) + "</div>";
    }

    private String price(String key, long cents, SaleInfo sale) {
        return cents == 0
                ? ""
                : PrintedPage.label(words, key)
                        + text("p", "amount", words.amounts().display(cents, sale.currency()));
    }
}
