package org.gavel.node.cli.command;

import org.gavel.node.cli.options.ClientOptions;
import picocli.CommandLine;

/** Supplies the shell with its commands, so that the shell does not depend on the program that lists them. */
public interface ShellSyntax {
    /** Returns the parser for the commands of a shell that was started with these options. */
    CommandLine commands(CommandContext context, ClientOptions shellOptions);

    /** Replaces common variants, such as a leading program name or {@code ?}, with what the parser expects. */
    String[] normalize(String... arguments);
}
