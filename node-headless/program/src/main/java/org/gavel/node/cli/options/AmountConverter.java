package org.gavel.node.cli.options;

import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.money.TypedAmount;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** Reads an amount of money as people write it, {@code 125}, {@code 125,50} or {@code 1 250 EUR}, as cents. */
public final class AmountConverter extends SpacedValue {
    @Override
    public Long convert(String text) {
        try {
            return TypedAmount.parse(text).cents();
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /** Any word may be a currency at the end of the line. Elsewhere it may begin a title, so it must be a known one. */
    @Override
    boolean mayJoin(String text, boolean endsLine) {
        return endsLine || Money.currencyIn(List.of(text)).equals(TypedAmount.parse(text).currency());
    }

    /** Joins an amount that a free text follows with its currency, as in {@code 20 EUR Donation}. */
    public static final class BeforeText implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec amount, Map<String, Object> info) {
            if (words.size() > 1 && Currencies.isLikely(words.get(words.size() - 2))) {
                words.push(words.pop() + " " + words.pop());
            }
            return false; // picocli continues with the modified arguments
        }
    }

    private static Stream<String> amountsIn(CommandSpec command) {
        return command.args().stream()
                .filter(argument -> Stream.of(argument.converters()).anyMatch(AmountConverter.class::isInstance))
                .flatMap(argument -> argument.originalStringValues().stream());
    }

    /**
     * Reads the command's amounts again, as the clerk's line would, where their currency decides what they mean.
     *
     * @param currencies gives the currencies in which they may count, and is called only for an amount such as 45,500
     */
    public static void requireClear(CommandSpec command, Supplier<List<String>> currencies) {
        try {
            amountsIn(command)
                    .filter(amount -> TypedAmount.needsCurrency(amount)
                            && TypedAmount.parse(amount).currency().isEmpty())
                    .forEach(amount -> currencies.get().forEach(currency -> Money.parse(amount, currency)));
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    /** Returns the currency that stood beside the command's amounts, or an empty string. */
    public static String currencyIn(CommandSpec command) {
        try {
            return Currencies.common(amountsIn(command).map(amount -> TypedAmount.parse(amount).currency())
                    .toList());
        } catch (IllegalArgumentException e) {
            throw CliException.usage(e.getMessage());
        }
    }
}
