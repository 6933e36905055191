package org.gavel.node.cli.shell;

import java.util.concurrent.Callable;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(name = "quit", aliases = "exit", description = "Exits the shell. Auctions continue, and your bids remain valid.",
        footer = {"", "Example:", "  quit"})
public final class QuitCommand implements Callable<Integer> {
    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        context.shell().quit();
        return ExitCode.DONE;
    }
}
