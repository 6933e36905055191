package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.web.Phone;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.testing.Eventually;

/** Leads one guest through an evening on a real cluster, and stops at every state of the page. */
final class PageTour {
    private static final long MINUTE_MS = 60_000;
    private static final String LONG_WORD = "Donaudampfschifffahrtsgesellschaftskapitänsmütze";
    private static final List<SaleLot> LOTS = List.of(
            aLot("1", "Seascape in oils")
                    .description("Framed, 60 × 40 cm.")
                    .start(120_00)
                    .increment(5_00)
                    .build(),
            aLot("2", "Three cookbooks")
                    .start(15_00)
                    .increment(5_00)
                    .buyNow(35_00)
                    .build(),
            aLot("3", "Mantel clock")
                    .description("Walnut case, about 1930. The key is included.")
                    .start(40_00)
                    .increment(5_00)
                    .build(),
            aLot("4", "Film camera")
                    .description("With a 50 mm lens.")
                    .start(85_00)
                    .increment(5_00)
                    .seller("The photo club")
                    .buyNow(300_00)
                    .build(),
            aLot("5", "Stoneware teapot").start(20_00).increment(5_00).build(),
            aLot("6", "City bicycle")
                    .description("Three gears, new tyres.")
                    .start(140_00)
                    .increment(10_00)
                    .reserve(200_00)
                    .build(),
            aLot("7", "Banker’s lamp").start(40_00).increment(5_00).build(),
            aLot("8", "Jazz records").start(35_00).increment(5_00).build());

    /** Matches what the organiser and the guests type during the tour. */
    static final Pattern USERS_TEXTS = Pattern.compile(Stream.concat(
                    LOTS.stream()
                            .flatMap(lot -> lot.texts().byField().values().stream())
                            .filter(text -> !text.isEmpty())
                            .map(Pattern::quote),
                    Stream.of(
                            "School fundraiser|Hillside Spring Evening|Pay at the desk, or at|Mika|Sam Lee|W{9,}",
                            "Donau\\p{L}+|with its original .* captain|123456789abc|Pizza party ticket|On 14 June",
                            "Grand finale|Dinner for two|Balloon ride",
                            "Banker's lamp|Brass foot, green glass shade, rewired"))
            .collect(Collectors.joining("|")));

    /** Looks at the page while it is in a state. */
    interface Visitor {
        void visit(String state, Venue venue) throws Exception;
    }

    private final Venue venue;
    private final Page page;
    private final GavelClient clerk;
    private final Visitor visitor;
    private String sale;
    private Phone rival;
    private int paddle;

    private PageTour(Venue venue, Visitor visitor) {
        this.venue = venue;
        this.visitor = visitor;
        page = venue.page;
        clerk = venue.cluster.clerk();
    }

    /** Takes the tour on this phone. The lots' pictures are written to the empty folder. */
    static void take(Device device, Path folder, Visitor visitor) throws Exception {
        take(device, folder, "", visitor);
    }

    /** Takes the tour with a script that runs before the page's own. */
    static void take(Device device, Path folder, String script, Visitor visitor) throws Exception {
        try (Venue venue = new Venue(null, device)) {
            PageTour tour = new PageTour(venue, visitor);
            tour.open(script);
            tour.arrive(folder);
            tour.bid();
            tour.lookAround();
            tour.meetLongTexts();
            tour.buyTickets();
            tour.meetTrouble();
            tour.pay();
            tour.attendLiveSale();
            tour.attendSingleAuction();
            venue.assertCleanConsole();
        }
        try (Venue venue = new Venue(Venue.key(), device)) {
            PageTour tour = new PageTour(venue, visitor);
            tour.open(script);
            venue.page.find("textbox", "Join code");
            tour.at("join-code");
        }
    }

