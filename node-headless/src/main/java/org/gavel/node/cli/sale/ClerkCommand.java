package org.gavel.node.cli.sale;

import java.io.IOException;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.CommandReader;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.StandardInput;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.ClerkQuestion;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.node.text.ClerkInput;
import org.gavel.node.text.ClerkSyntax;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "clerk",
        description =
                "Runs a sale as its clerk. Sends one clerk command, or reads commands from standard input, one per line, if none is given.")
public final class ClerkCommand extends BidderCommand {
    private static final String HELP = ClerkSyntax.help() + "%n" + ClerkCorrection.HELP
            + "%n  N, G, S, P, U, B     next, going once, sold, passed, undo, and break (pause or resume)"
            + "%n  quit                 exits; the sale continues";

    private static final long STATUS_WAIT_MS = 3_000;
    private static final String DECLINED = "nothing was sent, because you did not answer yes";
    private static final List<String> QUIT = List.of("quit", "exit", "bye");
    /** The commands whose answer is the new state of their lot or of the sale, in place of a sentence. */
    private static final Set<SaleAction> SHOWN_BY_THE_STATE = EnumSet.of(
            SaleAction.BUY_NOW,
            SaleAction.BEGIN,
            SaleAction.NEXT,
            SaleAction.CALL,
            SaleAction.SOLD,
            SaleAction.PASSED,
            SaleAction.ACCEPT,
            SaleAction.PAUSE,
            SaleAction.RESUME,
            SaleAction.WITHDRAW,
            SaleAction.RESTORE,
            SaleAction.REOFFER,
            SaleAction.END,
            SaleAction.CLERK);

