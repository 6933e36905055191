package org.gavel.node.cli.options;

import org.gavel.protocol.text.Money;
import picocli.CommandLine.TypeConversionException;

/** Reads an amount of money as people write it, {@code 125}, {@code 125,50} or {@code 1 250 EUR}, as cents. */
public final class AmountConverter extends SpacedValue {
    @Override
    public Long convert(String text) {
        try {
            return Money.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
