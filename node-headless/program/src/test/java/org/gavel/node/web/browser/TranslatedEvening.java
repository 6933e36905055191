package org.gavel.node.web.browser;

import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Locale;
import org.gavel.node.text.language.Languages;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.money.AmountFormat;
import org.openqa.selenium.Keys;

/** Leads a guest through the states that concern money, by the catalogue's words and Java's amounts. */
final class TranslatedEvening {
    private final SharedSale shared;
    private final Page page;
    private final Locale locale;
    private final PageTour.Visitor visitor;

    TranslatedEvening(SharedSale shared, String tag, PageTour.Visitor visitor) {
        this.shared = shared;
        this.visitor = visitor;
        page = shared.page;
        locale = Locale.forLanguageTag(tag);
    }

    void checkInAndWin() throws Exception {
        shared.setLanguage(locale.toLanguageTag());
        page.follow(shared.links().lot(shared.sale, shared.lot));
        page.type("textbox", text("yourName"), "Deniz " + shared.lot);
        at("check-in", text("checkIn.known"));
        page.tap(text("checkIn.action"));
        page.tap(text("bid.place", 10_00));
        page.awaitAnnounced(text("bid.accepted", 10_00));
        at("winning", text("standing.winning"));
        shared.rivalBids("amountCents", 999_00);
        at("outbid", text("bid.place", 1_000_00));
        page.tap(text("maximum.set"));
        page.type("textbox", text("maximum.field", 1_000_00), money(1_250_50));
        at("maximum", text("maximum.text"));
        page.tap(text("maximum.place", 1_250_50));
        page.awaitAnnounced(text("maximum.accepted", 1_250_50).replace("{{price}}", money(1_000_00)));
        at("maximum-set", text("maximum.own", 1_250_50));
        shared.venue.cluster.command(shared.sale, SaleWord.closeLots(shared.lot));
        at("won", text("item.soldFor"));
        page.awaitText(text("history.closed"));
        page.clickIfShown(text("page.dismiss"));
        page.script("document.getElementById('history').scrollIntoView({ block: 'center' })");
        at("history", text("history.byMaximum"));
        page.follow(shared.venue.east.url() + "/#view=bill");
        at("bill", Page.oneLine(new AmountFormat(locale).billed(1_100_00, "€")));
    }

    void answerQuestions() throws Exception {
        goTo(aLot("R" + shared.lot, "Vespa")
                .start(100_00)
                .increment(5_00)
                .reserve(900_00)
                .buyNow(2_000_00)
                .build());
        page.tap(text("buy.now").replace("{{price}}", money(2_000_00)));
        at("buy-now", text("buy.binding"));
        page.tap(text("page.cancel"));
        page.tap(text("bid.other"));
        page.type("textbox", text("bid.field", 100_00), "5k" + Keys.ENTER);
        at("other-amount", text("bid.text"));
        page.type(
                "textbox", text("bid.field", 100_00), (money(1_250_00).contains(",") ? "1.250" : "1,250") + Keys.ENTER);
        at(
                "ambiguous",
                text("amount.ambiguous")
                        .replace("{{large}}", "1250")
                        .replace("{{small}}", new AmountFormat(locale).number(1_25, "")));
        page.type("textbox", text("bid.field", 100_00), "150" + Keys.ENTER);
        at("below-reserve", text("news.belowReserve").replace("{{price}}", money(150_00)));
        page.tap(text("bid.place", 155_00));
        at("own-bid", text("bid.question", 155_00));
        page.tap(text("page.cancel"));
        page.tap(text("maximum.set"));
        page.type("textbox", text("maximum.field", 150_00), "300" + Keys.ENTER);
        at("maximum-below-reserve", text("maximum.below", 300_00));
        page.tap(text("page.dismiss"));
    }

    void buyTickets() throws Exception {
        LotTexts texts = LotTexts.of("Tombola", "").with(LotField.CATEGORY, "Gala");
        goTo(SaleLot.atFixedPrice("T" + shared.lot, texts, 20_00, 10));
        page.tap(text("buy.several"));
        page.type("textbox", text("buy.field").replace("{{most}}", "10"), "3");
        at("buy-several", money(60_00));
        shared.venue.expectStatus(404, "/sales/.*/bids");
        shared.venue.servers().forEach(FaultyProxy::dropAnswersToBids);
        page.tap(text("buy.number").replace("{{number}}", "3").replace("{{price}}", money(60_00)));
        page.awaitText(text("item.left_other").replace("{{count}}", "7"));
        page.script("const now = Date.now; Date.now = () => now() + 120000");
        at("unconfirmed", text("pending.text"));
        shared.venue.servers().forEach(FaultyProxy::recover);
        shared.venue.servers().forEach(FaultyProxy::dropConnections);
        page.awaitAnnounced(text("news.boughtText", 60_00));
        at("bought", text("standing.bought").replace("{{number}}", "3"));
        page.follow(shared.venue.east.url() + "/#view=bill");
        at("longer-bill", "3 × Tombola");
        page.tap("link", text("bill.lots"));
        page.tap(text("list.mine") + "*");
        at("list", "Vespa");
        page.find("combobox", text("list.category")).sendKeys("Gala");
        page.awaitNoText("Vespa");
    }

    private void goTo(SaleLot lot) throws Exception {
        shared.venue.cluster.command(shared.sale, SaleWord.lots(List.of(lot)));
        page.follow(shared.links().lot(shared.sale, lot.number()));
        page.until("no message is left", () -> !page.clickIfShown(text("page.dismiss")));
    }

    private void at(String state, String text) throws Exception {
        page.awaitText(text);
        page.until("no button is pale from a tap", () ->
                (Boolean) page.script("return !document.querySelector('button:active')"));
        visitor.visit(state, shared.venue);
    }

    private String text(String key) {
        return Page.oneLine(Languages.messages(locale.getLanguage()).get(key));
    }

    private String text(String key, long cents) {
        return text(key).replace("{{amount}}", money(cents));
    }

    private String money(long cents) {
        return Page.oneLine(new AmountFormat(locale).display(cents, "€"));
    }
}
