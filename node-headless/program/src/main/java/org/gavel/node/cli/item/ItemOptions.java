package org.gavel.node.cli.item;

import java.util.Optional;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.options.CliException;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Holds the options that {@code item add} and {@code item edit} share. Those that were not given are null. */
final class ItemOptions {
    @Option(
            names = "--start-price",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "the lowest first bid")
    Long startPriceCents;

    @Option(
            names = "--increment",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "how much each bid must exceed the previous one")
    Long incrementCents;

    @Option(
            names = "--reserve",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "the lowest price at which the item is sold")
    Long reserveCents;

    @Option(
            names = "--buy-now",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "the price at which a bidder can buy the item at once")
    Long buyNowCents;

    @Option(
            names = "--description",
            paramLabel = "TEXT",
            description = "what bidders should know, in up to " + Item.DESCRIPTION_CHARS_MAX + " characters")
    String description;

    @Spec
    CommandSpec spec;

    /** Returns the currency in which the prices were typed, or null if they name none. */
    String currency() {
        String currency = AmountConverter.currencyIn(spec);
        return currency.isEmpty() ? null : currency;
    }

    /** Reports an invalid value as a usage error, so that nothing is sent. */
    void check(Optional<String> complaint) {
        if (incrementCents != null && incrementCents == 0) {
            throw CliException.usage("--increment must be at least 0.01");
        }
        if (buyNowCents != null && buyNowCents == 0) {
            throw CliException.usage("--buy-now must be at least 0.01");
        }
        complaint.ifPresent(sentence -> {
            throw CliException.usage(PlainText.line(sentence));
        });
    }
}
