package org.gavel.desktop.screens.bidform;

import java.util.Optional;
import org.gavel.node.client.BidConfirmation;
import org.gavel.protocol.auction.Money;
import org.gavel.protocol.client.BidResult;

/**
 * The state of the bid form: the typed amount, whether it is valid, and the outcome of the bid.
 *
 * <p>The amount follows the minimum bid until the user changes it; a typed amount is never overwritten. The form is
 * locked from sending until the answer. The client keeps the bid's session and command number through every retry and
 * failover, so one submission is exactly one bid.
 */
public final class BidFormModel {
    /** The time that a user needs to read a new amount. A user who bids sooner meant the previous one. */
    public static final long READ_MS = 400;

    /** The stage that a bid has reached. */
    public enum Phase {
        /** The user is entering an amount. */
        EDITING,
        /** The amount looks like a mistake and needs confirmation. */
        ASKING,
        /** The bid is in flight and the form is locked. */
        SENDING,
        /** The auction ordered the bid and accepted it. */
        ACCEPTED,
        /** The auction ordered the bid and rejected it. */
        REJECTED,
        /** The bid never reached the auction. */
        FAILED,
        /** The answer timed out. The auction's events will show the outcome. */
        UNANSWERED
    }

    private String auctionId = "";
    private long group;
    private String title = "";
    private String text = "";
    private Phase phase = Phase.EDITING;
    private String statusText = "";
    private BidConfirmation confirmation;
    /** The amount of the accepted bid, or -1 if the bid is known only from the auction's result. */
    private long acceptedCents = -1;

    private boolean suggested = true;
    /** The time before which the suggested amount is too new to be sent. */
    private long readAtMs = Long.MIN_VALUE;

    private long nowMs;
    private long minimumWhenTyped = -1;
    private BidStanding standing = BidStanding.NONE;

    /**
     * Switches to an auction and clears the form, unless a bid is in flight.
     *
     * @param newGroup the number of the auction's group; a cluster that was restarted may reuse an ID such as lamp-1
     */
    public boolean choose(String newAuctionId, long newGroup, String newTitle) {
        if (isFor(newAuctionId, newGroup)) {
            // An auction may be known before the catalogue entry that gives its title.
            title = newTitle;
            return true;
        }
        if (phase == Phase.SENDING) {
            return false;
        }
        auctionId = newAuctionId;
        group = newGroup;
        title = newTitle;
        text = "";
        suggested = true;
        become(Phase.EDITING, "");
        minimumWhenTyped = -1;
        return true;
    }

    private void become(Phase next, String status) {
        phase = next;
        statusText = status;
        confirmation = null;
    }

    public boolean isFor(String anAuctionId, long itsGroup) {
        return anAuctionId.equals(auctionId) && itsGroup == group;
    }

    /** Updates the auction's current state. */
    public void market(BidStanding now, long atMs) {
        standing = now;
        if (atMs < nowMs) {
            readAtMs = Long.MIN_VALUE; // Another feed has another clock.
        }
        nowMs = atMs;
        if (phase == Phase.ASKING && !isEnough()) {
            // There is no point in confirming a bid that would be rejected.
            become(Phase.EDITING, "");
        }
        if (suggested && phase != Phase.ASKING && phase != Phase.SENDING && phase != Phase.UNANSWERED) {
            String minimum = minimumText();
            if (!text.isEmpty() && !minimum.equals(text)) {
                holdBriefly();
            }
            text = minimum;
        }
    }

    private String minimumText() {
        return standing.minimumCents() < 0 ? "" : format(standing.minimumCents());
    }

    /** Ignores submissions for a moment, because the item or its amount has changed without the user's doing. */
    public void holdBriefly() {
        readAtMs = nowMs + READ_MS;
    }

    /** Allows a submission at once, because the user has asked for the current amount. */
    public void endHold() {
        readAtMs = Long.MIN_VALUE;
    }

    /** Returns whether the amount follows the minimum bid. */
    public boolean isSuggested() {
        return suggested;
    }

    private String format(long cents) {
        return standing.money().format(cents);
    }

    private boolean isEnough() {
        return standing.isOpen() && inputError().isEmpty();
    }

    /** Records the text that the user typed. */
    public void type(String newText) {
        if (phase == Phase.SENDING || newText.equals(text)) {
            return;
        }
        text = newText;
        suggested = false;
        become(Phase.EDITING, "");
        minimumWhenTyped = standing.minimumCents();
    }

    /** Raises or lowers the amount by whole increments. An amount that is missing or too low becomes the minimum. */
    public void step(int increments) {
        if (!canStep(increments)) {
            return;
        }
        long cents = amount().orElse(-1L);
        long next = cents + increments * standing.incrementCents();
        if (cents < standing.minimumCents() || next <= standing.minimumCents()) {
            fillMinimum();
        } else {
            type(format(next));
        }
    }

    /** Returns whether a step in this direction would change the amount. */
    public boolean canStep(int increments) {
        long cents = amount().orElse(-1L);
        return isOpen()
                && !isLocked()
                && standing.minimumCents() >= 0
                && (increments < 0
                        ? cents > standing.minimumCents()
                        : cents + standing.incrementCents() <= Money.AMOUNT_CENTS_MAX);
    }

    /** Fills in the minimum bid at the user's request, and follows it from then on. */
    public void fillMinimum() {
        if (standing.minimumCents() >= 0 && !isLocked()) {
            type(minimumText());
            suggested = true;
        }
    }

