package org.gavel.protocol.money;

import java.util.Locale;

/** Writes and reads the amounts in the sentences and fields that the terminal and the app share. */
public interface AmountNotation {
    /** The notation of {@link Money}, which is the same in every region. */
    AmountNotation TERMINAL = new AmountNotation() {
        @Override
        public String display(long cents, String currency) {
            return Money.display(cents, currency);
        }

        @Override
        public String billed(long cents, String currency) {
            return Money.billed(cents, currency);
        }

        @Override
        public String number(long cents, String currency) {
            return Money.billedNumber(cents, currency);
        }

        @Override
        public long parse(String text, String currency) {
            return Money.parse(text, currency);
        }
    };

    /** Returns the notation of a language and region. */
    static AmountNotation of(Locale locale) {
        return new AmountFormat(locale);
    }

    /** Writes an amount in its short form. */
    String display(long cents, String currency);

    /** Writes an amount with all decimals of its currency. */
    String billed(long cents, String currency);

    /** Writes a bill's amount without its currency. */
    String number(long cents, String currency);

    /**
     * Reads a typed amount.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    long parse(String text, String currency);
}
