package org.gavel.node.cli.options;

import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.cli.output.CliException;
import org.gavel.protocol.text.Money;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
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

    /** Joins an amount that a free text follows with its currency, as in {@code 20 EUR Donation}. */
    public static final class BeforeText implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec amount, Map<String, Object> info) {
            if (words.size() > 1 && Money.isUnmistakableCurrency(words.get(words.size() - 2))) {
                words.push(words.pop() + " " + words.pop());
            }
            return false; // picocli continues with the modified arguments
        }
    }

    /**
     * Refuses a command whose amounts were typed in another currency than the expected one.
     *
     * @param currency is asked only if an amount names a currency
     */
    public static void requireCurrency(CommandSpec command, Supplier<String> currency) {
        List<String> named = command.args().stream()
                .filter(argument -> Stream.of(argument.converters()).anyMatch(AmountConverter.class::isInstance))
                .flatMap(argument -> argument.originalStringValues().stream())
                .filter(amount -> !Money.currencyIn(List.of(amount)).isEmpty())
                .toList();
        String expected = named.isEmpty() ? "" : currency.get();
        try {
            named.forEach(amount -> Money.requireCurrency(amount, expected));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(e.getMessage());
        }
    }
}
