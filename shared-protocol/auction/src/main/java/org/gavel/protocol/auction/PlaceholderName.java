package org.gavel.protocol.auction;

import java.util.regex.Pattern;
import org.gavel.protocol.identity.Uid;

/**
 * What outcomes, results and histories store in place of the name of a bidder who has none: the paddle, or the short
 * form of the ID. These texts belong to the stored formats and never change. Only this class recognises them.
 */
public final class PlaceholderName {
    private static final String PADDLE = "paddle ";
    private static final Pattern OF_ANY_PADDLE = Pattern.compile(PADDLE + "[0-9]+");

    private PlaceholderName() {}

    /** Returns the stored name of a bidder who is known only by this paddle. */
    public static String of(int paddle) {
        return PADDLE + paddle;
    }

    /**
     * Returns true if a stored name only stands for a paddle or for the bidder's ID.
     *
     * @param bidder the bidder's ID, or null if it is not known
     */
    public static boolean is(String name, Uid bidder) {
        return OF_ANY_PADDLE.matcher(name).matches() || isId(name, bidder);
    }

    /** Returns true if a stored name only stands for this very paddle or for the bidder's ID. */
    public static boolean isOf(String name, int paddle, Uid bidder) {
        return name.equals(of(paddle)) || isId(name, bidder);
    }

    private static boolean isId(String name, Uid bidder) {
        return bidder != null && name.equals(bidder.shortForm());
    }
}
