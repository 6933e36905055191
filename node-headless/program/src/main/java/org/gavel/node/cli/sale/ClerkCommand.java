package org.gavel.node.cli.sale;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.node.clerk.ClerkSyntax;
import org.gavel.node.clerk.ClerkWorkflow;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.CommandReader;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.StandardInput;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.BidKind;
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
import picocli.CommandLine.Option;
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
    private static final List<String> QUIT = List.of("quit", "exit", "bye");

    @Parameters(index = "0", paramLabel = "AUCTION", description = "the sale's ID")
    String sale;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "a clerk command from the list below (default: read standard input)")
    List<String> arguments = new ArrayList<>();

    @Option(names = "--yes", description = "send doubtful commands without asking")
    boolean yes;

    private String shown = "";
    private TerminalDesk desk;
    private ClerkWorkflow workflow;
    /** False once a command has been refused or left out. */
    private boolean allDone = true;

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
                        "At a terminal, you are asked before a command that looks like a slip. A script stops there, unless it has --yes.",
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
        desk = new TerminalDesk(house);
        workflow = new ClerkWorkflow(desk);
        if (!arguments.isEmpty()) {
            enter(house, info, String.join(" ", arguments));
            return allDone ? ExitCode.DONE : ExitCode.REFUSED;
        }
        if (context.shell() != null) {
            throw CliException.usage("add a clerk command, such as 'clerk " + sale + " next'; 'help clerk' lists them");
        }
        return readCommands(house, info);
    }

    /**
     * Reads commands until the input ends. A refused command is reported and sets the exit code, but the sale
     * continues. A script stops at a doubtful command, because its later lines may depend on that one.
     */
    private int readCommands(AuctionHouse house, SaleInfo first) {
        if (context.interactive()) {
            context.lines().err("'help' lists the clerk commands");
            show(ClerkReplies.currentLot(ledger.current(first)));
            house.watch(sale, new AuctionListener() {
                @Override
                public void onEvent(AuctionEvent event) {
                    // Only the event's effect on the lots is shown, in onSale.
                }

                @Override
                public void onSale(SaleInfo now) {
                    show(ClerkReplies.currentLot(ledger.shown(now)));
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
                    enter(house, await(house.sale(sale)), line);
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

    private void enter(AuctionHouse house, SaleInfo info, String typed) {
        if (typed.strip().matches("(?i)/?help")) {
            String.format(Locale.ROOT, HELP).lines().forEach(this::out);
            return;
        }
        try {
            if (ClerkCorrection.isOne(typed)) {
                ClerkCorrection correction = ClerkCorrection.read(typed, info);
                Ledger before = await(house.ledger());
                record(house, before, correction.changeIn(before), correction.reason(), typed);
                return;
            }
            ClerkInput.Reading reading = ClerkInput.read(typed, info);
            SaleWord command = reading.command();
            if (command.action() == SaleAction.PADDLE && info.phase() == SalePhase.FINISHED) {
                Ledger before = await(house.ledger());
                record(house, before, ClerkLedger.naming(before, info, command.paddle(), command.text()), "", typed);
            } else if (maySend(command, info)) {
                send(info, reading, typed);
            }
        } catch (LedgerException | RefusedException e) {
            refuse(e.getMessage());
        } catch (IllegalArgumentException e) {
            if (!arguments.isEmpty()) {
                throw new CliException(ExitCode.USAGE, e.getMessage(), e);
            }
            refuse(e.getMessage());
        } finally {
            workflow.clear();
        }
    }

    /** A script sends no part of a doubtful line, so that nobody is billed twice when it is run again. */
    private void send(SaleInfo info, ClerkInput.Reading line, String typed) {
        desk.prepare(info, line);
        if (!yes && !mayAsk()) {
            line.commands().forEach(command -> requireNoDoubt(desk.entry(command, line.doubt()), typed));
        }
        workflow.enter(line);
        for (Optional<Assessment> open = workflow.question(); open.isPresent(); open = workflow.question()) {
            workflow.answer(yes || isConfirmed(open.get(), this::queue));
        }
    }

    /** Lets a bid that was typed in place of an answer wait behind the question. */
    private String queue(String typed) {
        try {
            ClerkInput.Reading line = ClerkInput.read(typed, desk.info);
            if (workflow.accepts(line)) {
                desk.prepare(desk.info, line);
                workflow.enter(line);
                return workflow.backlog();
            }
        } catch (IllegalArgumentException e) {
            // The line is refused like any other that is not a bid.
        }
        return notSent(typed);
    }

    private static String notSent(String typed) {
        return "'" + typed.strip() + "' was not sent. " + ClerkWorkflow.ANSWER_FIRST;
    }

    private void record(AuctionHouse house, Ledger before, Change change, String reason, String typed) {
        Entry entry = await(LedgerChanges.read(house, before, change));
        if (!yes && !mayAsk()) {
            requireNoDoubt(entry, typed);
        }
        Assessment assessment = entry.assess(AmountNotation.TERMINAL);
        if (!yes && assessment.isDoubtful() && !isConfirmed(assessment, ClerkCommand::notSent)) {
            refuse(ClerkWorkflow.DECLINED);
            return;
        }
        ClerkLedger.Recorded recorded = ledger.record(change, reason);
        out(json() ? EntryJson.toJson(recorded.change()).toString() : Tables.plain(recorded.description()));
    }

    private void requireNoDoubt(Entry entry, String typed) {
        Assessment assessment = entry.assess(AmountNotation.TERMINAL);
        if (!assessment.isDoubtful()) {
            return;
        }
        CliException refusal = Question.needsYes(Tables.plain(assessment.reasons()));
        throw in == null
                ? refusal
                : new CliException(
                        ExitCode.REFUSED,
                        "'" + Tables.plain(typed.strip()) + "' and the lines after it were not sent. "
                                + refusal.getMessage());
    }

    private boolean mayAsk() {
        return in == null ? Question.isWelcome(context) : context.interactive();
    }

    private boolean refuse(String why) {
        context.lines().err(why);
        allDone = false;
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

    /**
     * Asks until the clerk says yes or no, or the input ends.
     *
     * @param otherLine takes a line that is no answer, and says what has become of it
     */
    private boolean isConfirmed(Assessment assessment, UnaryOperator<String> otherLine) {
        while (true) {
            String typed = ask(Tables.plain(assessment.text()) + " (yes/no)");
            if (typed == null || in == null) {
                return typed != null && ClerkWorkflow.answerIn(typed).orElse(false);
            }
            Optional<Boolean> answer = ClerkWorkflow.answerIn(typed);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (!typed.isBlank()) {
                context.lines().err(Tables.plain(otherLine.apply(typed)));
            }
        }
    }

    private String ask(String question) {
        if (context.shell() != null) {
            return context.shell().ask(question + " ");
        }
        context.lines().err(question);
        try {
            return in == null ? StandardInput.readLine(context.in()) : in.readLine();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Serves the workflow, and waits for each answer of the sale. */
    private final class TerminalDesk implements ClerkWorkflow.Desk {
        private final AuctionHouse house;
        private SaleInfo info;

        TerminalDesk(AuctionHouse house) {
            this.house = house;
        }

        void prepare(SaleInfo now, ClerkInput.Reading line) {
            info = now;
            line.commands().stream()
                    .filter(command -> !yes || command.bidKind() == BidKind.MAXIMUM) // A yes does not lift a refusal.
                    .forEach(command -> ledger.lookUp(command, now));
        }

        @Override
        public ClerkEntry entry(SaleWord command, String ambiguity) {
            return new ClerkEntry(command, ambiguity, info, ledger.names(), ledger.last());
        }

        @Override
        public AmountNotation notation() {
            return AmountNotation.TERMINAL;
        }

        @Override
        public CompletableFuture<RemovalPreview> preview(SaleWord command) {
            RemovalPreview preview = await(
                    command.action() == SaleAction.UNDO
                            ? house.histories().previewUndo(sale, command.lot(), command.paddle())
                            : house.histories().previewRemoval(sale, command.paddle()));
            if (yes || RemovalSentences.exceedsSummary(preview)) {
                RemovalSentences.preview(preview).forEach(context.lines()::err);
            }
            return CompletableFuture.completedFuture(preview);
        }

        /** If a line sells to several paddles and fails, says how far it got, so that nobody is billed twice. */
        @Override
        public CompletableFuture<BidResult> send(ClerkWorkflow.Step step, SaleWord command) {
            try {
                return CompletableFuture.completedFuture(say(house, info, command, step.hasWaited()));
            } catch (ClientException e) {
                if (step.isOfSeveral() || !workflow.backlog().isEmpty()) {
                    refuse("the command for paddle " + command.paddle()
                            + " was not confirmed, and none after it was sent");
                }
                throw e;
            }
        }

        @Override
        public void leaveOut(ClerkWorkflow.Step step, String why) {
            ledger.forget(step.command().paddle());
            refuse(why);
        }

        @Override
        public void onQuestionChanged() {
            // The question is printed only once its preview is known.
        }
    }

    /** Returns the answer, or null if the sale had ended already. */
    private BidResult say(AuctionHouse house, SaleInfo info, SaleWord command, boolean hasWaited) {
        BidResult result;
        try {
            result = ClosingLots.say(house, info, command);
        } catch (RefusedException e) {
            if (reportIfEndedAlready(house, command)) {
                return null;
            }
            throw e;
        }
        if (!result.accepted() && reportIfEndedAlready(house, command)) {
            return null;
        }
        SaleInfo now = await(house.sale(sale));
        desk.info = now;
        if (!result.accepted()) {
            LotInfo lot = ClerkEntry.lotOf(command, now);
            boolean oneOfMany = command.action() == SaleAction.BUY_NOW && lot != null && lot.hasFixedPrice();
            refuse((oneOfMany || hasWaited ? "paddle " + command.paddle() + ": " : "")
                    + (result.reason() == null
                            ? "the command was refused"
                            : SaleSentences.rejection(result.outcome().why(), Money::format)));
            ClerkReplies.lateRemedy(command, now).ifPresent(this::refuse);
        } else if (command.action() == SaleAction.PADDLE) {
            ledger.settleName(now, command).forEach(note -> context.lines().err(Tables.plain(note)));
        }
        if (json()) {
            out(result.outcome().json());
        } else if (result.accepted()) {
            LotInfo lot = ClerkEntry.lotOf(command, now);
            ledger.lookUp(lot == null ? 0 : lot.highBidder().paddle(), now);
            boolean showsTotals = command.action() == SaleAction.END
                    || command.action() == SaleAction.CLOSE_LOTS
                            && command.lot().isEmpty();
            print(ClerkReplies.describe(
                    command, result, showsTotals ? ledger.current(now) : ledger.shown(now), ledger.names()));
        }
        ledger.refundsAfter(result.outcome().undone().orElse(null))
                .forEach(note -> context.lines().err(Tables.plain(note)));
        return result;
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
            print(ClerkReplies.currentLot(ledger.current(now)));
        }
        return true;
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
}
