package org.gavel.node.options;

import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;

/** Keeps picocli from rewriting the user's text. */
public final class VerbatimArguments {
    private VerbatimArguments() {}

    /** Keeps an argument such as {@code @home}, which picocli would replace with the contents of that file. */
    public static void apply(CommandLine line) {
        line.setExpandAtFiles(false);
    }

    /**
     * Escapes the dollar signs of settings, in which picocli would expand variables. The expansion cannot be turned
     * off, because picocli's own help depends on it.
     */
    public static IDefaultValueProvider of(IDefaultValueProvider settings) {
        return argument -> {
            String value = settings.defaultValue(argument);
            return value == null ? null : value.replace("$", "$$");
        };
    }
}
