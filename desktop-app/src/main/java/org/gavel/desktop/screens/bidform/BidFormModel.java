package org.gavel.desktop.screens.bidform;

import java.util.Objects;
import java.util.Optional;
import org.gavel.node.client.prompts.BidConfirmation;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.money.Money;

/**
 * The state of the bid form: the typed amount, whether it is valid, and the outcome of the bid.
 *
 * <p>The amount is either a plain bid or a maximum. It follows the minimum bid, or the user's standing maximum, until
 * the user changes it; a typed amount is never overwritten. The form is locked from sending until the answer. The
 * client keeps the bid's session and command number through every retry and failover, so one submission is exactly one
 * bid. For a lot with a fixed price, the form holds how many to buy in place of an amount.
 */
public final class BidFormModel {
    /** The time that a user needs to read a new amount. A user who bids sooner meant the previous one. */
    public static final long READ_MS = 400;

    /** The stage that a bid has reached. */
    public enum Phase {
        /** The user is entering an amount. */
        EDITING,
        /** The offer needs confirmation, because it looks like a mistake or is a purchase. */
        ASKING,
        /** The bid is in flight and the form is locked. */
        SENDING,
        /** The auction ordered the bid and accepted it. */
        ACCEPTED,
        /** The auction accepted the bid, and another bidder's maximum outbid it in the same step. */
        OUTBID,
        /** The auction ordered the bid and rejected it. */
        REJECTED,
        /** The bid never reached the auction. */
        FAILED,
        /** The answer timed out. The auction's events will show the outcome. */
        UNANSWERED
    }

    private String title = "";
    private String text = "";
    private Phase phase = Phase.EDITING;
    private String statusText = "";
    private String reminder = "";
    private BidConfirmation confirmation;
    /** What the typed amount means: a bid or a maximum. */
    private BidKind kind = BidKind.BID;
    /** The offer that awaits confirmation or was sent last, or null. */
    private Offer offer;
    /** The amount of the accepted bid, or -1 if the bid is known only from the auction's result. */
    private long acceptedCents = -1;

    /** How many to buy at a fixed price, or 0 if the item takes bids. */
    private int count;

    private int boughtWhenSent;
    private boolean suggested = true;
    /** The time before which the suggested amount is too new to be sent. */
    private long readAtMs = Long.MIN_VALUE;

    private long nowMs;
    private long minimumWhenTyped = -1;
    /** The minimum bid that the rejection of a bid that was too low quotes, or -1. */
    private long quotedCents = -1;

    private BidStanding standing = BidStanding.NONE;

    /** Sets the name of the item. An auction may be known before the catalogue entry that gives its title. */
    public void setTitle(String newTitle) {
        title = newTitle;
    }

    private void become(Phase next, String status) {
        phase = next;
        statusText = status;
        confirmation = null;
        reminder = "";
        quotedCents = -1;
    }

    /** Says how to send the offer, until it is changed or sent. It never hides an error or an outcome. */
    void remind(String sentence) {
        reminder = sentence;
    }

    boolean isReminding() {
        return !reminder.isEmpty()
                && phase != Phase.UNANSWERED
                && !(phase == Phase.ACCEPTED && (standing.leads() || isCounting()))
                && (canSubmit() || phase == Phase.ASKING);
    }

    /** Updates the auction's current state. */
    public void market(BidStanding now, long atMs) {
        int boughtBefore = standing.options().bought();
        standing = now;
        count = Math.min(Math.max(1, count), now.options().countMax());
        if (isCounting()) { // The clerk may have given the lot a fixed price since the user typed.
            suggested = true;
            kind = BidKind.BID;
        }
        if (atMs < nowMs) {
            readAtMs = Long.MIN_VALUE; // Another feed has another clock.
        }
        nowMs = atMs;
        if (phase == Phase.OUTBID && now.leads()) {
            become(Phase.EDITING, ""); // The clerk has undone the other bid, or the user has bid from elsewhere.
        }
        if (phase == Phase.ASKING && !(offer.kind() == BidKind.BUY_NOW ? offer.equals(purchase()) : isEnough())) {
            // There is no point in confirming an offer that would be rejected.
            become(Phase.EDITING, "");
        }
        if (showsPurchase()
                && (now.options().bought() < boughtBefore || !isCounting() || now.priceCents() != offer.cents())) {
            become(Phase.EDITING, ""); // The clerk has undone a purchase, or changed the lot.
        }
        if (phase == Phase.UNANSWERED && offer.kind() != BidKind.BID) {
            settleFromStanding();
        }
        if (suggested && phase != Phase.ASKING && phase != Phase.SENDING && phase != Phase.UNANSWERED) {
            String suggestion = suggestion();
            if (!text.isEmpty() && !suggestion.equals(text)) {
                holdBriefly();
            }
            text = suggestion;
        }
    }

