package org.gavel.protocol.auction;

import java.util.regex.Pattern;

/** Finds the code of a result that an earlier release stored only as a sentence. */
final class OlderReasons {
    private static final Pattern RESERVE_NOT_REACHED = Pattern.compile("the reserve of \\S+ was not reached");
    private static final Pattern LOTS_SOLD = Pattern.compile("\\d+ of \\d+ lots? sold");

    private OlderReasons() {}

    /** Returns true if the stored text stands for this code. Only the codes that programs act on are recognised. */
    static boolean means(String text, ReasonCode code) {
        return switch (code) {
            case RESERVE_NOT_REACHED -> RESERVE_NOT_REACHED.matcher(text).matches();
            case LOTS_SOLD -> LOTS_SOLD.matcher(text).matches();
            default -> false;
        };
    }
}
