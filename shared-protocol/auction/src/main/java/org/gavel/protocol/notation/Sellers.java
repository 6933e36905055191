package org.gavel.protocol.notation;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Names;

/** Decides whom a list of lots means by a seller, who is given by name or by paddle. */
public final class Sellers {
    private static final Pattern PADDLE = Pattern.compile("(?:paddle ?)?(?:# ?)?0*([1-9]\\d{0,3})");

    private Sellers() {}

    /** Returns the paddle of a seller such as {@code 7}, {@code #7} or {@code paddle 7}, or nothing for a name. */
    public static OptionalInt paddle(String seller) {
        Matcher paddle = PADDLE.matcher(Names.key(seller));
        return paddle.matches() ? Digits.number(paddle.group(1)) : OptionalInt.empty();
    }

    /** Returns a key that is equal for all ways to write one name or one paddle. */
    public static String key(String seller) {
        OptionalInt paddle = paddle(seller);
        return paddle.isPresent() ? Integer.toString(paddle.getAsInt()) : Names.key(seller);
    }

    /** Returns true if the seller is the guest with this name, which may be empty, and this paddle. */
    public static boolean isGuest(String seller, String name, int paddle) {
        return !seller.isEmpty()
                && (!name.isEmpty() && Names.isSame(seller, name)
                        || paddle(seller).equals(OptionalInt.of(paddle)));
    }
}
