package org.gavel.protocol.auction;

/**
 * The result of a bid, of another command to a sale, or of a step that the sale's clock triggered.
 *
 * @param announced the type of the outcome, or null if the outcome repeats the type of the command
 * @param lot the lot that it concerns, or null
 * @param bidder the bidder that it concerns, or null for the sender of the command
 * @param reason why the command was rejected, or the remark on an accepted command; otherwise {@link Reason#NONE}
 * @param amountCents the bid that everybody sees under the bidder's name, or 0
 */
public record CommandResult(
        SaleAction announced,
        boolean accepted,
        LotState lot,
        Participant bidder,
        Reason reason,
        long amountCents,
        BidDetails details) {
    /** Creates the result of a command that is not a bid. */
    private static CommandResult of(
            SaleAction announced, boolean accepted, LotState lot, Participant bidder, Reason reason) {
        return new CommandResult(announced, accepted, lot, bidder, reason, 0, BidDetails.NONE);
    }

    public static CommandResult rejected(Reason reason) {
        return CommandResult.of(null, false, null, null, reason);
    }

    public static CommandResult rejected(ReasonCode code, Object... arguments) {
        return rejected(code.with(arguments));
    }

    /** Rejects any command to a sale. */
    public static CommandResult rejected(SaleWord word, LotState lot, Participant bidder, Reason reason) {
        return word.bidKind() == null
                ? CommandResult.of(null, false, lot, bidder, reason)
                : rejectedBid(word.bidKind(), word.amountCents(), lot, bidder, reason);
    }

    /** Rejects a bid. The amount of a maximum is left out, because all participants receive the outcome. */
    public static CommandResult rejectedBid(
            BidKind kind, long amountCents, LotState lot, Participant bidder, Reason reason) {
        return kind == BidKind.MAXIMUM
                ? CommandResult.of(SaleAction.MAXIMUM, false, lot, bidder, reason)
                : new CommandResult(SaleAction.BID, false, lot, bidder, reason, amountCents, BidDetails.of(kind));
    }

    /** Accepts a bid. A maximum that moves the price looks like a plain bid of the amount that it has placed. */
    public static CommandResult acceptedBid(
            BidKind kind, BidEffect effect, LotState lot, Participant bidder, Bidders bidders) {
        return new CommandResult(
                effect.placesBid() ? SaleAction.BID : SaleAction.of(kind.type()),
                true,
                lot,
                bidder,
                Reason.NONE,
                effect.amountCentsOf(bidder.uid()),
                effect.details(kind, bidder, bidders));
    }

    /**
     * Accepts a purchase at a fixed price. It is announced as a buy-now and not as a bid, because it outbids nobody.
     */
    public static CommandResult purchased(LotState lot, Participant buyer, int count) {
        return new CommandResult(
                SaleAction.BUY_NOW, true, lot, buyer, Reason.NONE, 0, new BidDetails(false, false, null, null, count));
    }

    /** Accepts a command that concerns this lot, or the whole sale if the lot is null. */
    public static CommandResult done(LotState lot) {
        return announce(null, lot);
    }

    /** Accepts a command that concerns this bidder, or its sender if the bidder is null. */
    public static CommandResult doneFor(Participant bidder) {
        return CommandResult.of(null, true, null, bidder, Reason.NONE);
    }

    /** Announces a step that the clock or more than one command can cause. */
    public static CommandResult announce(SaleAction step, LotState lot) {
        return CommandResult.of(step, true, lot, null, Reason.NONE);
    }

    /** Adds a remark that all participants see. A rejection keeps its own reason. */
    public CommandResult withRemark(Reason remark) {
        return accepted ? new CommandResult(announced, true, lot, bidder, remark, amountCents, details) : this;
    }

    public CommandResult withUndone(Undone undone) {
        return new CommandResult(
                announced, accepted, lot, bidder, reason, amountCents, new BidDetails(false, false, null, undone, 0));
    }
}
