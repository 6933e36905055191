package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.RemovalException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/**
 * Removes computers for the terminal and the app, on the real clock and in an organiser's words. The message of any
 * failure can be shown as it is.
 */
public final class Removals {
    private static final String NO_ANSWER =
            "The event does not answer. Resume it on a computer that stays, and try again.";

    /** A node may need 20 s to find that its pause will not end, and much longer on a busy computer. */
    private static final int PLAN_ATTEMPTS = 60;

    private static final long PLAN_PAUSE_MS = 1_000;

    private Removals() {}

    /** Finds a computer by the name that the event's status shows. */
    public static CompletableFuture<Optional<Computer>> find(AuctionHouse house, String name) {
        return worded(ComputerRemoval.find(house, name));
    }

    /** Plans the removal of a computer, for the user of the computer with the ID {@code own}. */
    public static CompletableFuture<ComputerRemoval> plan(AuctionHouse house, Computer chosen, Uid own) {
        return worded(ComputerRemoval.plan(house, chosen, own));
    }

    /** Plans to continue a paused event with the computers that answer. */
    public static CompletableFuture<ComputerRemoval> planContinuation(AuctionHouse house, Uid own) {
        return worded(ComputerRemoval.planContinuation(house, own));
    }

    public static CompletableFuture<Void> run(AuctionHouse house, ComputerRemoval removal) {
        return worded(removal.run(house, Removals::after));
    }

    /** Continues an event whose node has just started, and may need a moment to find that it has no quorum. */
    static CompletableFuture<ComputerRemoval> continueOncePaused(AuctionHouse house, Uid own) {
        return worded(continueOncePaused(house, own, PLAN_ATTEMPTS));
    }

    private static CompletableFuture<ComputerRemoval> continueOncePaused(
            AuctionHouse house, Uid own, int attemptsLeft) {
        return ComputerRemoval.planContinuation(house, own)
                .handle((removal, failure) -> failure == null
                        ? removal.run(house, Removals::after).thenApply(nothing -> removal)
                        : attemptsLeft == 0
                                ? CompletableFuture.<ComputerRemoval>failedFuture(failure)
                                : after(PLAN_PAUSE_MS)
                                        .thenCompose(nothing -> continueOncePaused(house, own, attemptsLeft - 1)))
                .thenCompose(next -> next);
    }

    private static CompletableFuture<Void> after(long ms) {
        return new CompletableFuture<Void>().completeOnTimeout(null, ms, TimeUnit.MILLISECONDS);
    }

    /** Says what the removal will do, for the user to confirm. */
    public static String consequences(ComputerRemoval removal) {
        String names = EventSentences.names(removal.computers());
        return switch (removal.kind()) {
            case HAND_OVER ->
                names + " hands its copies to the other computers, and then deletes them. Leave it on until it is no"
                        + " longer listed, which takes a few seconds.";
            case UNLIST ->
                names
                        + " stops counting among the event's computers. No bid or payment is lost. It keeps its copy, with the"
                        + " guests' names, until you delete the event there.";
            case GIVE_UP -> givingUp(removal, names) + describe(removal, "will continue");
        };
    }

    private static String givingUp(ComputerRemoval removal, String names) {
        if (removal.isReplacement()) {
            return "This computer takes the place and the name of " + names + ", and gets a new copy of the event. If "
                    + names
                    + " is another computer, make sure that nobody is using Gavel there, or the event splits in two."
                    + " The latest bids and payments may exist only there.";
        }
        return names.isEmpty()
                ? "The event continues from the most complete copies that its computers can read."
                : "The event continues without " + names + ". Do this only if nobody is using Gavel there,"
                        + " or the event splits in two. The latest bids and payments may exist only there."
                        + " If you can, resume the event there instead. A computer that returns later shows you"
                        + " what is missing.";
    }