    @Parameters(index = "0", paramLabel = "AUCTION", description = "the sale's ID")
    String sale;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "a clerk command from the list below (default: read standard input)")
    List<String> arguments = new ArrayList<>();

    private String shown = "";
    private ClerkLedger ledger;
    /** Supplies commands and answers, or is null if the command was given as an argument. */
    private CommandReader in;

    /** Sets the end of the help, with the clerk's commands. An annotation could hold only a constant. */
    @Spec
    void setFooter(CommandSpec spec) {
        spec.usageMessage()
                .footer(
                        "",
                        "Clerk commands:",
                        HELP,
                        "",
                        "The user who started the sale is its clerk. Others become clerks with 'desk' or 'admit', which all can see.",
                        "At a terminal, you are asked before a command that looks like a slip. Scripts are never asked.",
                        "",
                        "Examples:",
                        "  gavel-node clerk evening-1",
                        "  gavel-node clerk evening-1 47 130",
                        "  gavel-node clerk evening-1 \"#12 undo\"",
                        "  gavel-node clerk evening-1 sold");
    }

    @Override
    public int run(AuctionHouse house) {
        try {
            return runSale(house);
        } catch (NoAnswerException e) {
            throw new NoAnswerException(e.getMessage() + " (" + causeOfSilence(house)
                    + "). Once the sale answers, check with 'sale " + sale + "' before you repeat the command");
        }
    }

    private String causeOfSilence(AuctionHouse house) {
        return await(house.status()
                        .thenApply(status -> status.auctions().stream()
                                .filter(auction -> auction.auctionId().equals(sale))
                                .findFirst()
                                .map(AuctionInfo::notice)
                                .or(() -> Optional.ofNullable(status.notice())))
                        .orTimeout(STATUS_WAIT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(unanswered -> Optional.empty()))
                .orElse("'status' may show why");
    }

    /** An auction of one item has no clerk, but it is in a break after a restore. */
    private boolean isSingleAuction(AuctionHouse house) {
        return await(house.list()).auctions().stream()
                .anyMatch(one -> one.auctionId().equals(sale)
                        && !one.isSale()
                        && !one.status().isOver());
    }

    private int resumeItem(AuctionHouse house) {
        BidResult result = await(house.say(sale, SaleWord.resume()));
        if (!result.accepted()) {
            throw new RefusedException(sale + " is not in a break");
        }
        out(json() ? result.outcome().json() : sale + " takes bids again");
        return ExitCode.DONE;
    }

    private int runSale(AuctionHouse house) {
        if (String.join(" ", arguments).strip().equalsIgnoreCase(SaleAction.RESUME.word()) && isSingleAuction(house)) {
            return resumeItem(house);
        }
        SaleInfo info = await(house.sale(sale));
        ledger = new ClerkLedger(house);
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
                    show(currentLot(now.withGuestNames(ledger.names())));
                }
            });
        }
        try {
            in = new CommandReader(context.in());
            for (String line = in.readLine(); line != null && !QUIT.contains(line.strip()); line = in.readLine()) {
                if (CommandReader.isTooLong(line)) {
                    context.lines().err(CommandReader.TOO_LONG);
                    allDone = false;
                } else if (!line.isBlank() && !isComment(line)) {
                    allDone &= send(house, await(house.sale(sale)), line);
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return allDone ? ExitCode.DONE : ExitCode.REFUSED;
    }

    /** In a script, a space tells a comment from a line for a lot, such as {@code #12 undo}. */
    private boolean isComment(String line) {
        return !context.interactive() && line.strip().matches("#(\\s.*)?");
    }

    private static CliException unreadable(IOException e) {
        return new CliException(ExitCode.UNEXPECTED, "standard input cannot be read (" + e.getMessage() + ")", e);
    }

    private boolean send(AuctionHouse house, SaleInfo info, String typed) {
        if (typed.strip().matches("(?i)/?help")) {
            String.format(Locale.ROOT, HELP).lines().forEach(this::out);
            return true;
        }
        try {
            if (ClerkCorrection.isOne(typed)) {
                return correct(house, await(house.ledger()), ClerkCorrection.read(typed, info));
            }
            ClerkInput.Reading reading = ClerkInput.read(typed, info);
            SaleWord command = reading.command();
            if (command.action() == SaleAction.PADDLE && info.phase() == SalePhase.FINISHED) {
                return report(ledger.name(info, command.paddle(), command.text()));
            }
            if (!maySend(command, info)) {
                return false;
            }
            return sendAll(house, info, reading);
        } catch (LedgerException | RefusedException e) {
            return refuse(e.getMessage());
        } catch (IllegalArgumentException e) {
            if (arguments.isEmpty()) {
                return refuse(e.getMessage());
            }
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    /** If a line sells to several paddles and fails, says how far it got, so that nobody is billed twice. */
    private boolean sendAll(AuctionHouse house, SaleInfo info, ClerkInput.Reading line) {
        List<SaleWord> commands = line.commands();
        boolean allDone = true;
        for (int i = 0; i < commands.size(); i++) {
            try {
                allDone &= sendIfConfirmed(house, info, commands.get(i), line.doubt());
            } catch (ClientException e) {
                if (commands.size() > 1) {
                    refuse("the purchase of paddle " + commands.get(i).paddle()
                            + " was not confirmed, and none after it on this line was sent");
                }
                throw e;
            }
        }
        return allDone;
    }

    private boolean correct(AuctionHouse house, Ledger before, ClerkCorrection correction) {
        Change change = correction.changeIn(before);
        Assessment assessment = await(LedgerChanges.read(house, before, change)).assess(AmountNotation.TERMINAL);
        if (assessment.isDoubtful() && !mayAsk()) {
            context.lines().err(Tables.plain(assessment.reasons()));
        } else if (assessment.isDoubtful() && !isConfirmed(assessment.text())) {
            return refuse(DECLINED);
        }
        return report(ledger.record(change, correction.reason()));
    }

    private boolean mayAsk() {
        return in == null ? Question.isWelcome(context) : context.interactive();
    }

    private boolean refuse(String why) {
        context.lines().err(why);
        return false;
    }

    private boolean maySend(SaleWord command, SaleInfo info) {
        if (info.isClerk() || command.action() == SaleAction.CLERK) {
            return true;
        }
        String remedy = info.phase() == SalePhase.FINISHED
                ? "the sale is finished, so ask a clerk to run 'checkout --admit " + info.you() + "'"
                : info.desk().closed()
                        ? "run 'join " + sale + "' and ask a clerk to enter 'admit " + options.as() + "'"
                        : "become one with 'clerk " + sale + " desk', which all participants can see";
        return refuse(options.as() + " is not a clerk of " + sale + "; " + remedy
                + ", or give --as the name under which this computer became one");
    }

    private boolean sendIfConfirmed(AuctionHouse house, SaleInfo info, SaleWord command, String doubt) {
        if (command.action() == SaleAction.REMOVE_BIDS) {
            RemovalPreview preview = await(house.histories().previewRemoval(sale, command.paddle()));
            RemovalSentences.preview(preview).forEach(context.lines()::err);
            if (preview.changes().isEmpty()) {
                return refuse(
                        ReasonCode.NO_BIDS_TO_REMOVE.with(command.paddle()).sentence());
            }
        }
        if (!mayAsk()) {
            if (!doubt.isEmpty()) {
                context.lines().err(Tables.plain(doubt));
            }
            return say(house, info, command);
        }
        if (RemovalSentences.isUndoOfBid(command, info)) {
            RemovalPreview preview = await(house.histories().previewUndo(sale, command.lot(), command.paddle()));
            if (preview.changes().isEmpty()) {
                return refuse(RemovalSentences.undoSummary(preview, Money::format));
            }
            RemovalSentences.preview(preview).forEach(context.lines()::err);
        }
        if (command.paddle() != 0) {
            ledger.lookUp(command.paddle(), info);
        }
        Map<Integer, String> guests = ledger.names();
        Optional<ClerkQuestion> question =
                ClerkQuestion.before(command, doubt, info.withGuestNames(guests), guests, Money::format);
        if (question.isPresent() && !isConfirmed(question.get().text())) {
            ledger.forget(command.paddle());
            return refuse(DECLINED);
        }
        return say(house, info, question.map(ClerkQuestion::confirmed).orElse(command));
    }

    private boolean isConfirmed(String question) {
        String text = Tables.plain(question) + " (yes/no)";
        String answer;
        if (context.shell() != null) {
            answer = context.shell().ask(text + " ");
        } else {
            context.lines().err(text);
            try {
                answer = in == null ? StandardInput.readLine(context.in()) : in.readLine();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
        return answer != null && answer.strip().matches("(?i)y|yes");
    }

    private boolean say(AuctionHouse house, SaleInfo info, SaleWord command) {
        BidResult result;
        try {
            result = ClosingLots.say(house, info, command);
        } catch (RefusedException e) {
            if (reportIfEndedAlready(house, command)) {
                return true;
            }
            throw e;
        }
        if (!result.accepted() && reportIfEndedAlready(house, command)) {
            return true;
        }
        SaleInfo now = await(house.sale(sale));
        if (!result.accepted()) {
            LotInfo lot = lotOf(command, now);
            boolean oneOfMany = command.action() == SaleAction.BUY_NOW && lot != null && lot.hasFixedPrice();
            refuse((oneOfMany ? "paddle " + command.paddle() + ": " : "")
                    + (result.reason() == null
                            ? "the command was refused"
                            : SaleSentences.rejection(result.outcome().why(), Money::format)));
            lateRemedy(command, now).ifPresent(this::refuse);
        } else if (command.action() == SaleAction.PADDLE) {
            ledger.settleName(now, command).forEach(note -> context.lines().err(Tables.plain(note)));
        }
        if (json()) {
            out(result.outcome().json());
        } else if (result.accepted()) {
            LotInfo lot = lotOf(command, now);
            ledger.lookUp(lot == null ? 0 : lot.highBidder().paddle(), now);
            print(describe(command, result, now.withGuestNames(ledger.names())));
        }
        ledger.refundsAfter(result.outcome().undone().orElse(null))
                .forEach(note -> context.lines().err(Tables.plain(note)));
        return result.accepted();
    }

    /** A timed or silent sale ends by itself after its last lot, and then {@code end} has what it asked for. */
    private boolean reportIfEndedAlready(AuctionHouse house, SaleWord command) {
        if (command.action() != SaleAction.END) {
            return false;
        }
        SaleInfo now = await(house.sale(sale));
        if (now.phase() != SalePhase.FINISHED) {
            return false;
        }
        if (json()) {
            long soldCents = now.lots().stream().mapToLong(LotInfo::soldCents).sum();
            out(Json.object("type", "closed", "result", "accepted", "priceCents", soldCents)
                    .toString());
        } else {
            print(currentLot(now));
        }
        return true;
    }

    private static LotInfo lotOf(SaleWord command, SaleInfo sale) {
        return command.lot().isEmpty() ? sale.inFront() : sale.lot(command.lot());
    }

    /** Says how a lot can still be changed after the sale has refused to change it because it is sold. */
    private static Optional<String> lateRemedy(SaleWord command, SaleInfo sale) {
        LotInfo lot = lotOf(command, sale);
        if (lot == null
                || !lot.isSold()
                || !List.of(SaleAction.UNDO, SaleAction.WITHDRAW, SaleAction.NEXT)
                        .contains(command.action())
                || command.action() == SaleAction.NEXT && command.lot().isEmpty()) {
            return Optional.empty();
        }
        if (lot.hasFixedPrice()) {
            return Optional.of(
                    "'#" + lot.lot()
                            + " PADDLE undo' takes a purchase back while the sale runs, and 'correct' changes one by its number in 'results'");
        }
        String correct = "'correct " + sale.saleId() + "/" + lot.lot();
        return Optional.of(correct + " --paddle N --price AMOUNT' changes the buyer or the price, and " + correct
                + " --void' cancels the sale"
                + (sale.phase() == SalePhase.FINISHED ? "" : "; 'reoffer " + lot.lot() + "' puts the lot up again"));
    }

    private boolean report(ClerkLedger.Recorded recorded) {
        out(json() ? EntryJson.toJson(recorded.change()).toString() : Tables.plain(recorded.description()));
        return true;
    }

    private String describe(SaleWord command, BidResult result, SaleInfo now) {
        LotInfo lot = command.lot().isEmpty() ? null : now.lot(command.lot());
        String state = lot == null ? currentLot(now) : line(lot);
        SaleSentences sentences = new SaleSentences(Money::format, ledger.names());
        SaleAction action = command.action();
        if (action == SaleAction.BID || action == SaleAction.MAXIMUM) {
            return describeBid(command, result) + state;
        }
        if (result.outcome().purchased() > 0) {
            return "paddle " + command.paddle() + " bought one; " + state;
        }
        if (action == SaleAction.WITHDRAW && lot != null && lot.soldCents() > 0) {
            return state + "; its purchases stay on the bills";
        }
        if (action == SaleAction.CLOSES) {
            return now.saleId() + " "
                    + ClosingSentences.of(now, ZonedDateTime.now()).orElse("has closed");
        }
        if (action == SaleAction.UNDO) {
            return sentences.undone(result.outcome()) + "; " + state;
        }
        if (action == SaleAction.CLOSE_LOTS) {
            return describeClosing(lot, now);
        }
        if (action == SaleAction.MOVE_END) {
            return describeEnd(lot, now);
        }
        return SHOWN_BY_THE_STATE.contains(action) ? state : sentences.answer(command, result.outcome());
    }

    /** Says what the lot's line does not show. It leaves out a maximum, because others may see the clerk's screen. */
    private static String describeBid(SaleWord bid, BidResult result) {
        if (result.reason() != null) {
            return result.reason() + "; ";
        }
        if (!result.winning()) {
            return "paddle " + bid.paddle() + " was outbid at once by an earlier maximum; ";
        }
        return bid.bidKind() == BidKind.MAXIMUM ? "the maximum of paddle " + bid.paddle() + " is recorded; " : "";
    }

    /** The lots are sold or passed one by one after the answer, so a count of the sold ones would be too low. */
    private static String describeClosing(LotInfo lot, SaleInfo sale) {
        if (lot == null) {
            return "the open lots are closing; 'sale " + sale.saleId() + "' shows the results";
        }
        return line(lot, lot.isOpen() ? "closing" : lot.phase().word());
    }

    private static String describeEnd(LotInfo lot, SaleInfo sale) {
        if (lot != null) {
            return "lot " + lot.lot() + " " + lot.title() + " ends in " + Durations.clock(sale.leftMs(lot));
        }
        long lastMs = sale.lots().stream().mapToLong(sale::leftMs).max().orElse(0);
        return "the last open lot ends in " + Durations.clock(lastMs);
    }

    private void print(String line) {
        if (arguments.isEmpty() && context.interactive()) {
            show(line);
        } else {
            out(Tables.plain(line));
        }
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
        if (lot == null || sale.phase() != SalePhase.RUNNING) {
            return sale.saleId() + " is " + sale.phase().word() + ", " + SaleCommand.sold(sale)
                    + ClosingSentences.of(sale, ZonedDateTime.now())
                            .filter(any -> sale.phase() != SalePhase.PAUSED)
                            .map(closing -> "; it " + closing)
                            .orElse("");
        }
        return line(lot);
    }

    private static String line(LotInfo lot) {
        String state = !lot.isOpen()
                ? lot.phase().word()
                : (lot.hasFixedPrice()
                                ? Money.format(lot.priceCents()) + " each"
                                : "asking " + Money.format(lot.minimumCents()))
                        + (lot.timing().calls() == 1
                                ? ", going once"
                                : lot.timing().calls() > 1 ? ", going twice" : "")
                        + (lot.amounts().buyNowCents() == null || lot.hasFixedPrice()
                                ? ""
                                : ", buy now " + Money.format(lot.amounts().buyNowCents()));
        return line(lot, state);
    }

    private static String line(LotInfo lot, String state) {
        String highBid = lot.highBidder().isNobody() ? "" : ", " + Money.format(lot.priceCents()) + " by " + lot.who();
        return "lot " + lot.lot() + " " + lot.title() + highBid + ": " + state
                + (lot.hasFixedPrice() ? ", " + lot.fixedPrice().describe() : "");
    }
}
