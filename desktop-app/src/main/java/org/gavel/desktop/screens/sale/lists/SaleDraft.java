package org.gavel.desktop.screens.sale.lists;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.client.prompts.ListText;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.notation.ClockTimes;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Plurals;

/** A sale in preparation: its lot list, its terms as typed, and any remaining error. It uses no controls. */
final class SaleDraft {
    private static final int SHORT_NAME_CHARS = 20;
    private static final int PERMILLE = 10;

    /** A closing time overrides it. It is constant, so that a repeated request has the same terms. */
    private static final long LENGTH_WITH_CLOSING_MS = 60_000;

    private final AppClock clock;
    private Path file;
    private LotList list;
    private List<AuctionInfo> others = List.of();
    private String title = "";
    private SaleWay way = SaleWay.LIVE;
    private String each = "";
    private String closes = "";
    private String stagger = "30s";
    private String softClose = "30s";
    private String premium = "";
    private String currency = "";
    private String usualCurrency = "";

    SaleDraft(AppClock clock) {
        this.clock = clock;
    }

    // ---------------------------------------------------------------- lot list

    /**
     * @param from the list's file, or null if there is none
     * @param read the list, or null if none has been chosen or it cannot be sold as it is
     */
    void setList(Path from, LotList read) {
        file = from;
        list = read;
    }

    /** Returns a summary such as "48 lots, start prices total 1250.00". */
    String summary() {
        long sum = list.lots().stream()
                .filter(lot -> lot.startPriceCents() != null)
                .mapToLong(Lot::startPriceCents)
                .sum();
        return Plurals.count(list.lots().size(), "lot")
                + (sum == 0 ? " without start prices" : ", start prices total " + money().format(sum));
    }

    MoneyFormat money() {
        return new MoneyFormat(expectedCurrency().isEmpty() ? listedCurrency() : expectedCurrency());
    }

    private String expectedCurrency() {
        return currency.isEmpty() ? usualCurrency : currency;
    }

    private String listedCurrency() {
        return list == null ? "" : list.currency();
    }

    List<SaleLot> lots() {
        return list == null ? List.of() : list.lots().stream().map(Lot::toSell).toList();
    }

    // ---------------------------------------------------------------- terms

    void title(String text) {
        title = text.strip();
    }

    void way(SaleWay chosen) {
        way = chosen;
    }

    SaleWay way() {
        return way;
    }

    void each(String text) {
        each = text.strip();
    }

    void closes(String text) {
        closes = text.strip();
    }

    /** Returns true if a closing time takes the place of the length of the bidding. */
    boolean hasClosingTime() {
        return way == SaleWay.SILENT && !closes.isEmpty();
    }

    /** Returns the command that sets the closing time. A length such as 'until 21:00' is one too. */
    Optional<SaleWord> closing() {
        ZonedDateTime now = clock.now();
        if (hasClosingTime()) {
            try {
                return Optional.of(SaleWord.closes(ClosingSentences.parse(closes, now)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("Closes at: " + e.getMessage(), e);
            }
        }
        OptionalLong untilMs = way == SaleWay.SILENT ? ClockTimes.untilMs(each, now) : OptionalLong.empty();
        return untilMs.isPresent()
                ? Optional.of(SaleWord.closes(now.toInstant().toEpochMilli() + untilMs.getAsLong()))
                : Optional.empty();
    }

    void stagger(String text) {
        stagger = text.strip();
    }

    void softClose(String text) {
        softClose = text.strip();
    }

    void premium(String text) {
        premium = text.replace("%", "").strip();
    }

    void currency(String text) {
        currency = text.strip();
    }

    /** Takes note of the event's currency. The request asks for none while the form still shows that one. */
    void usualCurrency(String text) {
        usualCurrency = text;
    }

    /** Takes note of the auctions that exist, because no two unfinished ones can have the same short name. */
    void beside(List<AuctionInfo> auctions) {
        others = auctions;
    }

    /** Derives a short name that is easy to say aloud. An earlier attempt with this title had the same. */
    private String name() {
        Set<String> taken = others.stream()
                .filter(other -> !other.status().isOver() && !other.title().equals(title))
                .map(AuctionInfo::itemId)
                .collect(Collectors.toSet());
        String name = titleAsName();
        for (char letter = 'b'; taken.contains(name) && letter <= 'z'; letter++) {
            name = titleAsName() + "-" + letter;
        }
        return name;
    }

    private String titleAsName() {
        String plain = Normalizer.normalize(title, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        String name =
                plain.substring(0, Math.min(plain.length(), SHORT_NAME_CHARS)).replaceAll("^-|-$", "");
        return name.isEmpty() ? "sale" : name;
    }

    /** Returns the first error, or an empty string if the sale can be opened. */
    String firstError() {
        if (list == null && file != null) {
            return "The sale can open when the list is in order.";
        }
        if (Currencies.objection(listedCurrency(), expectedCurrency()).isPresent()
                && !expectedCurrency().isEmpty()) {
            return "The list's prices are in " + listedCurrency() + ", but the sale is in " + expectedCurrency()
                    + ". Correct the list, or change the sale's currency.";
        }
        Optional<String> ambiguity = list == null ? Optional.empty() : list.ambiguityIn(expectedCurrency());
        if (ambiguity.isPresent()) {
            return LedgerModel.sentence(ambiguity.get());
        }
        if (title.isEmpty()) {
            return "Give the sale a title, which the guests will see.";
        }
        try {
            return Item.ofSale(name(), title, terms()).complaint().orElse("");
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** Returns the list as an entry, which has no doubt if there is no list. */
    Entry entry() {
        return list == null ? ListText.CERTAIN : list.entry();
    }

    SaleRequest request() {
        return SaleRequest.of(name(), title, terms()).listedIn(listedCurrency());
    }

    private SaleTerms terms() {
        boolean live = way == SaleWay.LIVE;
        return new SaleTerms(
                way,
                live
                        ? 0
                        : closing().isPresent()
                                ? LENGTH_WITH_CLOSING_MS
                                : time(way == SaleWay.SILENT ? "Bidding lasts" : "Time per lot", each),
                way == SaleWay.SILENT ? time("Gap between lots", stagger) : 0,
                live ? 0 : time("Soft close", softClose),
                permille(),
                currency.equals(usualCurrency) ? "" : currency,
                Steps.USUAL);
    }

    private static long time(String what, String text) {
        try {
            return Digits.field(text).equals("0") ? 0 : Durations.parseAuction(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    what + ": " + (text.isEmpty() ? "enter a time such as 90s, 5m or until 21:00." : e.getMessage()),
                    e);
        }
    }

    private int permille() {
        try {
            return premium.isEmpty()
                    ? 0
                    : new BigDecimal(Digits.field(premium).replace(',', '.'))
                            .multiply(BigDecimal.valueOf(PERMILLE))
                            .intValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "The premium must be a percentage such as 10 or 12.5, not '" + premium + "'.", e);
        }
    }

    /** Returns the default time that a lot is open in this kind of sale. */
    static Optional<String> usualTime(SaleWay way) {
        return way == SaleWay.LIVE ? Optional.empty() : Optional.of(way == SaleWay.TIMED ? "60s" : "2h");
    }
}
