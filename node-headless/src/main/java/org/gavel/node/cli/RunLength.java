package org.gavel.node.cli;

import java.util.List;
import java.util.Locale;

/**
 * Says how long a run of the program takes, which decides how it starts. All but a long run may use a class archive in
 * a second process. A run that takes more than a moment must survive the replacement of its jar.
 */
enum RunLength {
    /** The run only prints a text, such as the help. */
    INSTANT,
    /** The run asks the cluster once, and prints the answer. */
    ONE_REQUEST,
    /** The run ends by itself, usually within seconds, but may work on files or ask a question. */
    SHORT,
    /** The run goes on until it is stopped, starts other processes, or computes for a long time. */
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
            if (List.of("--help", "-h", "--version", "-v").contains(option) && length != LONG) {
                length = INSTANT;
            }
        }
        return length;
    }

    private static RunLength usual(Subcommand command) {
        return switch (command) {
            case HELP, CONFIG, PHRASE -> INSTANT;
            case STATUS, LIST, START, BID, LEAVE -> ONE_REQUEST;
            case JOIN, CLERK, PICTURES -> LONG;
            case LOTS -> SHORT;
            default -> command.isInShell() ? SHORT : LONG;
        };
    }
}
