package org.gavel.node.cli.options;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a value that users write with spaces, such as {@code 2 min} or {@code 125 EUR}, and that a shell passes as
 * several arguments.
 *
 * <p>Arguments are joined only if that takes nothing from the parameters that follow: if the value is invalid without
 * the next argument, if that argument has no digit ({@code 125 EUR}; an item may be called 7), or if no other parameter
 * is missing. Surrounding single quotes, which the Windows shell leaves in place, are removed.
 */
abstract class SpacedValue implements ITypeConverter<Long>, IParameterPreprocessor {
    /** The longest value has the form {@code 1 hour 30 minutes}. */
    private static final int WORDS_MAX = 4;

    @Override
    public final boolean preprocess(
            Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        String value = "";
        int taken = 0;
        String joined = "";
        for (int i = 1; i <= Math.min(WORDS_MAX, words.size()); i++) {
            String word = words.get(words.size() - i);
            if (i > 1 && word.startsWith("-")) {
                break;
            }
            joined = i == 1 ? word : joined + " " + word;
            String bare = joined.replaceFirst("^'(.*)'$", "$1");
            if (isValid(bare)
                    && (i == 1 || mayJoin(bare, option.isPositional() && isLast(command, option)))
                    && (taken == 0 || word.chars().noneMatch(Character::isDigit) || isLast(command, option))) {
                value = bare;
                taken = i;
            }
        }
        if (taken > 0) {
            words.setSize(words.size() - taken);
            words.push(value);
        }
        return false; // picocli continues with the modified arguments
    }

    /** Returns whether several arguments that are a valid value are meant as one. */
    boolean mayJoin(String text, boolean endsLine) {
        return true;
    }

    private static boolean isLast(CommandSpec command, ArgSpec option) {
        return command.positionalParameters().stream()
                .allMatch(parameter -> parameter == option || parameter.getValue() != null);
    }

    private boolean isValid(String text) {
        try {
            return convert(text) != null;
        } catch (TypeConversionException e) {
            return false;
        }
    }

    @Override
    public abstract Long convert(String text);
}