    private void open(String script) throws Exception {
        venue.reset();
        venue.browser.devTools("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        page.follow(venue.east.url());
    }

    private void arrive(Path folder) throws Exception {
        page.tap("Look at the lots first");
        at("no-lots", "There are no lots yet.");
        start(
                "School fundraiser",
                new SaleTerms(SaleWay.SILENT, 20 * MINUTE_MS, MINUTE_MS, 0, 100, "€", Steps.USUAL),
                LOTS);
        // An open page hears of a picture just before its upload, and asks again later.
        venue.expectStatus(404, "/pictures");
        LotDrawings.write(folder);
        new PicturePublisher(clerk).publishFolder(sale, PictureFolder.read(folder), (done, total) -> {});
        await(clerk.record(new Change.Title("Hillside Spring Evening"), ""));
        await(clerk.changeEvent(new EventChange.SetField(
                EventField.PAYMENT_NOTE, "Pay at the desk, or at\nhttps://pay.example.org/hillside?paddle={paddle}")));
        at("prepared", "Bidding has not started yet.", "Jazz records", "Hillside Spring Evening");
        command(SaleWord.begin());
        rival = venue.cluster.phone(1).checkIn("Mika");
        rivalBids("3", "amountCents", 40_00);
        rivalBids("5", "maximumCents", 60_00);
        page.tap("link", "Mantel clock*");
        at("lot-without-paddle", "Check in to bid", "Mika");
        page.tap("Enlarge the picture");
        page.find("dialog", "Mantel clock");
        at("picture");
        page.tap("Close");
        page.tap("Check in to bid");
        at("check-in", "Your name");
        page.tap("Check in");
        at("check-in-error", "Please type your name.");
        venue.expectStatus(409, "/bidders");
        page.type("textbox", "Your name", "Mika");
        page.tap("Check in");
        at("name-in-use", "I am another Mika");
        page.reload();
        await(clerk.setCheckInClosed(true));
        at("check-in-closed", "Check-in is closed.");
        await(clerk.changeEvent(EventChange.SetField.contactRequest(ContactRequest.EITHER)));
        await(clerk.setCheckInClosed(false));
        page.type("textbox", "Your phone number or e-mail address", "sam@example.org");
        at("check-in-with-contact");
        page.checkIn("Sam Lee");
        await(clerk.changeEvent(EventChange.SetField.contactRequest(ContactRequest.NONE)));
        paddle = page.paddle();
        page.awaitAnnounced("Welcome, Sam Lee.");
        at("welcome");
        page.tap("link", "Paddle *");
        at("bill-empty", "You have not won anything yet.");
    }

    private void bid() throws Exception {
        goTo("1");
        at("lot-without-bids", "No bids yet.");
        page.tap("Bid €120");
        page.awaitAnnounced("You are winning Seascape");
        at("winning", "Winning");
        page.tap("Bid €125");
        at("question-own-bid", "This raises your own bid.");
        cancel();
        command(SaleWord.closeLots("1"));
        page.awaitAnnounced("You won Seascape");
        at("won", "Sold for");

        goTo("2");
        page.tap("Buy now €35");
        at("question-buy-now", "This ends the bidding at once.");
        page.tap("Buy for €35");
        page.awaitAnnounced("You bought Three cookbooks");

        goTo("4");
        page.tap("Set a maximum");
        at("maximum", "Gavel bids for you");
        page.type("textbox", "Your maximum*", "150");
        page.tap("Set maximum to €150");
        at("maximum-set", "Your maximum is €150");

        goTo("5");
        page.tap("Bid €25");
        at("outbid-at-once", "Outbid at once", "You Paddle");

        goTo("6");
        page.bidOtherAmount("a lot");
        at("amount-error", "Type the full amount");
        page.type("textbox", "Your bid*", "1500");
        page.tap("Bid €1,500");
        at("question-large-amount", "more than ten times");
        page.tap("Cancel");
        page.type("textbox", "Your bid*", "150");
        at("other-amount", "Bid €150");
        page.tap("Bid €150");
        at("reserve-not-met", "below the reserve");
        page.setMaximum("170");
        at("maximum-below-reserve", "Your maximum of €170 is below the reserve");
    }

    private void lookAround() throws Exception {
        goTo("3");
        page.tap("Bid €45");
        page.awaitAnnounced("You are winning Mantel clock");
        page.tap("link", "Paddle *");
        page.tap("link", "Lots");
        dismissMessages();
        SaleInfo now = await(clerk.sale(sale));
        command(SaleWord.moveEnd("8", 4 * MINUTE_MS - now.leftMs(now.lot("8"))));
        rivalBids("3", "amountCents", 50_00);
        at("list", "Outbid on Mantel clock");
        page.tap("Bid again");
        at("outbid", "Bid €55", "You Paddle");
        page.tap("link", "Paddle *");
        at("bill", "You won 2 lots", "To pay so far");
        page.tap("link", "Lots");
        page.tap("Ending soon*");
        at("ending-soon", "Jazz records");
        page.tap("Mine*");
        page.tap("Ended*");
        at("mine", "Three cookbooks");
        page.tap("All*");
        page.type("searchbox", "Search lots", "piano");
        at("search-without-match", "No lot matches your search.");
        page.type("searchbox", "Search lots", "");
        goTo("3");
        command(SaleWord.closeLots("3"));
        at("lost", "Not won");
        page.follow(new WebLinks(venue.east.url(), "").lot(sale, "99"));
        at("unknown-lot", "This lot is not on sale", "the list of lots");
    }

    private void meetLongTexts() throws Exception {
        String title = LONG_WORD + " with its original box, papers and a letter from the captain";
        command(SaleWord.lots(List.of(aLot("123456789abc", title)
                .description(LONG_WORD.repeat(3))
                .start(1_234_567_89)
                .seller(LONG_WORD)
                .buyNow(9_876_543_21)
                .build())));
        goTo("123456789abc");
        page.tap("Buy now*");
        at("long-question", "This ends the bidding at once.");
        page.tap("Cancel");
        page.tap("Bid €1,234,567.89");
        page.awaitAnnounced("Your bid of €1,234,567.89 was accepted.");
        rival = venue.cluster.phone(1).checkIn("W".repeat(40));
        rivalBids("123456789abc", "amountCents", 2_345_678_90);
        at("long-lot", "Outbid on " + LONG_WORD.substring(0, 39) + "…");
        page.bidAgain("€2,545,678.90");
        page.awaitAnnounced("Your bid of €2,545,678.90 was accepted.");
        command(SaleWord.closeLots("123456789abc"));
        page.tap("link", "Paddle *");
        at("long-bill", "You won 3 lots");
        page.tap("link", "Lots");
        page.type("searchbox", "Search lots", "captain");
        at("long-list", "Ended 1 lot");
        page.type("searchbox", "Search lots", "");
        await(clerk.voidSale(sale, "123456789abc", "a joke"));
        goTo("123456789abc");
        page.awaitText("Cancelled");
        at("cancelled");
    }

    private void buyTickets() throws Exception {
        command(SaleWord.lots(
                List.of(SaleLot.atFixedPrice("9", LotTexts.of("Pizza party ticket", "On 14 June."), 20_00, 4))));
        goTo("9");
        at("fixed-price", "4 left");
        page.tap("Buy several");
        page.type("textbox", "How many*", "3");
        at("question-several", "Buy 3 for €60");
        page.tap("Buy 3 for €60");
        at("bought", "You have 3", "1 left");
        page.tap("Buy one for €20");
        at("question-one", "You already have 3.");
        page.tap("Buy for €20");
        at("sold-out", "This lot is sold out.");
        page.tap("link", "Paddle *");
        at("bill-with-tickets", "4 × Pizza party ticket", "How to pay", "Take a screenshot");
        page.script("scrollTo(0, document.body.scrollHeight)");
        at("bill-end");
    }

    private void meetTrouble() throws Exception {
        goTo("7");
        command(SaleWord.pause());
        at("paused", "The sale is paused.");
        command(SaleWord.resume());
        await(clerk.block(paddle, true));
        at("blocked", "Your paddle is blocked.");
        await(clerk.block(paddle, false));

        venue.servers().forEach(FaultyProxy::holdBids);
        page.tap("Bid €40");
        at("sending", "Still sending your bid");
        venue.servers().forEach(FaultyProxy::die);
        at("out-of-date", "Connection lost.");
        page.script("const now = Date.now; Date.now = () => now() + arguments[0]", 2 * MINUTE_MS);
        at("unconfirmed", "is not confirmed");
        rivalBids("7", "amountCents", 45_00);
        venue.expectStatus(404, "/sales/.*/bids");
        venue.servers().forEach(FaultyProxy::recover);
        page.awaitNoText("Connection lost."); // The button moves when this notice goes.
        page.tap("Send again");
        at("rejected", "Someone else was quicker.", "Bid €50");
    }

    private void pay() throws Exception {
        command(SaleWord.closeLots(""));
        goTo("6");
        at("not-sold", "Not sold");
        finishSale();
        page.tap("Lots");
        dismissMessages();
        at("finished", "This sale has finished.");
        await(clerk.checkout("" + paddle, PaymentMethod.CASH));
        page.tap("link", "My bill");
        at("bill-paid", "Nothing is left to pay.");
        page.tap("Sign out");
        at("question-sign-out", "Sign out?");
        cancel();
        page.follow(new WebLinks(venue.east.url(), "")
                .signIn(await(clerk.addTokens(List.of(23))).get(0).token()));
        at("question-switch-paddle", "Switch to paddle 23");
        page.tap("Cancel");
    }

    private void attendLiveSale() throws Exception {
        start(
                "Grand finale",
                new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "€", Steps.USUAL),
                List.of(
                        aLot("1", "Dinner for two").start(60_00).increment(5_00).build(),
                        aLot("2", "Balloon ride").start(150_00).increment(10_00).build()));
        command(SaleWord.begin());
        page.tap("link", "Lots");
        at("two-sales", "Open now");
        page.tap("link", "Dinner for two*");
        command(SaleWord.bid("1", 60_00, 7));
        command(SaleWord.call());
        at("live-lot", "Going once");
        command(SaleWord.sold("1"));
        command(SaleWord.next("2"));
        at("live-next-lot", "Lot 2 is open");
        command(SaleWord.passed("2"));
        finishSale();
    }

