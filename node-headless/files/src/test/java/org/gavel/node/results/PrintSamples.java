package org.gavel.node.results;

import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.OpenLead;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;

/**
 * Prints every kind of page with every message.
 *
 * @param typed changes the texts that an organiser types
 */
record PrintSamples(GuestLanguage words, UnaryOperator<String> typed) {
    private static final WebLinks LINKS = new WebLinks("http://192.168.1.20:8080", "2745");
    private static final LocalDate DAY = LocalDate.of(2027, 3, 4);

    private String title() {
        return typed.apply("Gala 2027");
    }

    private EventProfile event() {
        return new EventProfile(
                Map.of(EventField.WIFI, typed.apply("Aula"), EventField.PAYMENT_NOTE, typed.apply("IBAN 1234 5678")),
                List.of());
    }

    String poster(boolean withWifi) {
        WebDirectory directory = WebDirectory.empty(LINKS.joinCode())
                .with(new DirectoryPage(
                        new DirectoryPage.Position(1, 1, 1),
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        withWifi ? event() : EventProfile.NONE));
        Optional<WifiCode> code = Optional.of(new WifiCode("Aula", "12345678")).filter(any -> withWifi);
        return new ScanPoster(words, title(), "", directory, code)
                .html(LINKS.event(), LINKS.url(), List.of("http://192.168.1.21:8080"));
    }

    String paddleCards() {
        return PaddleCards.html(
                words,
                "",
                List.of(new PaddleCards.Card(47, typed.apply("Zoë")), new PaddleCards.Card(48, "")),
                Map.of(47, new SignIn(47, "", "a".repeat(32), "234-567")),
                LINKS);
    }

    String lotCards(Optional<String> photo) {
        List<LotInfo> lots = List.of(
                lot("12", "Espresso", null),
                lot("13", "Tombola ".repeat(20), new FixedPriceInfo(500, null, 0, List.of(), List.of())));
        SaleInfo sale = aSale("fair-1", title())
                .way(SaleWay.SILENT)
                .seq(1)
                .premiumPermille(125)
                .currency("€")
                .lots(lots)
                .build();
        return new LotCards(words, SellerNames.NONE, Optional.of(LINKS), (any, lot) -> photo).html("", List.of(sale));
    }

    private LotInfo lot(String number, String title, FixedPriceInfo offer) {
        LotTexts texts = LotTexts.of(typed.apply(title), typed.apply("Lorem ipsum dolor sit amet. ".repeat(12)))
                .with(LotField.SELLER, typed.apply("Café Central"));
        return aLotInfo(number, texts)
                .priceCents(1_000_00)
                .minimumCents(1_000_00)
                .buyNowCents(2_500_00L)
                .valueCents(1_800_00L)
                .fixedPrice(offer)
                .build();
    }

    String noBills() {
        return new BillsPage(words).document(Ledger.EMPTY, event(), List.of(), DAY);
    }

    String bills() {
        List<SaleResult> sales = List.of(
                new SaleResult(
                        "fair-1",
                        title(),
                        "€",
                        100,
                        false,
                        true,
                        List.of(),
                        List.of(sold("fair-1", 1, "Zoë"), sold("fair-1", 2, "")),
                        false),
                new SaleResult("lamp-2", "2", "", 0, true, true, List.of(), List.of(sold("lamp-2", 3, "Noa")), false));
        List<Function<Ledger, Change>> steps = List.of(
                now -> now.changes().charge(now.guests(1).get(0), typed.apply("Menu"), 12_50, "€"),
                now -> now.changes().pay(now.guests(1).get(0), PaymentMethod.CASH, 100_00, "€"),
                now -> now.changes().pay(now.guests(1).get(0), PaymentMethod.OTHER, -20_00, "€"),
                now -> now.changes().pay(now.guests(2).get(0), PaymentMethod.CARD),
                now -> now.changes().collect(now.guests(2).get(0)),
                now -> now.changes().charge(now.guests(1).get(0), typed.apply("Taxi"), 5_00, ""));
        List<LedgerEntry> entries = new ArrayList<>();
        for (Function<Ledger, Change> step : steps) {
            entries.add(new LedgerEntry(
                    entries.size() + 1,
                    new Uid(7),
                    "clerk",
                    0,
                    "",
                    step.apply(Ledger.of(sales, List.copyOf(entries)))));
        }
        Ledger ledger = Ledger.of(sales, entries)
                .withGaps(List.of(Gap.ofAll("A sale does not answer.")))
                .withLeads(List.of(new OpenLead(
                        "fair-1",
                        "14",
                        typed.apply("Vase"),
                        Bidder.inTheRoom("fair-1", 1, ""),
                        new Amount(30_00, "€"))));
        return new BillsPage(words).document(ledger, event(), ledger.bills(), DAY);
    }

    private SaleResult.Lot sold(String saleId, int paddle, String name) {
        SaleResult.Bid winner = new SaleResult.Bid(Bidder.inTheRoom(saleId, paddle, typed.apply(name)), 1_250_00);
        return SaleResult.Lot.sold("1" + paddle, typed.apply("Espresso"), "", winner, null, 1);
    }
}
