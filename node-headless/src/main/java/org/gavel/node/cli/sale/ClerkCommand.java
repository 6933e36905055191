package org.gavel.node.cli.sale;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.CommandReader;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.ClerkInput;
import org.gavel.protocol.auction.Money;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "clerk",
        description =
                "Runs a sale as its clerk. Sends one clerk command, or reads commands from standard input, one per line, if none is given.",
        footer = {
            "",
            "Clerk commands:",
            ClerkInput.HELP,
            "",
            "The user who started the sale is its clerk. Others become clerks with 'desk', which all participants can see.",
            "",
            "Examples:",
            "  gavel-node clerk evening-1",
            "  gavel-node clerk evening-1 47 130",
            "  gavel-node clerk evening-1 sold"
        })
public final class ClerkCommand extends BidderCommand {
    private static final List<String> QUIT = List.of("quit", "exit", "bye");

    @Parameters(index = "0", paramLabel = "AUCTION", description = "the sale's ID")
    String sale;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "a clerk command from the list below (default: read standard input)")
    List<String> arguments = new ArrayList<>();

    private String shown = "";

    @Override
    public int run(AuctionHouse house) {
        SaleInfo info = await(house.sale(sale));
        if (!arguments.isEmpty()) {
            return send(house, info, String.join(" ", arguments)) ? ExitCode.DONE : ExitCode.REFUSED;
        }
        if (context.shell() != null) {
            throw CliException.usage("add a clerk command, such as 'clerk " + sale + " next'; 'help clerk' lists them");
        }
        return readCommands(house, info);
    }

    /**
     * Reads commands until the input ends. A refused command is reported and sets the exit code, but the sale
     * continues.
     */
    private int readCommands(AuctionHouse house, SaleInfo first) {
        boolean allDone = true;
        if (context.interactive()) {
            context.lines().err("'help' lists the clerk commands");
            show(currentLot(first));
            house.watch(sale, new AuctionListener() {
                @Override
                public void onEvent(AuctionEvent event) {
                    // Only the event's effect on the lots is shown, in onSale.
                }

                @Override
                public void onSale(SaleInfo now) {
                    show(currentLot(now));
                }
            });
        }
        try {
            CommandReader in = new CommandReader(context.in());
            for (String line = in.readLine(); line != null && !QUIT.contains(line.strip()); line = in.readLine()) {
                if (CommandReader.isTooLong(line)) {
                    context.lines().err(CommandReader.TOO_LONG);
                    allDone = false;
                } else if (!line.isBlank()) {
                    allDone &= send(house, await(house.sale(sale)), line);
                }
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.UNEXPECTED, "standard input cannot be read (" + e.getMessage() + ")", e);
        }
        return allDone ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private boolean send(AuctionHouse house, SaleInfo info, String typed) {
        if (typed.strip().equalsIgnoreCase("help")) {
            String.format(Locale.ROOT, ClerkInput.HELP).lines().forEach(this::out);
            return true;
        }
        SaleWord command;
        try {
            command = ClerkInput.read(typed, info);
        } catch (IllegalArgumentException e) {
            if (arguments.isEmpty()) {
                context.lines().err(e.getMessage());
                return false;
            }
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
        if (!info.clerks().contains(info.you()) && !command.type().equals("clerk")) {
            context.lines()
                    .err(options.as() + " is not a clerk of " + sale + "; become one with 'clerk " + sale
                            + " desk', which all participants can see, or give a clerk's name with --as");
            return false;
        }
        BidResult result = await(house.say(sale, command));
        if (!result.accepted()) {
            context.lines().err(result.reason() == null ? "the command was refused" : result.reason());
        }
        SaleInfo now = await(house.sale(sale));
        if (json()) {
            out(result.outcome().json());
        } else if (result.accepted()) {
            LotInfo lot = command.lot().isEmpty() ? null : now.lot(command.lot());
            String line = lot == null ? currentLot(now) : line(lot);
            if (arguments.isEmpty() && context.interactive()) {
                show(line);
            } else {
                out(Tables.plain(line));
            }
        }
        return result.accepted();
    }

    /**
     * Prints a line unless it was just shown. Bids from the desktop app arrive on another thread, between the clerk's
     * commands.
     */
    private synchronized void show(String line) {
        if (!line.equals(shown)) {
            shown = line;
            out(Tables.plain(line));
        }
    }

    /** Describes the current lot, or the sale if no lot is current. */
    private static String currentLot(SaleInfo sale) {
        LotInfo lot = sale.inFront();
        if (lot == null || !sale.state().equals("running")) {
            return sale.saleId() + " is " + sale.state() + ", " + SaleCommand.sold(sale);
        }
        return line(lot);
    }

    private static String line(LotInfo lot) {
        String highBid = lot.leader() == null ? "" : ", " + Money.format(lot.priceCents()) + " by " + lot.who();
        String state = !lot.isOpen()
                ? lot.state()
                : "asking " + Money.format(lot.minimumCents())
                        + (lot.calls() == 1 ? ", going once" : lot.calls() > 1 ? ", going twice" : "");
        return "lot " + lot.lot() + " " + lot.title() + highBid + ": " + state;
    }
}
