package org.gavel.protocol.auction;

import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;

/**
 * Somebody who takes part in an auction, by joining or by a first bid.
 *
 * @param uid  who
 * @param name for people, at most {@link #NAME_CHARS_MAX} chars; two may have the same
 * @param bids accepted bids since joining
 * @param paddle the number that stands for this bidder in a sale of many lots; 0 in an auction of one item
 */
public record Participant(Uid uid, String name, long bids, int paddle) {
    public static final int NAME_CHARS_MAX = Names.CHARS_MAX;

    /** A sentence if people could not be shown under this name; empty if it will do. */
    public static Optional<String> nameComplaint(String name) {
        return checkName(name).map(Reason::sentence);
    }

    /** Returns true if this ID belongs to a bidder who has a paddle but no client. */
    public static boolean isInTheRoom(Uid uid) {
        return Bidders.isInTheRoom(uid);
    }

    /** Cuts a name from the guest list, which allows longer ones, to the length that an auction allows. */
    public static String shortened(String name) {
        int end = NAME_CHARS_MAX;
        return name.length() <= end ? name : name.substring(0, Character.isLowSurrogate(name.charAt(end)) ? end - 1 : end);
    }

    public static Optional<Reason> checkName(String name) {
        if (name.length() > NAME_CHARS_MAX) {
            return Optional.of(ReasonCode.NAME_TOO_LONG.with(NAME_CHARS_MAX, name.length()));
        }
        // A control character could move the cursor of every terminal that shows the name.
        return name.chars().anyMatch(Character::isISOControl) ? Optional.of(ReasonCode.NAME_NOT_PRINTABLE.with()) : Optional.empty();
    }

    public Participant withBid() {
        return new Participant(uid, name, bids + 1, paddle);
    }

    /** Whoever only holds up a number is called by it. */
    public String shownName() {
        return shownName(name, paddle);
    }

    static String shownName(String name, int paddle) {
        return name.isEmpty() && paddle != 0 ? PlaceholderName.of(paddle) : name;
    }

    public Participant withName(String other) {
        return new Participant(uid, other, bids, paddle);
    }
}
