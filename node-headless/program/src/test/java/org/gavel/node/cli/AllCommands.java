package org.gavel.node.cli;

import org.gavel.node.cli.command.CommandContext;
import picocli.CommandLine;

/** Gives tests the syntax of the whole program. */
public final class AllCommands {
    private AllCommands() {}

    /** Returns a command line with every {@link Subcommand}. */
    public static CommandLine of(CommandContext context) {
        CommandLine line = new CommandLine(context);
        for (Subcommand command : Subcommand.values()) {
            line.addSubcommand(command.create(context));
        }
        return line;
    }
}
