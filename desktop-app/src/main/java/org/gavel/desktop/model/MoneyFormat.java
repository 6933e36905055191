package org.gavel.desktop.model;

import org.gavel.protocol.text.Money;

/**
 * Writes and reads the amounts of one auction, by the rules of {@link Money}.
 *
 * @param currency a symbol or code, such as € or CHF; empty if the auction names none
 */
public record MoneyFormat(String currency) {
    /** The format for amounts whose currency is not known. */
    public static final MoneyFormat PLAIN = new MoneyFormat("");

    /** Returns the format for an auction of one item. A sale has its own, which its board line carries. */
    public static MoneyFormat of(ClusterView view, String auctionId) {
        return view.market().status() == null
                ? PLAIN
                : view.market().status().auctions().stream()
                        .filter(info -> info.auctionId().equals(auctionId))
                        .findFirst()
                        .map(info -> SampleItems.money(info.itemId(), info.title()))
                        .orElse(PLAIN);
    }

    /** Returns a text such as €1,250, or a dash for a negative amount, which stands for an unknown one. */
    public String format(long cents) {
        return cents < 0 ? "–" : Money.display(cents, currency);
    }

    /**
     * Reads a typed amount.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public long parse(String text) {
        return Money.parse(text, currency);
    }
}