    private void attendSingleAuction() throws Exception {
        awaitIdleNodes();
        await(clerk.changeEvent(new EventChange.SetField(EventField.CURRENCY, "€")));
        ItemInfo item = await(clerk.list()).items().get(0);
        sale = await(clerk.start(StartRequest.of(item.id(), 30 * MINUTE_MS))).auctionId();
        goTo("1");
        at("single-auction", "Min bid €");
        assertThat(await(clerk.ledger()).currencies()).containsExactly("€");
        venue.expectStatus(401, "/");
        await(clerk.signOut(paddle));
        at("signed-out", "This phone was signed out");
    }

    private void start(String title, SaleTerms terms, List<SaleLot> lots) throws Exception {
        awaitIdleNodes();
        sale = await(clerk.startSale(SaleRequest.of(terms.way().name().toLowerCase(Locale.ROOT), title, terms)))
                .auctionId();
        command(SaleWord.lots(lots));
    }

    private void awaitIdleNodes() throws Exception {
        Eventually.USUALLY.holds(
                "three nodes are idle",
                () -> await(clerk.status()).nodes().stream()
                                .filter(node -> node.role() == Duty.IDLE)
                                .count()
                        >= 3);
    }

    private void finishSale() throws Exception {
        Eventually.USUALLY.holds("the sale has finished", () -> {
            // The command fails while a lot is closing, and after the sale has ended.
            await(clerk.say(sale, SaleWord.end()).exceptionally(over -> null));
            return rival.get(Phone.API + "/sales/" + sale).text().contains("\"state\":\"finished\"");
        });
    }

    private void command(SaleWord word) throws Exception {
        venue.cluster.command(sale, word);
    }

    private void rivalBids(String lot, String field, long cents) throws Exception {
        assertThat(rival.bid(sale, lot, field, cents).text()).contains("\"accepted\"");
    }

    private void goTo(String lot) throws Exception {
        page.follow(new WebLinks(venue.east.url(), "").lot(sale, lot));
        dismissMessages();
    }

    /** A dialog closes by going back in the history, which would undo a link that is followed too soon. */
    private void cancel() throws Exception {
        page.tap("Cancel");
        page.until("the dialog is closed", () -> !page.has("dialog", "*"));
    }

    /** A message may go away by itself at any moment, so a script finds and presses the button in one step. */
    private void dismissMessages() throws Exception {
        page.until("no message is left", () -> !page.clickIfShown("Dismiss"));
    }

    private void at(String state, String... texts) throws Exception {
        for (String text : texts) {
            page.until("the state " + state + " shows '" + text + "'", () -> page.text()
                    .contains(text));
        }
        visitor.visit(state, venue);
    }
}
