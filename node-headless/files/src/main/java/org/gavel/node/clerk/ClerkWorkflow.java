package org.gavel.node.clerk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.DoubtKind;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;

/**
 * Takes a clerk's lines to one sale, in the terminal and in the app. It sends their commands in order, and holds a
 * doubtful one back with a question.
 *
 * <p>A question stays until it is answered. A clerk who has not looked up may meanwhile type further bids, which wait
 * behind it. Any other command is refused, so that the lot is not sold without those bids. One thread at a time may use
 * this class.
 */
public final class ClerkWorkflow {
    /** The answer to a line that neither answers the open question nor can wait behind it. */
    public static final String ANSWER_FIRST = "Answer the question first, with y or n.";

    /** The answer to a no. */
    public static final String DECLINED = "Cancelled. Nothing was sent.";

    /** What the workflow needs of a terminal or a window. */
    public interface Desk {
        /** Returns the command with what the client knows at present. */
        ClerkEntry entry(SaleWord command, String ambiguity);

        AmountNotation notation();

        /** Looks up what a removal, or an undo for a paddle, would do. It completes on the workflow's thread. */
        CompletableFuture<RemovalPreview> preview(SaleWord command);

        /** Sends a command. The answer completes on the workflow's thread. */
        CompletableFuture<BidResult> send(Step step, SaleWord command);

        /** Reports that a command is not sent, with a sentence that says why. */
        void leaveOut(Step step, String why);

        /** Reports that a look-up has changed the question. */
        void onQuestionChanged();
    }

    /**
     * One command of a line.
     *
     * @param hasWaited true if the line was typed while a question was open
     */
    public record Step(ClerkInput.Reading line, SaleWord command, boolean hasWaited) {
        /** Returns true if the line sells to several paddles. */
        public boolean isOfSeveral() {
            return !line.further().isEmpty();
        }
    }

    private final Desk desk;
    private final Deque<Step> waiting = new ArrayDeque<>();
    /** The step that waits for the answer to its question, or null. */
    private Step held;
    /** The question as it was last shown, and the command that a yes to it sends. */
    private Assessment question;

    private SaleWord confirmed;
    /** Says what the held removal or undo would do, or is empty. */
    private String effect = "";
    /** The answer to the last command, which is null if none was sent or the sale has not answered. */
    private CompletableFuture<BidResult> lastAnswer = CompletableFuture.completedFuture(null);

    public ClerkWorkflow(Desk desk) {
        this.desk = desk;
    }