    /**
     * Locks the form, or asks for confirmation first if the bid looks like a mistake.
     *
     * @return the amount to send, or empty if nothing may be sent yet
     */
    public Optional<Long> submit() {
        if (!canSubmit()) {
            return Optional.empty();
        }
        if (suggested && nowMs < readAtMs) {
            if (phase != Phase.ACCEPTED || !standing.leads()) {
                become(Phase.FAILED, "No bid was sent, because the amount had just changed. Check it and bid again.");
            }
            return Optional.empty();
        }
        long cents = amount().orElseThrow();
        // Raising one's own bid towards the reserve is not a mistake, because a bid below the reserve cannot win.
        Optional<BidConfirmation> needed = BidConfirmation.before(
                cents, standing.priceCents(), standing.minimumCents(), standing.leads() && !standing.belowReserve());
        if (needed.isPresent()) {
            become(Phase.ASKING, "");
            confirmation = needed.get();
            return Optional.empty();
        }
        return send();
    }

    private Optional<Long> send() {
        become(Phase.SENDING, "");
        return amount();
    }

    /**
     * Records the answer to the confirmation.
     *
     * @return the amount to send if the user confirmed it
     */
    public Optional<Long> answerQuestion(boolean yes) {
        if (phase != Phase.ASKING) {
            return Optional.empty();
        }
        if (yes) {
            return send();
        }
        become(Phase.EDITING, "");
        return Optional.empty();
    }

    /** Returns the pending confirmation, or null if there is none. */
    public BidConfirmation question() {
        return confirmation;
    }

    public void answered(BidResult result) {
        if (result.accepted()) {
            become(Phase.ACCEPTED, "Your bid of " + format(result.priceCents()) + " was accepted");
            acceptedCents = result.seq() > 0 ? result.priceCents() : -1;
            suggested = true;
        } else {
            become(
                    Phase.REJECTED,
                    "Bid rejected: "
                            + (result.reason() == null
                                    ? "no reason given"
                                    : standing.money().reformat(result.reason())));
        }
    }

    /** Records that the bid was not sent, or that the receiving node refused it. */
    public void failed(String sentence) {
        become(Phase.FAILED, sentence);
    }

    /**
     * Records that the answer timed out. The bid may still be accepted, so sending the amount again would be a second
     * bid.
     */
    public void unanswered() {
        become(
                Phase.UNANSWERED,
                "No answer yet to your bid of " + shownAmount()
                        + ". It may still be accepted, so don't repeat it. The result will appear here.");
    }

    /** Records an outcome that was learned from the auction's events. */
    public void settled(boolean accepted, String sentence) {
        become(accepted ? Phase.ACCEPTED : Phase.REJECTED, sentence);
        acceptedCents = accepted ? amount().orElse(-1L) : -1;
        suggested |= accepted;
    }

    public boolean canSubmit() {
        boolean free = phase == Phase.EDITING
                || phase == Phase.REJECTED
                || phase == Phase.FAILED
                || phase == Phase.ACCEPTED && acceptedCents >= 0 && amount().orElse(-1L) > acceptedCents;
        return free && !text.isEmpty() && isEnough();
    }

    public boolean isLocked() {
        return phase == Phase.SENDING;
    }

    /** Returns whether the auction accepts bids. */
    public boolean isOpen() {
        return standing.isOpen();
    }

    /** Returns the error in the typed amount, or an empty string if the amount is valid or missing. */
    public String inputError() {
        if (text.isEmpty()) {
            return "";
        }
        long cents;
        try {
            cents = standing.money().parse(text);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        long minimumCents = standing.minimumCents();
        if (minimumCents >= 0 && cents < minimumCents) {
            boolean moved = minimumWhenTyped >= 0 && minimumWhenTyped != minimumCents;
            return (moved ? "Min bid is now " : "Min bid is ") + format(minimumCents);
        }
        return "";
    }

    /** Returns the form's message: an error, the bid's status or the minimum bid. */
    public String message() {
        String waiting = standing.waiting();
        if (phase == Phase.SENDING) {
            return waiting.isEmpty() ? "Sending…" : "Sending… " + waiting;
        }
        if (phase == Phase.ACCEPTED) {
            // The line above the form says who is winning, and a delay matters more than an earlier answer.
            return !isOpen() ? standing.closedWhy() : waiting.isEmpty() ? statusText + "." : waiting;
        }
        if (!statusText.isEmpty()) {
            return waiting.isEmpty() || !isOpen()
                    ? statusText
                    : statusText + (statusText.endsWith(".") ? " " : ". ") + waiting;
        }
        if (!isOpen()) {
            return standing.closedWhy();
        }
        String complaint = inputError();
        if (!complaint.isEmpty()) {
            return complaint;
        }
        return !waiting.isEmpty()
                ? waiting
                : standing.minimumCents() >= 0 ? "Min bid is " + format(standing.minimumCents()) : "";
    }

    /** Returns whether the message reports an accepted bid that is winning. */
    public boolean isGood() {
        return phase == Phase.ACCEPTED
                && standing.leads()
                && !standing.belowReserve()
                && isOpen()
                && standing.waiting().isEmpty();
    }

    /** Returns whether the message should be styled as an error. */
    public boolean isError() {
        return phase == Phase.REJECTED
                || phase == Phase.FAILED
                || phase == Phase.EDITING && isOpen() && !inputError().isEmpty();
    }

    /** Returns the button's label, which states the amount. */
    public String buttonText() {
        if (phase == Phase.SENDING) {
            return "Sending…";
        }
        Optional<Long> cents = amount();
        return cents.isEmpty() ? "Bid" : "Bid " + format(cents.get());
    }

    public String shownAmount() {
        return amount().map(this::format).orElse(text);
    }

    private Optional<Long> amount() {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(standing.money().parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public String auctionId() {
        return auctionId;
    }

    public long group() {
        return group;
    }

    public String title() {
        return title;
    }

    public String text() {
        return text;
    }

    public Phase phase() {
        return phase;
    }

    public BidStanding standing() {
        return standing;
    }
}
