package org.gavel.node.cli;

import java.util.List;
import java.util.Locale;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.runtime.cache.CachedCommand;

/**
 * Says how long a run of the program takes, which decides how it starts. All but a long run may use a class archive in
 * a second process. A run that takes more than a moment must survive the replacement of its jar.
 */
enum RunLength {
    /** The run only prints a text, such as the help. */
    INSTANT,
    /** The run reads a file, and needs no cluster. */
    OFFLINE,
    /** The run asks the cluster once, and prints the answer. */
    ONE_REQUEST,
    /** The run ends by itself, usually within seconds, but may work on files or ask a question. */
    SHORT,
    /** The run is the client's shell. */
    SHELL,
    /** The run continues until it is stopped, starts other processes, or computes for a long time. */
    LONG;

    static RunLength of(String... words) {
        Subcommand command = Subcommand.named(words);
        if (command == null) {
            return INSTANT;
        }
        RunLength length = usual(command);
        for (String word : words) {
            String option = word.toLowerCase(Locale.ROOT);
            if (option.startsWith("--watch")) {
                return LONG;
            }
            if (List.of("--help", "-h", "--version", "-v").contains(option) && length != LONG && length != SHELL) {
                length = INSTANT;
            }
        }
        return length;
    }

    CachedCommand.Use use() {
        if (this == SHELL && StandardStream.isTerminal()) {
            return CachedCommand.Use.PROMPT;
        }
        return this == ONE_REQUEST ? CachedCommand.Use.TYPICAL : CachedCommand.Use.OTHER;
    }

    /** Returns whether the run ends too soon to be worth protecting against a new jar. */
    boolean isMomentary() {
        return this == INSTANT || this == ONE_REQUEST;
    }

    /** Returns whether the run opens a client at once. */
    boolean isClient() {
        return this == ONE_REQUEST || this == SHORT || this == SHELL;
    }

    private static RunLength usual(Subcommand command) {
        return switch (command) {
            case HELP, CONFIG, PHRASE -> INSTANT;
            case STATUS, LIST, START, BID, LEAVE -> ONE_REQUEST;
            case JOIN, CLERK, PICTURES -> LONG;
            case LOTS -> OFFLINE;
            case CLIENT -> SHELL;
            default -> command.isInShell() ? SHORT : LONG;
        };
    }
}
