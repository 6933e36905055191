package org.gavel.desktop.screens.sale.clerk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.client.prompts.ClerkQuestion;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.node.text.ClerkInput;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;

/**
 * Sends a clerk's commands to the sale and keeps the answer to the last one. The clerk need not wait for answers,
 * because commands are applied in the order in which they were sent.
 *
 * <p>A command that is probably a slip is held back with a question. Only a line that says yes sends it. Until the
 * clerk answers, Enter alone and the single-key commands do nothing, so that a clerk who has not looked up can neither
 * confirm the slip nor sell the lot without the bid.
 */
final class ClerkController {
    private static final List<String> YES = List.of("y", "yes");
    private static final List<String> NO = List.of("n", "no");

    private final BiFunction<String, SaleWord, CompletableFuture<BidResult>> house;
    private final BiFunction<String, SaleWord, CompletableFuture<RemovalPreview>> previews;
    private final Executor ui;
    private final AppClock appClock;
    private final LongSupplier clockMs;
    private final Runnable changed;
    private final DisplayedPrice askingPrice = new DisplayedPrice();
    private SaleModel sale;
    private SaleWord last = SaleWord.clerk();
    /** The command that waits for the answer to its question, or null. */
    private SaleWord held;
    /** Says how the line of that command was read if it was ambiguous, or what a removal or an undo would do. */
    private String doubt = "";

    /** The purchases of the same line that follow the held one. */
    private final Deque<SaleWord> following = new ArrayDeque<>();

    /** Whether the latest line sells to several paddles. */
    private boolean isOfSeveral;
    /** The answers to the commands of the latest line, which are shown together. */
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
        if (sale != null && !sale.info().saleId().equals(now.info().saleId())) {
            held = null;
            answer = "";
        }
        sale = now;
        if (held != null && question().isEmpty()) {
            String lapse = "The sale changed before you answered. " + unsent();
            held = null;
            replies.failed = true;
            replies.sentences.add(
                    isOfSeveral
                            ? lapse
                            : "Nothing was sent, because the sale changed before you answered. Enter the command again.");
            answer = String.join(" ", replies.sentences);
            failed = true;
        }
        LotInfo front = now.info().inFront();
        long cents = front != null && front.isOpen() ? front.minimumCents() : -1;
        if (front != null && front.highBidder().paddle() == last.paddle() && front.priceCents() == last.amountCents()) {
            askingPrice.showKnown(cents);
        } else {
            askingPrice.show(cents, clockMs.getAsLong());
        }
    }

    /** Returns the question that waits for an answer. Its figures follow the sale. */
    Optional<ClerkQuestion> question() {
        return held == null
                ? Optional.empty()
                : ClerkQuestion.before(
                        held,
                        doubt,
                        sale.info().withGuestNames(sale.guestNames()),
                        sale.guestNames(),
                        sale.money()::format);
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
        String text = typed.strip().toLowerCase(Locale.ROOT);
        if (held != null && (text.isEmpty() || Character.isLetter(text.charAt(0)))) {
            if (YES.contains(text) || NO.contains(text)) {
                reply(YES.contains(text));
            }
            return true;
        }
        try {
            if (!text.isEmpty()) {
                ClerkInput.Reading line = ClerkLine.read(typed, sale, askingPrice.intended(clockMs.getAsLong()));
                submit(line.commands(), line.doubt());
            }
            return true;
        } catch (IllegalArgumentException e) {
            answered(e.getMessage(), true);
            return false;
        }
    }

    /** Sends the key's command, and returns false if the key does nothing at present. */
    boolean press(ClerkKey key) {
        boolean applies = held == null && key.appliesTo(sale);
        if (applies) {
            submit(key.command(sale));
        }
        return applies;
    }

    /** Answers the question, if there is one. */
    void reply(boolean yes) {
        question().ifPresent(question -> {
            held = null;
            if (yes) {
                send(question.confirmed());
            } else {
                replied(
                        replies,
                        isOfSeveral
                                ? "Paddle " + question.confirmed().paddle() + " was left out."
                                : "Cancelled. Nothing was sent.",
                        true);
            }
            proceed();
        });
    }

    /** Sends a command, or holds it back with a question. It replaces a command that was held back. */
    void submit(SaleWord command) {
        submit(List.of(command), "");
    }

    private void submit(List<SaleWord> commands, String doubtAboutLine) {
        String dropped = held != null && (isOfSeveral || !correctsHeld(commands)) ? unsent() : "";
        held = null;
        isOfSeveral = commands.size() > 1;
        doubt = doubtAboutLine;
        following.clear();
        following.addAll(commands);
        replies = new Replies();
        answer = "";
        failed = false;
        if (!dropped.isEmpty()) {
            replied(replies, dropped, true);
        }
        proceed();
    }

    private boolean correctsHeld(List<SaleWord> commands) {
        return commands.stream()
                .anyMatch(next -> next.action() == held.action()
                        && next.paddle() == held.paddle()
                        && Objects.equals(next.lot(), held.lot()));
    }

    /** Names the paddles of the line that wait for the answer to a question. */
    private String unsent() {
        if (held.paddle() == 0) {
            return "Your previous command was cancelled.";
        }
        return Stream.concat(Stream.of(held), following.stream())
                .map(command -> Integer.toString(command.paddle()))
                .collect(Collectors.joining(", ", "Nothing was sent for paddle ", " on lot " + held.lot() + "."));
    }

    /** Sends the line's remaining commands, up to one that has a question. */
    private void proceed() {
        while (held == null && !following.isEmpty()) {
            held = following.poll();
            if (question().isEmpty()) {
                SaleWord command = held;
                held = null;
                send(command);
            } else if (held.action() == SaleAction.REMOVE_BIDS) {
                preview(RemovalSentences::summary);
            } else if (RemovalSentences.isUndoOfBid(held, sale.info())) {
                preview(RemovalSentences::undoSummary);
            }
        }
        changed.run();
    }

    private void preview(BiFunction<RemovalPreview, LongFunction<String>, String> wording) {
        Replies line = replies;
        doubt = "Looking up the bids…";
        previews.apply(sale.info().saleId(), held)
                .whenCompleteAsync(
                        (preview, failure) -> {
                            if (line == replies) {
                                doubt = failure == null
                                        ? wording.apply(preview, sale.money()::format)
                                        : "The bids could not be looked up: " + Failures.message(failure) + ".";
                                changed.run();
                            }
                        },
                        ui);
    }

    private void send(SaleWord command) {
        inFlight++;
        last = command;
        SaleModel target = sale;
        Replies line = replies;
        String whose = isOfSeveral ? "Paddle " + command.paddle() + ": " : "";
        house.apply(sale.info().saleId(), command)
                .whenCompleteAsync(
                        (result, failure) -> {
                            inFlight--;
                            if (failure != null) {
                                replied(line, whose + Failures.message(failure), true);
                            } else {
                                replied(
                                        line,
                                        ClerkAnswers.of(target, command, result, appClock.now()),
                                        !result.accepted());
                            }
                        },
                        ui);
    }

    private void replied(Replies line, String sentence, boolean isError) {
        line.sentences.add(sentence);
        line.failed |= isError;
        answered(String.join(" ", line.sentences), line.failed);
    }

    private void answered(String sentence, boolean isError) {
        answer = sentence;
        failed = isError;
        changed.run();
    }
}
