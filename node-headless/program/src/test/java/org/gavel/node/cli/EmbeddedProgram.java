package org.gavel.node.cli;

import org.gavel.node.cli.command.CommandContext;

/** Lets tests in other packages run the program in a context of their own. */
public final class EmbeddedProgram {
    private EmbeddedProgram() {}

    /** Returns the exit code. */
    public static int run(CommandContext context, String... arguments) {
        return GavelNode.run(context, arguments);
    }
}
