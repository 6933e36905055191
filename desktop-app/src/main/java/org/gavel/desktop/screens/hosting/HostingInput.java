package org.gavel.desktop.screens.hosting;

import java.util.Currency;
import java.util.Locale;
import org.gavel.desktop.model.preferences.PreferencesModel;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.node.credentials.Passphrases;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.Names;

/** Reads what is typed to host or join an event. A mistake throws an exception whose message says what to type. */
final class HostingInput {
    private HostingInput() {}

    /** Returns the sign of the region's currency, its code if the sign usually means another, or an empty string. */
    static String usualCurrency(Locale locale) {
        try {
            Currency currency = Currency.getInstance(locale);
            if (currency == null) {
                return "";
            }
            String sign = currency.getSymbol(locale);
            String code = currency.getCurrencyCode();
            return SaleTerms.isCurrency(sign) && Currencies.isSpelling(code, sign) ? sign : code;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    static String name(String typed) {
        if (typed.isBlank()) {
            throw new IllegalArgumentException("Enter your name. Gavel records it with your payments and corrections.");
        }
        String complaint = PreferencesModel.nameComplaint(typed);
        if (!complaint.isEmpty()) {
            throw new IllegalArgumentException(LedgerModel.sentence(complaint));
        }
        return Names.parse(typed);
    }

    static Phrase words(String typed) {
        if (Phrase.wordsOf(typed).size() != Phrase.WORDS) {
            throw new IllegalArgumentException("Type exactly five words, with spaces between them.");
        }
        try {
            return Passphrases.parse(typed, "Gavel's word list");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The word " + e.getMessage(), e);
        }
    }
}