    private boolean showsPurchase() {
        return phase == Phase.ACCEPTED && offer != null && offer.count() > 0;
    }

    /** Drops the confirmation of a purchase, because the user has turned to another lot. */
    public void leave() {
        if (showsPurchase()) {
            become(Phase.EDITING, "");
        }
    }

    /**
     * A maximum that places no bid has no event, and the fate of a buy-now shows in the item's status once it has
     * ended. A pause settles nothing.
     */
    private void settleFromStanding() {
        if (offer.kind() == BidKind.MAXIMUM && isOwnMaximum(offer.cents())) {
            settled(true, acceptance());
        } else if (offer.count() > 0 && standing.options().bought() >= boughtWhenSent + offer.count()) {
            settled(true, acceptance());
        } else if (offer.count() == 0 && !isOpen() && standing.minimumCents() < 0) {
            become(Phase.EDITING, "");
        }
    }

    /** The amount of a maximum has a line of its own in the form. */
    private String acceptance() {
        if (offer.count() > 0) {
            return "You bought " + offer.count() + " for " + offer.total(standing.money());
        }
        return "Your " + (offer.kind() == BidKind.MAXIMUM ? "maximum" : offer.phrase(standing.money()))
                + " was accepted";
    }

    private boolean isOwnMaximum(long cents) {
        return Objects.equals(standing.options().maximumCents(), cents);
    }

    private String suggestion() {
        Long maximumCents = standing.options().maximumCents();
        return kind == BidKind.MAXIMUM && maximumCents != null ? format(maximumCents) : minimumText();
    }

    /** Returns the least amount that would be accepted. A high bidder can lower a maximum as far as the price. */
    private long leastCents() {
        return isLowerable() ? standing.priceCents() : standing.minimumCents();
    }

    private boolean isLowerable() {
        return kind == BidKind.MAXIMUM && standing.leads() && standing.minimumCents() >= 0;
    }

    /** Makes the amount a maximum or a plain bid. An amount that the user has typed stays. */
    public void useMaximum(boolean maximum) {
        BidKind wanted = maximum && standing.options().takesMaximums() ? BidKind.MAXIMUM : BidKind.BID;
        if (wanted != kind && !isLocked()) {
            kind = wanted;
            become(Phase.EDITING, "");
            text = suggested ? suggestion() : text;
        }
    }

    public boolean isMaximum() {
        return kind == BidKind.MAXIMUM;
    }

