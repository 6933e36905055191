package org.gavel.node.cli.shell;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.ShellSyntax;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.RefusedException;
import picocli.CommandLine.Command;

@Command(name = "client", description = "Opens an interactive shell for the client commands (list, bid, join and others). Runs a script if standard input is not a terminal.",
        footer = {"", "In a script, each line is one command and # starts a comment. The exit code is that of the first failure.", "",
            "Examples:", "  gavel-node client --as mika", "  printf 'list\\nbid lamp-3 125\\n' | gavel-node client --json"})
public final class ShellCommand extends BidderCommand {
    private static final long SIGN_MS = 1_000;

    private final ShellSyntax syntax;

    public ShellCommand(ShellSyntax syntax) {
        this.syntax = syntax;
    }

    @Override
    public int run(AuctionHouse house) {
        if (context.interactive()) {
            awaitSign(house);
        }
        try {
            return context.interactive() ? new Prompt(syntax, context, options, house).run()
                    : new Shell(syntax, context, options, house, context.lines(), null).runScript();
        } catch (IOException e) {
            throw new CliException(e instanceof CharacterCodingException ? ExitCode.USAGE : ExitCode.UNEXPECTED,
                    "the terminal or standard input cannot be read (" + FileTrouble.reason(e) + ")", e);
        }
    }

    /**
     * A closed cluster says so at once, and its words are asked for before the prompt appears.
     *
     * @throws RefusedException if it is closed
     */
    private void awaitSign(AuctionHouse house) {
        try {
            house.list().get(SIGN_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (options.cluster.isClosed() && e.getCause() instanceof RefusedException refusal) {
                throw refusal;
            }
        } catch (TimeoutException e) {
            return; // nobody is there yet: the prompt is of use all the same
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