    /** Returns the question that the user confirms. */
    public static String question(ComputerRemoval removal) {
        String names = EventSentences.names(removal.computers());
        if (removal.isReplacement()) {
            return "Replace " + names + " with this computer?";
        }
        return removal.kind() != ComputerRemoval.Kind.GIVE_UP
                ? "Remove " + names + " permanently?"
                : names.isEmpty() ? "Continue with what is left?" : "Continue without " + names + "?";
    }

    /** Says what the removal has done. */
    public static String outcome(ComputerRemoval removal) {
        if (removal.kind() == ComputerRemoval.Kind.HAND_OVER) {
            return consequences(removal);
        }
        int count = removal.computers().size();
        String names = EventSentences.names(removal.computers());
        String removed = count == 0 ? "" : names + (count == 1 ? " was" : " were") + " removed. ";
        return (removal.isReplacement() ? "This computer is now " + names + ". " : removed)
                + "The event continues." + describe(removal, "continues")
                + (removal.kind() == ComputerRemoval.Kind.GIVE_UP ? "\n\nSave a backup now." : "");
    }

    /** Gives each sale, and the ledger, a paragraph of its own. */
    private static String describe(ComputerRemoval removal, String continues) {
        List<String> paragraphs = new ArrayList<>();
        removal.continuation().map(ComputerRemoval.Plan::outcome).ifPresent(kept -> {
            kept.sales()
                    .forEach(sale -> paragraphs.add("'" + sale.title() + "' " + continues + ". " + sale.describe()));
            kept.lost()
                    .forEach(
                            sale -> paragraphs.add(
                                    "'" + sale.title()
                                            + "' cannot continue, because no computer that is on has a copy of it. Its bids are lost."));
            paragraphs.add("The history of guests, charges and payments has "
                    + Plurals.count(kept.ledgerEntries(), "entry", "entries") + "."
                    + " Check the latest payments in the checkout's history, and enter again any that are missing.");
        });
        return paragraphs.stream().map(text -> "\n\n" + PlainText.line(text)).collect(Collectors.joining());
    }

    private static <T> CompletableFuture<T> worded(CompletableFuture<T> step) {
        return step.exceptionallyCompose(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return CompletableFuture.failedFuture(explain(cause));
        });
    }

    /** Each failure keeps its class, which decides the exit code. */
    private static Throwable explain(Throwable failure) {
        if (failure instanceof RemovalException refusal) {
            return refusal.obstacle() == RemovalException.Obstacle.UNFINISHED
                    ? new NoAnswerException(sentence(refusal))
                    : new EventException(EventException.Kind.REFUSED, sentence(refusal), refusal);
        } else if (failure instanceof RefusedException) {
            return new RefusedException("Nothing was changed, because " + failure.getMessage() + ". Try again.");
        } else if (failure instanceof NoClusterException) {
            return new NoClusterException(NO_ANSWER);
        }
        return failure instanceof NoAnswerException ? new NoAnswerException(NO_ANSWER) : failure;
    }

    private static String sentence(RemovalException refusal) {
        String names = EventSentences.names(refusal.computers());
        return switch (refusal.obstacle()) {
            case ONLY_COMPUTER -> names + " is the only computer that runs the event. Add or switch on another first.";
            case OTHER_LEAVING ->
                names + " is still handing over. Wait until it is no longer listed, or remove it if it is off.";
            case PAUSED -> "Too few computers would be left. Switch on or remove " + names + " first.";
            case STRANDED -> "Too few computers have an intact copy of the event. Continue with what is left first.";
            case RUNNING -> "The event is not paused, so there is nothing to continue.";
            case CHANGED ->
                "Nothing was changed, because a computer has come or gone since you were asked. Look again.";
            case RECONNECTING -> "The computers are reconnecting. Try again in a few seconds.";
            case UNFINISHED ->
                "The event has not confirmed " + (names.isEmpty() ? "that it continues" : "the removal of " + names)
                        + ". Nothing is lost. Check that the other computers are on and connected, and try again.";
        };
    }
}
