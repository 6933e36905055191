package org.gavel.node.cli.shell;

import java.util.concurrent.Callable;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.InterruptNotice;
import org.gavel.node.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "wait", description = "Waits until an auction that you have joined is over.", footer = {"", "Example:", "  wait lamp-3"})
public final class WaitCommand implements Callable<Integer> {
    @ParentCommand
    CommandContext context;

    @Parameters(paramLabel = "AUCTION", description = "the auction's ID")
    String auction;

    @Override
    public Integer call() {
        return InterruptNotice.during(() -> {
            context.shell().awaitEnd(auction);
            return ExitCode.DONE;
        }, context.lines(), () -> InterruptNotice.ofParticipant(auction));
    }
}
