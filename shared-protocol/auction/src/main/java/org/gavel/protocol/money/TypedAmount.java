package org.gavel.protocol.money;

/**
 * An amount with the currency that stood beside it. The node that records the amount decides whether that is the right
 * one.
 *
 * @param currency as it was typed, or an empty string
 */
public record TypedAmount(long cents, String currency) {
    /**
     * Reads an amount in the terminal's notation. Any word may be its currency, because an event can have "Tokens".
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static TypedAmount parse(String text) {
        return AmountGrammar.parse(text, null, ".", () -> Money.format(Money.AMOUNT_CENTS_MAX));
    }

    /** Returns true for an amount such as {@code 45,500}, whose reading depends on the currency in which it counts. */
    public static boolean needsCurrency(String text) {
        return AmountGrammar.hasOneGroup(text);
    }
}