    /** Returns whether the form buys at a fixed price. */
    public boolean isCounting() {
        return count > 0;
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
        if (phase == Phase.SENDING || isCounting() || newText.equals(text)) {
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
        if (isCounting()) {
            count += increments;
            become(Phase.EDITING, "");
        } else if (cents >= leastCents() && next > leastCents()) {
            type(format(next));
        } else if (isLowerable()) {
            type(format(leastCents()));
        } else {
            fillMinimum();
        }
    }

    /** Returns whether a step in this direction would change the amount. */
    public boolean canStep(int increments) {
        if (isCounting()) {
            int next = count + increments;
            return !isLocked() && next >= 1 && next <= standing.options().countMax();
        }
        long cents = amount().orElse(-1L);
        return isOpen()
                && !isLocked()
                && standing.minimumCents() >= 0
                && (increments < 0
                        ? cents > leastCents()
                        : cents + standing.incrementCents() <= Money.AMOUNT_CENTS_MAX);
    }

    /** Fills in the minimum bid at the user's request, and follows it from then on. */
    public void fillMinimum() {
        if (standing.minimumCents() >= 0 && !isLocked()) {
            type(suggestion());
            suggested = true;
        }
    }

    /**
     * Locks the form, or asks for confirmation first if the bid looks like a mistake.
     *
     * @return the offer to send, or empty if nothing may be sent yet
     */
    public Optional<Offer> submit() {
        if (!canSubmit()) {
            return Optional.empty();
        }
        if (isCounting()) {
            return propose(purchase());
        }
        if (suggested && nowMs < readAtMs) {
            if (phase != Phase.ACCEPTED || !standing.leads()) {
                become(Phase.FAILED, "No bid was sent, because the amount had just changed. Check it and bid again.");
            }
            return Optional.empty();
        }
        return propose(new Offer(kind, amount().orElseThrow(), 0));
    }

    /** Asks for confirmation of a purchase at the buy-now price. */
    public void buyNow() {
        if (canBuyNow()) {
            propose(purchase());
        }
    }

    /** Returns the purchase that is on offer, or null. */
    Offer purchase() {
        Long cents = standing.options().buyNowCents();
        return cents == null || !isOpen() ? null : new Offer(BidKind.BUY_NOW, cents, count);
    }

    boolean canBuyNow() {
        return purchase() != null && !isLocked() && phase != Phase.ASKING;
    }

    private Optional<Offer> propose(Offer next) {
        offer = next;
        Optional<BidConfirmation> needed = isCounting()
                ? Optional.of(BidConfirmation.beforePurchase(count, next.cents(), standing.money()::format))
                : next.kind() == BidKind.BID
                                && standing.quote().leads()
                                && !standing.delay().message().isEmpty()
                        ? Optional.of(BidConfirmation.beforeUnsureRaise(
                                next.cents(), standing.quote(), standing.money()::format))
                        : BidConfirmation.before(next.kind(), next.cents(), standing.quote(), standing.money()::format);
        if (needed.isPresent()) {
            become(Phase.ASKING, "");
            confirmation = needed.get()
                    .withPremium(next.kind(), next.cents(), standing.premiumCents(next.cents()), this::format);
            return Optional.empty();
        }
        return send();
    }

    private Optional<Offer> send() {
        become(Phase.SENDING, "");
        boughtWhenSent = standing.options().bought();
        return Optional.of(offer);
    }

    /**
     * Records the answer to the confirmation.
     *
     * @return the offer to send if the user confirmed it
     */
    public Optional<Offer> answerQuestion(boolean yes) {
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

    /** Returns the label of the button that confirms the pending offer. */
    String confirmText() {
        String action = offer.action(standing.money());
        return "Yes, " + Character.toLowerCase(action.charAt(0)) + action.substring(1);
    }

    public void answered(BidResult result) {
        if (result.accepted()) {
            boolean outbid = !result.outcome().leader().isEmpty() && !result.winning();
            become(
                    outbid ? Phase.OUTBID : Phase.ACCEPTED,
                    outbid ? offer.outbidAtOnce(standing.money()) : acceptance());
            acceptedCents = result.seq() > 0 ? offer.cents() : -1;
            suggested = true;
            count = Math.min(count, 1);
        } else {
            become(
                    Phase.REJECTED,
                    (offer.kind() == BidKind.BUY_NOW ? "Not bought: " : "Bid rejected: ")
                            + (result.reason() == null
                                    ? "no reason given"
                                    : result.outcome().why().sentence(standing.money()::format)));
            noteQuote(result.outcome());
        }
    }

    /**
     * Notes the auction's answer to the offer that was rejected last, whose reason may quote a price that will not
     * last.
     */
    private void noteQuote(ReportedOutcome rejection) {
        boolean tooLow = offer.kind() != BidKind.BUY_NOW && LowBid.isWhyRejected(offer.cents(), rejection);
        quotedCents = tooLow ? rejection.minimumCents() : -1;
    }

    /** Records that the bid was not sent, or that the receiving node refused it. */
    public void failed(String sentence) {
        become(Phase.FAILED, sentence);
    }

    /**
     * Records that the answer timed out. The bid may still be accepted, so sending the amount again would be a second
     * bid. A maximum or a buy-now can safely be repeated, but a purchase at a fixed price would buy more.
     */
    public void unanswered() {
        String advice = offer.kind() == BidKind.BID
                ? "It may still be accepted, so don't repeat it. The result will appear here."
                : offer.count() > 0
                        ? "It may still go through, so look at the buyers before you repeat it."
                        : "It may still be accepted, and it is safe to send it again.";
        become(Phase.UNANSWERED, "No answer yet to your " + offer.phrase(standing.money()) + ". " + advice);
    }

    /** Records an outcome that was learned from the auction's events. */
    public void settled(boolean accepted, String sentence) {
        become(accepted ? Phase.ACCEPTED : Phase.REJECTED, sentence);
        acceptedCents = accepted ? amount().orElse(-1L) : -1;
        suggested |= accepted;
    }

    public boolean canSubmit() {
        long cents = amount().orElse(-1L);
        boolean free =
                switch (phase) {
                    case EDITING, REJECTED, FAILED -> true;
                    case ACCEPTED, OUTBID -> acceptedCents >= 0 && cents > acceptedCents;
                    case UNANSWERED -> offer.kind() != BidKind.BID;
                    case ASKING, SENDING -> false;
                };
        return isCounting()
                ? canBuyNow()
                : free && !text.isEmpty() && isEnough() && !(isMaximum() && isOwnMaximum(cents));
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
        if (isLowerable()) {
            return cents < leastCents() ? "Your maximum can't be below your bid of " + format(leastCents()) : "";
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
        if (!isReminding()) {
            return status();
        }
        return statusText.isEmpty() ? reminder : status() + "\n" + reminder;
    }

    private String status() {
        String waiting = standing.delay().message();
        if (phase == Phase.SENDING) {
            return ("Sending… " + standing.delay().cause()).strip();
        }
        if (phase == Phase.UNANSWERED && isOpen() && !standing.delay().cause().isEmpty()) {
            return "Your " + offer.phrase(standing.money()) + " is waiting, so don't repeat it. "
                    + standing.delay().cause();
        }
        if (phase == Phase.ACCEPTED || phase == Phase.OUTBID) {
            // The line above the form says who is winning, and a delay matters more than an earlier answer.
            return !isOpen() ? standing.closedWhy() : waiting.isEmpty() ? statusText + "." : waiting;
        }
        if (!statusText.isEmpty()) {
            String outcome = outcome();
            return waiting.isEmpty() || !isOpen() ? outcome : outcome + (outcome.endsWith(".") ? " " : ". ") + waiting;
        }
        if (!isOpen()) {
            return standing.closedWhy();
        }
        String complaint = inputError();
        if (!complaint.isEmpty()) {
            return complaint;
        }
        return waiting.isEmpty() ? withCost(hint()) : waiting;
    }

    /** Replaces a rejection once the price that it quotes is out of date. */
    private String outcome() {
        if (quotedCents < 0 || isOpen() && standing.minimumCents() <= quotedCents) {
            return statusText;
        }
        return "Your " + offer.phrase(standing.money()) + " was too low. "
                + (isOpen() ? "Min bid is now " + format(standing.minimumCents()) : standing.closedWhy());
    }

    private String withCost(String hint) {
        long cents = amount().orElse(0L);
        long premiumCents = standing.premiumCents(cents);
        if (premiumCents == 0 || hint.isEmpty()) {
            return hint;
        }
        return hint
                + (hint.endsWith(".") ? " " : ". ")
                + BidConfirmation.cost(kind, cents + premiumCents, this::format);
    }

    private String hint() {
        if (!isMaximum()) {
            return standing.minimumCents() >= 0 ? "Min bid is " + format(standing.minimumCents()) : "";
        }
        if (standing.options().acceptable()) {
            return "Gavel bids for you. If your maximum is below the reserve, the organiser may sell to you at your full maximum.";
        }
        return standing.options().maximumCents() == null
                ? "Gavel bids for you, only as much as it takes. Nobody else is shown your maximum."
                : "You can raise your maximum, or lower it as far as " + format(leastCents()) + ".";
    }

    /** Returns a sentence on the user's standing maximum, or an empty string if there is none. */
    String ownMaximum() {
        Long cents = standing.options().maximumCents();
        return cents == null || !isOpen() ? "" : "Your maximum is " + format(cents);
    }

    /** Returns whether the message reports an accepted bid that is winning. */
    public boolean isGood() {
        return phase == Phase.ACCEPTED
                && (standing.leads() || isCounting())
                && !standing.belowReserve()
                && isOpen()
                && standing.delay().message().isEmpty();
    }

    /** Returns whether the message should be styled as an error. */
    public boolean isError() {
        return phase == Phase.REJECTED
                || phase == Phase.OUTBID && isOpen()
                || phase == Phase.FAILED
                || phase == Phase.EDITING && isOpen() && !inputError().isEmpty();
    }

    /** Returns the button's label, which states the amount. */
    public String buttonText() {
        if (phase == Phase.SENDING) {
            return "Sending…";
        }
        if (isCounting()) {
            return new Offer(BidKind.BUY_NOW, standing.priceCents(), count).action(standing.money()) + "…";
        }
        return amount().map(cents -> new Offer(kind, cents, 0).action(standing.money()))
                .orElse("Bid");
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

    public String title() {
        return title;
    }

    public String text() {
        return isCounting() ? Integer.toString(count) : text;
    }

    public Phase phase() {
        return phase;
    }

    public BidStanding standing() {
        return standing;
    }
}
