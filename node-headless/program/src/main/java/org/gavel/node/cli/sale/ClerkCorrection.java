package org.gavel.node.cli.sale;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Digits;

/**
 * A {@code correct} or {@code void} that a clerk typed. It may also be written like the command {@code correct}, with
 * {@code SALE/LOT} and options.
 *
 * @param paddle the right paddle, or null to keep the buyer
 * @param price the right price as it was typed, or null to keep the price
 */
record ClerkCorrection(String saleId, String lot, boolean voids, Integer paddle, String price, String reason) {
    /** Lists one command per line. {@code %n} ends a line. */
    static final String HELP = "  correct 12 paddle 47 changes who bought lot 12; 'price 130' changes its price%n"
            + "  void 12              cancels the sale of lot 12";

    private static final String USAGE =
            "write it like 'correct 12 paddle 47 price 130' or 'void 12'; a reason follows the word 'because'";

    static boolean isOne(String typed) {
        return typed.strip().matches("(?is)(correct|void)(\\s.*)?");
    }

    /** @throws IllegalArgumentException with a message for the user, if the text is not a correction */
    static ClerkCorrection read(String typed, SaleInfo current) {
        String[] parts = typed.strip().split("(?i)\\s+(because|--reason)\\s+", 2);
        List<String> words = List.of(parts[0].split("\\s+"));
        if (words.size() < 2) {
            throw new IllegalArgumentException(USAGE);
        }
        boolean voids = words.get(0).equalsIgnoreCase("void");
        Integer paddle = null;
        String price = null;
        for (int i = 2; i < words.size(); i++) {
            String option = words.get(i).toLowerCase(Locale.ROOT).replaceFirst("^--", "");
            String value = i + 1 < words.size() ? words.get(i + 1) : "";
            if (option.equals("void")) {
                voids = true;
            } else if (option.equals("paddle")
                    && paddle == null
                    && Digits.number(value).isPresent()) {
                paddle = Digits.number(words.get(++i)).orElseThrow();
            } else if (option.equals("price") && price == null && !value.isEmpty()) {
                price = words.get(++i);
                if (i + 1 < words.size() && isAmountAndCurrency(price, words.get(i + 1))) {
                    price += " " + words.get(++i);
                }
            } else {
                throw new IllegalArgumentException(USAGE);
            }
        }
        if (voids == (paddle != null || price != null)) {
            throw new IllegalArgumentException(USAGE);
        }
        String address = words.get(1);
        // A purchase of this sale, such as 2/7, has a slash of its own.
        int slash = current.typedLot(address.split("/", 2)[0]) == null ? address.indexOf('/') : -1;
        String saleId = slash < 0 ? current.saleId() : address.substring(0, slash);
        String reason = parts.length > 1 ? parts[1] : "";
        return new ClerkCorrection(saleId, address.substring(slash + 1), voids, paddle, price, reason);
    }

    /** Two numbers are never joined, because the second may be a paddle. */
    private static boolean isAmountAndCurrency(String first, String second) {
        return Stream.of(first, second).anyMatch(word -> word.chars().noneMatch(Character::isDigit))
                && !Money.currencyIn(List.of(first + " " + second)).isEmpty();
    }

    Change changeIn(Ledger ledger) {
        Long priceCents = price == null
                ? null
                : Money.parse(price, ledger.row(saleId, lot).currency());
        return voids
                ? ledger.changes().voidSale(saleId, lot)
                : ledger.changes().correct(saleId, lot, paddle, null, priceCents);
    }
}
