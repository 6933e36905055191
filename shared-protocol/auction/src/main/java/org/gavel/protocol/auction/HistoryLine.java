package org.gavel.protocol.auction;

import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/**
 * One line of an auction's history (rules.md).
 *
 * @param seq the index of the log entry, which may have several lines; 0 if older data does not have it
 * @param atMs the auctioneer's clock in ms since 1970, unless older data does not have it
 * @param lot the lot's number; empty in a single auction, and if the line concerns the whole sale
 * @param bidder whose bid it is, or who has bought the lot; otherwise {@link Person#NOBODY}
 * @param author the clerk or seller who gave the command; {@link Person#NOBODY} if the bidder or the clock did
 * @param amountCents the bid, the hammer price or the price of one unit; 0 if there is none, or it is a secret maximum
 * @param count the units of a purchase, or the bids of a removal; otherwise 1
 * @param struck whether it was undone, removed or discarded later
 * @param reason why a bid was refused, or the clerk's remark
 */
public record HistoryLine(
        long seq,
        OptionalLong atMs,
        String lot,
        Kind kind,
        Source source,
        Person bidder,
        Person author,
        long amountCents,
        int count,
        boolean struck,
        Reason reason) {

    /** What has happened. The positions are stored, so new constants go at the end. */
    public enum Kind implements Worded {
        BID,
        /** A maximum was set or changed. The bids that it places are lines of their own. */
        MAXIMUM,
        /** A maximum was ended because its guest is blocked. */
        MAXIMUM_ENDED,
        PURCHASE,
        REFUSED_BID,
        REFUSED_MAXIMUM,
        UNDO,
        /** All bids of one guest were removed. */
        REMOVAL,
        WITHDRAWN,
        RESTORED,
        REOFFERED,
        /** A clerk has stopped the bidding. */
        CLOSED,
        SOLD,
        PASSED,
        /** The author has ended the auction before its time. */
        ENDED,
        /** Any other command of a clerk. The reason's code is the word of its {@link SaleAction}. */
        COMMAND,
        /** The ledger has given the lot another buyer or price. Such a line is added when a page is read. */
        CORRECTED,
        /** The ledger has taken the lot off its buyer's bill. */
        VOIDED;

        @Override
        public String word() {
            return Worded.super.word().replace('_', '-');
        }

        public boolean isRefusal() {
            return this == REFUSED_BID || this == REFUSED_MAXIMUM;
        }

        /** Returns true if the line comes from the ledger, and not from the auction's log. */
        public boolean isFromLedger() {
            return this == CORRECTED || this == VOIDED;
        }

        /** Returns true if every line of this kind is {@linkplain HistoryLine#isPrivate private}. */
        public boolean isPrivate() {
            return isRefusal() || this == MAXIMUM || this == MAXIMUM_ENDED || this == COMMAND;
        }
    }

    /** How it came. The positions are stored, so new constants go at the end. */
    public enum Source implements Worded {
        /** From the app, the terminal or a program. */
        CLIENT,
        PHONE,
        CLERK,
        MAXIMUM,
        /** From the auctioneer, for example because the time was up. */
        CLOCK,
        /** Older data does not say. */
        UNKNOWN
    }

    /**
     * A bidder, a clerk or a seller.
     *
     * @param name a bidder's latest name in the auction, which is empty for a paddle that has none there, or the name
     *     under which an author gave the command
     * @param paddle the paddle, or 0
     */
    public record Person(Uid id, String name, int paddle) {

        public static final Person NOBODY = new Person(Uid.NOBODY, "", 0);

        public static Person of(Participant participant) {
            return new Person(participant.uid(), participant.name(), participant.paddle());
        }

        /** Returns the name with the paddle, as in "Anna (501)". */
        public String label() {
            return name.isEmpty() || paddle == 0 ? Participant.shownName(name, paddle) : name + " (" + paddle + ")";
        }
    }

    /** Returns true for a bid that still counts, whether or not it has been outbid. */
    public boolean isStandingBid() {
        return kind == Kind.BID && !struck;
    }

    /**
     * Returns true if only the staff and the line's bidder may see it. Besides the private kinds, that is a struck bid
     * of a maximum, which shows how far that maximum or a rival's goes.
     */
    public boolean isPrivate() {
        return kind.isPrivate() || revealsMaximum() || kind == Kind.BID && struck && source == Source.MAXIMUM;
    }

    /** Returns true for a struck bid that shows how far a maximum goes, although that may be in force again. */
    public boolean revealsMaximum() {
        return kind == Kind.BID && reason.code().equals(ReasonCode.NO_LONGER_NEEDED.code());
    }

    /** Returns this line under other names, such as those of the guest list. */
    public HistoryLine withPeople(UnaryOperator<Person> rename) {
        return new HistoryLine(
                seq,
                atMs,
                lot,
                kind,
                source,
                rename.apply(bidder),
                rename.apply(author),
                amountCents,
                count,
                struck,
                reason);
    }

    public HistoryLine asStruck() {
        return new HistoryLine(seq, atMs, lot, kind, source, bidder, author, amountCents, count, true, reason);
    }

    public HistoryLine withSource(Source other) {
        return new HistoryLine(seq, atMs, lot, kind, other, bidder, author, amountCents, count, struck, reason);
    }

    public HistoryLine withReason(Reason other) {
        return new HistoryLine(seq, atMs, lot, kind, source, bidder, author, amountCents, count, struck, other);
    }

    public HistoryLine withoutSecret() {
        return kind == Kind.MAXIMUM ? withoutAmount() : this;
    }

    public HistoryLine withoutAmount() {
        return new HistoryLine(seq, atMs, lot, kind, source, bidder, author, 0, count, struck, reason);
    }
}
