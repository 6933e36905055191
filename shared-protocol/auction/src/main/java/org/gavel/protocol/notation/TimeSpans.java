package org.gavel.protocol.notation;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.text.UnicodeCharacters;

/**
 * Parses durations as users type them.
 *
 * <pre>
 * span  = term {term} [number]        1h30m, 1 h 30 min, 1h30 (the last number counts the next smaller unit), 1.5h, 7d
 *       | hours ":" mm ":" ss         00:02:00
 *       | number ":" mm unit          1:30 h, 1:30 min
 *       | "0"
 * term  = number unit                 units get smaller from left to right
 * </pre>
 *
 * <p>A number without a unit is ambiguous. So is {@code 2:00}, which means minutes on a stopwatch and hours on a
 * timetable. Both are rejected with a message that says what to type.
 */
public final class TimeSpans {
    private static final String EXAMPLES = "write it like 90s, 2m, 1h30m or 7d";
    /** From this value on, a number without a unit more likely means milliseconds than minutes. */
    private static final int LIKELY_MS_MIN = 500;
    /** A number with more digits exceeds every limit in any unit. */
    private static final int DIGITS_MAX = 9;

    private static final Pattern TERM = Pattern.compile("(\\d+)(?:[.,](\\d\\d?))? ?([a-z]*)\\.? *");
    private static final Pattern CLOCK = Pattern.compile("(\\d{1,3}):([0-5]\\d):([0-5]\\d)");
    private static final Pattern HALF_CLOCK = Pattern.compile("(\\d{1,3}):([0-5]\\d) ?([a-z]*)\\.?");

    /** The units, from largest to smallest. */
    private enum Unit {
        WEEK(604_800_000, "w"),
        DAY(86_400_000, "d"),
        HOUR(3_600_000, "h"),
        MINUTE(60_000, "m"),
        SECOND(1_000, "s"),
        MILLISECOND(1, "ms");

        private final long ms;
        private final String letters;

        Unit(long ms, String letters) {
            this.ms = ms;
            this.letters = letters;
        }

        /** Returns the unit with this name, or null. */
        static Unit named(String word) {
            return switch (word) {
                case "w", "week", "weeks" -> WEEK;
                case "d", "day", "days" -> DAY;
                case "h", "hr", "hrs", "hour", "hours" -> HOUR;
                case "m", "min", "mins", "minute", "minutes" -> MINUTE;
                case "s", "sec", "secs", "second", "seconds" -> SECOND;
                case "ms", "msec", "msecs", "millisecond", "milliseconds" -> MILLISECOND;
                default -> null;
            };
        }

        /** Returns the next smaller unit, or null after seconds, because nobody writes 1s500 for 1.5 s. */
        Unit next() {
            return ordinal() < SECOND.ordinal() ? values()[ordinal() + 1] : null;
        }
    }

    private TimeSpans() {}

    /**
     * Parses a duration.
     *
     * @return the duration in milliseconds, from {@code leastMs} to {@code mostMs}
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static long parse(String text, long leastMs, long mostMs) {
        String typed = UnicodeCharacters.plainDigits(text)
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll(" +", " ");
        long ms = ms(text, typed);
        if (ms < leastMs) {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + " is too short; give at least " + leastMs + "ms");
        }
        if (ms > mostMs) {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + " is longer than " + mostMs / Unit.DAY.ms + " days");
        }
        return ms;
    }

    private static long ms(String text, String typed) {
        if (typed.matches("[0:]*0[0:]*")) {
            return 0;
        }
        if (typed.matches("\\d+")) {
            boolean many = typed.length() > DIGITS_MAX || Integer.parseInt(typed) >= LIKELY_MS_MIN;
            throw ambiguous(text, typed + (many ? "ms" : "s"), typed + (many ? "s" : "m"));
        }
        Matcher clock = CLOCK.matcher(typed);
        if (clock.matches()) {
            return number(clock.group(1)) * Unit.HOUR.ms
                    + number(clock.group(2)) * Unit.MINUTE.ms
                    + number(clock.group(3)) * Unit.SECOND.ms;
        }
        Matcher half = HALF_CLOCK.matcher(typed);
        return half.matches() ? halfClock(text, half) : terms(text, typed);
    }

    private static long halfClock(String text, Matcher half) {
        long first = number(half.group(1));
        long second = number(half.group(2));
        if (half.group(3).isEmpty()) {
            throw ambiguous(text, two(first, Unit.MINUTE, second), two(first, Unit.HOUR, second));
        }
        Unit unit = Unit.named(half.group(3));
        if (unit != Unit.HOUR && unit != Unit.MINUTE) {
            throw notADuration(text);
        }
        return first * unit.ms + second * unit.next().ms;
    }

    private static String two(long first, Unit unit, long second) {
        return (first > 0 ? first + unit.letters : "") + (second > 0 ? second + unit.next().letters : "");
    }

    private static long terms(String text, String typed) {
        Matcher term = TERM.matcher(typed);
        Unit before = null;
        long ms = 0;
        int end = 0;
        while (end < typed.length()) {
            if (!term.find() || term.start() != end) {
                throw notADuration(text);
            }
            end = term.end();
            boolean last = end == typed.length();
            Unit unit = !term.group(3).isEmpty()
                    ? Unit.named(term.group(3))
                    : before != null && last ? before.next() : null;
            if (unit == null || before != null && unit.ms >= before.ms || term.group(2) != null && !last) {
                throw notADuration(text);
            }
            ms += number(term.group(1)) * unit.ms + hundredths(term.group(2)) * unit.ms / 100;
            before = unit;
        }
        if (before == null) {
            throw notADuration(text);
        }
        return ms;
    }

    private static long number(String digits) {
        return digits.length() > DIGITS_MAX ? Integer.MAX_VALUE : Integer.parseInt(digits);
    }

    private static long hundredths(String decimals) {
        return decimals == null ? 0 : Integer.parseInt((decimals + "0").substring(0, 2));
    }

    private static IllegalArgumentException notADuration(String text) {
        return new IllegalArgumentException(UnicodeCharacters.quoted(text) + " is not a duration; " + EXAMPLES);
    }

    private static IllegalArgumentException ambiguous(String text, String one, String other) {
        return new IllegalArgumentException(
                UnicodeCharacters.quoted(text) + " can mean " + one + " or " + other + "; type one of them");
    }
}
