package org.gavel.desktop.screens.sale.clerk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.node.clerk.ClerkWorkflow;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.money.AmountNotation;

/**
 * Connects the clerk's line and keys to a {@link ClerkWorkflow}, and keeps the answer to the last command. The clerk
 * need not wait for answers, because commands are applied in the order in which they were sent.
 *
 * <p>While a question is open, Enter alone and the single-key commands do nothing, so that a clerk who has not looked
 * up can neither confirm the slip nor sell the lot without the bid.
 */
final class ClerkController {
    private final BiFunction<String, SaleWord, CompletableFuture<BidResult>> house;
    private final BiFunction<String, SaleWord, CompletableFuture<RemovalPreview>> previews;
    private final Executor ui;
    private final AppClock appClock;
    private final LongSupplier clockMs;
    private final Runnable changed;
    private final DisplayedPrice askingPrice = new DisplayedPrice();
    /** A question waits for its answer while the clerk looks at another sale. */
    private final Map<String, SaleDesk> desks = new HashMap<>();

    private SaleDesk desk;
    private SaleWord last = SaleWord.clerk();
    /** The answers to the commands of the latest line, and of those that waited with it. They are shown together. */
    private Replies replies = new Replies();

    private String answer = "";
    private boolean failed;
    private int inFlight;

    private static final class Replies {
        private final List<String> sentences = new ArrayList<>();
        private boolean failed;
    }

    /**
     * @param house sends a command to the sale with the given ID
     * @param previews says what a removal, or an undo for a paddle, would do to the sale with the given ID
     * @param changed called when the screen must be refreshed
     */
    ClerkController(
            BiFunction<String, SaleWord, CompletableFuture<BidResult>> house,
            BiFunction<String, SaleWord, CompletableFuture<RemovalPreview>> previews,
            Executor ui,
            AppClock appClock,
            LongSupplier clockMs,
            Runnable changed) {
        this.house = house;
        this.previews = previews;
        this.ui = ui;
        this.appClock = appClock;
        this.clockMs = clockMs;
        this.changed = changed;
    }

    void follow(SaleModel now) {
        SaleDesk before = desk;
        desk = desks.computeIfAbsent(now.info().saleId(), id -> new SaleDesk());
        desk.sale = now;
        if (before != desk) {
            answer = "";
        }
        LotInfo front = now.info().inFront();
        long cents = front != null && front.isOpen() ? front.minimumCents() : -1;
        if (front != null && front.highBidder().paddle() == last.paddle() && front.priceCents() == last.amountCents()) {
            askingPrice.showKnown(cents);
        } else {
            askingPrice.show(cents, clockMs.getAsLong());
        }
    }

    /** Returns the question that waits for an answer. */
    Optional<Assessment> question() {
        return desk.workflow.question();
    }

    /** Returns the answer to the last command, or an empty string if there is nothing to report. */
    String answer() {
        return inFlight > 0 && answer.isEmpty() ? "…" : answer;
    }

    /** Returns whether the last command failed or was rejected. */
    boolean isError() {
        return failed;
    }

    /**
     * Handles the line that the clerk typed: a command, or the answer to a question.
     *
     * @return false if the line is invalid and should stay in the field for correction
     */
    boolean type(String typed) {
        if (typed.isBlank()) {
            return true;
        }
        if (question().isPresent() && Character.isLetter(typed.strip().charAt(0))) {
            ClerkWorkflow.answerIn(typed)
                    .ifPresentOrElse(this::reply, () -> answered(ClerkWorkflow.ANSWER_FIRST, true));
            return true;
        }
        try {
            enter(ClerkLine.read(typed, desk.sale, askingPrice.intended(clockMs.getAsLong())));
            return true;
        } catch (IllegalArgumentException e) {
            answered(e.getMessage(), true);
            return false;
        }
    }

    /** Sends the key's command, and returns false if the key does nothing at present. */
    boolean press(ClerkKey key) {
        boolean applies = desk.workflow.isIdle() && key.appliesTo(desk.sale);
        if (applies) {
            submit(key.command(desk.sale));
        }
        return applies;
    }

    /** Returns true, after a reminder, if a question is open and a line cannot begin with this character. */
    boolean refuses(String first) {
        boolean isStray = question().isPresent()
                && first.matches("\\p{L}")
                && ClerkWorkflow.answerIn(first).isEmpty();
        if (isStray) {
            answered(ClerkWorkflow.ANSWER_FIRST, true);
        }
        return isStray;
    }

    /** Answers the question, if there is one. */
    void reply(boolean yes) {
        if (question().isPresent()) {
            answer = String.join(" ", replies.sentences);
            failed = replies.failed;
            desk.workflow.answer(yes);
            changed.run();
        }
    }

    /** Sends a command, or holds it back with a question. */
    void submit(SaleWord command) {
        enter(new ClerkInput.Reading(command, "", List.of(), false));
    }

    private void enter(ClerkInput.Reading line) {
        if (!desk.workflow.accepts(line)) {
            answered("Nothing was sent. " + ClerkWorkflow.ANSWER_FIRST, true);
        } else if (!desk.workflow.isIdle()) {
            desk.workflow.enter(line);
            answered(desk.workflow.backlog(), true);
        } else {
            replies = new Replies();
            answer = "";
            failed = false;
            desk.workflow.enter(line);
            changed.run();
        }
    }

    private void replied(Replies line, String sentence, boolean isError) {
        line.sentences.add(sentence);
        line.failed |= isError;
        answered(String.join(" ", line.sentences).strip(), line.failed);
    }

    private void answered(String sentence, boolean isError) {
        answer = sentence;
        failed = isError;
        changed.run();
    }

    /** Serves the workflow of one sale. */
    private final class SaleDesk implements ClerkWorkflow.Desk {
        private final ClerkWorkflow workflow = new ClerkWorkflow(this);
        private SaleModel sale;

        @Override
        public ClerkEntry entry(SaleWord command, String ambiguity) {
            return sale.entry(command, ambiguity);
        }

        @Override
        public AmountNotation notation() {
            return MoneyFormat.notation();
        }

        @Override
        public CompletableFuture<RemovalPreview> preview(SaleWord command) {
            return previews.apply(sale.info().saleId(), command).whenCompleteAsync((preview, failure) -> {}, ui);
        }

        @Override
        public CompletableFuture<BidResult> send(ClerkWorkflow.Step step, SaleWord command) {
            inFlight++;
            last = command;
            SaleModel target = sale;
            Replies line = replies;
            String whose = step.isOfSeveral() || step.hasWaited() ? "Paddle " + command.paddle() + ": " : "";
            String start = step.hasWaited() ? "\n" : "";
            return house.apply(sale.info().saleId(), command)
                    .whenCompleteAsync(
                            (result, failure) -> {
                                inFlight--;
                                if (failure != null) {
                                    replied(line, start + whose + Failures.message(failure), true);
                                } else {
                                    replied(
                                            line,
                                            start
                                                    + (result.accepted() || step.isOfSeveral() ? "" : whose)
                                                    + ClerkAnswers.of(target, command, result, appClock.now()),
                                            !result.accepted());
                                }
                            },
                            ui);
        }

        @Override
        public void leaveOut(ClerkWorkflow.Step step, String why) {
            replied(replies, (step.hasWaited() ? "\n" : "") + LedgerModel.sentence(why), true);
        }

        @Override
        public void onQuestionChanged() {
            changed.run();
        }
    }
}
