package org.gavel.protocol.auction;

import java.util.Arrays;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A version of the rules of a sale, named after the log format that introduced it. The auctioneer names its version in
 * the entries {@code open} and {@code go-on}, and it applies from that entry on. A stored log therefore replays to the
 * results that it had, and a sale that is running during an upgrade continues under the new rules.
 */
public enum RuleSet {
    /** The rules of a log that names none. */
    FORMAT_7(7),
    /**
     * A clerk's close is final, an undo covers changes of a maximum and says what it took back, and an accept sells at
     * a maximum that is below the reserve.
     */
    FORMAT_8(8),
    /** An undo takes back one unit of a purchase, and not all that one command has bought. */
    FORMAT_11(11),

    /**
     * An undo goes back as far as the history, a clerk can remove all bids of a guest, a seller is recognised in every
     * spelling, and a finished sale keeps its categories.
     */
    FORMAT_18(18),
    /**
     * Every undo and removal replays the remaining commands under the terms of their own time. A removal covers all
     * lots that are not sold, and an undo can name the guest.
     */
    FORMAT_19(19),
    /**
     * A sold lot keeps its winner's claim against paper bids, and a premium is rounded to whole units in every currency
     * that has no decimals.
     */
    FORMAT_21(21),
    /**
     * A clerk of a live sale can confirm a bid below the asking price. A block ends a guest's maxima on sold lots too,
     * and a finished sale keeps its lots' descriptions and the maxima of its passed lots.
     */
    FORMAT_22(22);

    public static final RuleSet CURRENT = FORMAT_22;

    /** The field that holds the {@link #number} in entries, snapshots and histories. */
    public static final String FIELD = "rules";

    private final int number;

    RuleSet(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public boolean includes(RuleSet other) {
        return number >= other.number;
    }

    /** Returns the rules with this number. */
    public static RuleSet of(long number) throws MalformedException {
        return Arrays.stream(values())
                .filter(rules -> rules.number == number)
                .findFirst()
                .orElseThrow(() -> new MalformedException(
                        "this version does not know the rules with the number " + number + "; use a newer one"));
    }

    public static RuleSet fromJson(JsonFields json) throws MalformedException {
        return of(json.numberOr(FIELD, (long) FORMAT_7.number));
    }
}