    /** Returns true for a line that says yes, false for one that says no, and nothing for any other. */
    public static Optional<Boolean> answerIn(String typed) {
        return switch (typed.strip().toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> Optional.of(true);
            case "n", "no" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns true if nothing waits to be sent. */
    public boolean isIdle() {
        return held == null && waiting.isEmpty();
    }

    /** Returns true if a line can be entered now. */
    public boolean accepts(ClerkInput.Reading line) {
        return isIdle() || line.command().bidKind() != null;
    }

    /** Sends the commands of a line that this workflow {@link #accepts}, up to the first that has a question. */
    public void enter(ClerkInput.Reading line) {
        if (!accepts(line)) {
            throw new IllegalStateException("a question is open");
        }
        boolean hasToWait = !isIdle();
        line.commands().forEach(command -> waiting.add(new Step(line, command, hasToWait)));
        proceed();
    }

    /**
     * Returns the open question. Its figures follow the sale. If its doubt has gone, as when the lot has closed, it
     * stays as it was, and the sale decides on the command.
     */
    public Optional<Assessment> question() {
        if (held == null) {
            return Optional.empty();
        }
        assess();
        return Optional.of(effect.isEmpty() ? question : question.after(new Doubt(DoubtKind.IRREVERSIBLE, effect)));
    }

    /** Says how many bids wait behind the open question, or returns an empty string if none does. */
    public String backlog() {
        return switch (waiting.size()) {
            case 0 -> "";
            case 1 -> "One more bid waits for your answer.";
            default -> waiting.size() + " more bids wait for your answer.";
        };
    }

    /** Answers the open question, if there is one, and goes on with what has waited. */
    public void answer(boolean yes) {
        if (held == null) {
            return;
        }
        Step step = held;
        held = null;
        if (yes) {
            send(step, confirmed);
        } else {
            desk.leaveOut(
                    step,
                    step.isOfSeveral() || step.hasWaited || !waiting.isEmpty()
                            ? "Paddle " + step.command.paddle() + " was left out."
                            : DECLINED);
        }
        proceed();
    }

    /** Forgets every command that has not been sent, as after the cluster has failed to answer. */
    public void clear() {
        held = null;
        waiting.clear();
    }

    private void proceed() {
        while (held == null && !waiting.isEmpty()) {
            boolean needsPrice = waiting.peek().hasWaited && waiting.peek().line.isAtAskingPrice();
            if (needsPrice && !lastAnswer.isDone()) {
                lastAnswer.thenRun(() -> {
                    proceed();
                    desk.onQuestionChanged();
                });
                return;
            }
            Step step = needsPrice ? atPresentPrice(waiting.poll()) : waiting.poll();
            held = step;
            effect = "";
            if (!assess()) {
                held = null;
                send(step, step.command);
            } else if (step.command.action() == SaleAction.REMOVE_BIDS
                    || RemovalSentences.isUndoOfBid(step.command, entry().sale())) {
                preview(step);
            }
        }
    }

    private void send(Step step, SaleWord command) {
        desk.entry(command, "")
                .refusal()
                .ifPresentOrElse(
                        why -> desk.leaveOut(step, why),
                        () -> lastAnswer = desk.send(step, command).exceptionally(failure -> null));
    }

    /**
     * A bid that waited without an amount was meant to top the bids before it. Nobody has seen the price that this
     * comes to, so it has to be confirmed.
     */
    private Step atPresentPrice(Step step) {
        SaleWord typed = step.command;
        SaleInfo sale = desk.entry(typed, "").sale();
        LotInfo lot = sale.lot(typed.lot());
        BidResult last = lastAnswer.join();
        // A window may show the last bid a moment after its answer.
        long answeredCents = last != null && typed.lot().equals(last.outcome().lot()) ? last.minimumCents() : 0;
        long cents = lot == null || !lot.isOpen() ? 0 : Math.max(lot.minimumCents(), answeredCents);
        if (cents <= typed.amountCents()) {
            return step;
        }
        SaleWord bid = SaleWord.bid(typed.lot(), cents, typed.paddle());
        String doubt = "The asking price has risen from " + desk.notation().billed(typed.amountCents(), sale.currency())
                + " while this bid waited.";
        return new Step(new ClerkInput.Reading(bid, doubt, List.of(), false), bid, true);
    }

    private ClerkEntry entry() {
        return desk.entry(held.command, held.line.doubt());
    }

    private boolean assess() {
        ClerkEntry entry = entry();
        Assessment now = entry.assess(desk.notation());
        if (now.isDoubtful()) {
            question = now;
            confirmed = entry.confirmed();
        }
        return now.isDoubtful();
    }

    private void preview(Step step) {
        effect = "Looking up the bids…";
        desk.preview(step.command).whenComplete((preview, failure) -> {
            if (held != step) {
                return;
            }
            String currency = entry().sale().currency();
            LongFunction<String> money = cents -> desk.notation().billed(cents, currency);
            if (failure != null) {
                effect = "The bids could not be looked up.";
            } else if (!preview.changes().isEmpty()) {
                effect = RemovalSentences.summary(preview, money);
            } else {
                held = null;
                desk.leaveOut(
                        step,
                        step.command.action() == SaleAction.UNDO
                                ? RemovalSentences.undoSummary(preview, money)
                                : ReasonCode.NO_BIDS_TO_REMOVE
                                        .with(step.command.paddle())
                                        .sentence());
                proceed();
            }
            desk.onQuestionChanged();
        });
    }
}
