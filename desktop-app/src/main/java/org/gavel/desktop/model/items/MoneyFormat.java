package org.gavel.desktop.model.items;

import java.util.Locale;
import org.gavel.desktop.model.ClusterView;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * Writes and reads the amounts of one auction, in the format of the open event. A process has one main window, which
 * alone sets that format.
 *
 * @param currency a symbol or code, such as € or CHF; empty if the auction names none
 */
public record MoneyFormat(String currency) {
    /** The format for amounts whose currency is not known. */
    public static final MoneyFormat PLAIN = new MoneyFormat("");

    private static volatile AmountNotation notation = AmountNotation.of(Locale.ENGLISH);

    private static volatile MoneyFormat ofEvent = PLAIN;

    /** Follows an event's language, region and currency. */
    public static void use(EventProfile event) {
        use(event.locale());
        ofEvent = new MoneyFormat(event.get(EventField.CURRENCY));
    }

    /** Returns the format of the open event's currency, which its single auctions have. */
    public static MoneyFormat ofEvent() {
        return ofEvent;
    }

    /** Makes all amounts of the app follow this language and region. */
    public static void use(Locale locale) {
        notation = AmountNotation.of(locale);
    }

    /** Returns the present notation. A model that keeps formatted amounts must write them again when it differs. */
    public static AmountNotation notation() {
        return notation;
    }

    /** Returns the format for an auction of one item. A sale has its own, which its board line carries. */
    public static MoneyFormat of(ClusterView view, String auctionId) {
        return view.market().status() == null
                ? PLAIN
                : view.market().status().auctions().stream()
                        .filter(info -> info.auctionId().equals(auctionId))
                        .findFirst()
                        .map(MoneyFormat::of)
                        .orElse(PLAIN);
    }

    /** Returns the format of the currency that a single auction names, or else of the event's. */
    public static MoneyFormat of(AuctionInfo auction) {
        return auction.currency() == null || auction.currency().isEmpty()
                ? ofEvent
                : new MoneyFormat(auction.currency());
    }

    /** Returns the format that an auction of this item would have. */
    public static MoneyFormat of(ItemInfo item) {
        return item.currency() == null || Currencies.areSame(item.currency(), ofEvent.currency())
                ? ofEvent
                : new MoneyFormat(item.currency());
    }

    /** Returns a text such as €1,250 or 1,250.00, or a dash for a negative amount, which stands for an unknown one. */
    public String format(long cents) {
        return cents < 0 ? "–" : notation.display(cents, currency);
    }

    /**
     * Reads a typed amount.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public long parse(String text) {
        return notation.parse(text, currency);
    }
}
