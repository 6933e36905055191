package org.gavel.node.text;

import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.OptionalLong;
import org.gavel.protocol.notation.ClockTimes;
import org.gavel.protocol.notation.TimeSpans;

/** Durations as people write and read them; the terminal and the window share these. */
public final class Durations {
    /** 30 days: more is a slip of the finger. */
    public static final long DURATION_MS_MAX = 30L * 24 * 3_600_000;

    private Durations() { }

    /**
     * Reads {@code 500ms}, {@code 60s}, {@code 2 min}, {@code 1h30}, as {@link TimeSpans} describes.
     *
     * @param leastMs 1, or 0 where no time at all means off
     * @return ms
     * @throws IllegalArgumentException with a sentence that names the mistake and the way out
     */
    public static long parse(String text, long leastMs) {
        return TimeSpans.parse(text, leastMs, DURATION_MS_MAX);
    }

    /** Reads how long an auction that starts now lasts: the same, or {@code until 20:30} by this machine's clock, as {@link ClockTimes} describes. */
    public static long parseAuction(String text) {
        return parseAuction(text, ZonedDateTime.now());
    }

    /** The same for one that starts then. */
    public static long parseAuction(String text, ZonedDateTime now) {
        OptionalLong untilMs = ClockTimes.untilMs(text, now);
        return untilMs.isPresent() ? untilMs.getAsLong() : parse(text, 1);
    }

    /** Writes a duration in the largest unit that divides it, such as {@code 90 s} or {@code 2 min}. */
    public static String brief(long ms) {
        return ms % 60_000 == 0 ? ms / 60_000 + " min" : ms % 1_000 == 0 ? ms / 1_000 + " s" : ms + " ms";
    }

    /** {@code 90000} as {@code 1:30}, {@code 3600000} as {@code 1:00:00}. */
    public static String clock(long ms) {
        long seconds = Math.max(0, ms) / 1_000;
        long hours = seconds / 3_600;
        String minutes = String.format(Locale.ROOT, hours > 0 ? "%02d:%02d" : "%d:%02d", seconds / 60 % 60, seconds % 60);
        return hours > 0 ? hours + ":" + minutes : minutes;
    }
}
