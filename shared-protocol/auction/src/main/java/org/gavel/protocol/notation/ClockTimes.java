package org.gavel.protocol.notation;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.text.UnicodeCharacters;

/**
 * Parses an end time such as {@code until 20:30}, {@code until 20.30}, {@code until 20h30}, {@code until 8:30 pm} or
 * {@code until 8pm}. It means the next occurrence of that time, which may be after midnight.
 *
 * <p>A time is rejected as ambiguous if a 12-hour clock would reach it sooner than a 24-hour clock, as with
 * {@code until 8:30} typed at 19:00. A leading zero ({@code 08:30}) selects the 24-hour clock.
 */
public final class ClockTimes {
    private static final String TIME =
            "(\\d\\d?)(?:[:.h](\\d\\d)(?:[:.](\\d\\d))?|(h)|(?= ?[ap]))(?: ?([ap])\\.?m\\.?)?";
    private static final Pattern FORM = Pattern.compile("(?:until|till?) ?" + TIME);
    private static final Pattern AFTER_DAY =
            Pattern.compile("(?:^|[ ,]|(?<=\\d)t)(?:at )?" + TIME + "(?: ?(?:h|uhr))?$");
    private static final String EXAMPLES = "write it like 'until 20:30'";
    private static final int MORNING = 6;
    private static final int NOON = 12;
    private static final int EVENING = 18;

    /** From this hour on, no leading zero can show that the morning is meant. */
    private static final int TWO_DIGITS = 10;

    private ClockTimes() {}

    /**
     * Returns the milliseconds from {@code now} until the time in {@code text}, or an empty result if the text does not
     * start with "until" or "till".
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static OptionalLong untilMs(String text, ZonedDateTime now) {
        String typed = normalised(text);
        if (!typed.startsWith("until") && !typed.startsWith("til")) {
            return OptionalLong.empty();
        }
        Matcher time = FORM.matcher(typed);
        Written written = time.matches() ? Written.of(time) : null;
        if (written == null) {
            throw new IllegalArgumentException(UnicodeCharacters.quoted(text) + " is not a time of day; " + EXAMPLES);
        }
        long ms = ms(now, written.time());
        if (!written.plain() && ms(now, written.time().plusHours(NOON)) < ms) {
            throw ambiguous(text, "until ", written);
        }
        return OptionalLong.of(ms);
    }

    /**
     * Returns the moment that {@code text} names, in ms since 1970. It is a time of today, or follows a day as in
     * {@code tomorrow 0:30} or {@code 14 March 9:30pm}. Only a time in the small hours that is typed in the afternoon
     * or evening means the coming night; any other that has passed is refused.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static long atMs(String text, ZonedDateTime now) {
        String typed = normalised(text).replaceFirst("midnight$", "24:00").replaceFirst("\\bnoon$", "12pm");
        Matcher time = AFTER_DAY.matcher(typed);
        Written written = time.find() ? Written.of(time) : null;
        if (written == null) {
            throw new IllegalArgumentException(UnicodeCharacters.quoted(text)
                    + " is not a time of day; write it like 21:30, 9:30pm or '14 March 21:30'");
        }
        String before = typed.substring(0, time.start()).replace(',', ' ').strip();
        boolean tonight = before.isEmpty()
                && !written.endsDay()
                && written.time().getHour() < MORNING
                && now.getHour() >= (written.plain() ? NOON : EVENING);
        LocalDate day = tonight ? now.toLocalDate().plusDays(1) : CalendarDays.parse(before, now.toLocalDate());
        ZonedDateTime at =
                day.plusDays(written.endsDay() ? 1 : 0).atTime(written.time()).atZone(now.getZone());
        boolean eveningIsLikely = at.isAfter(now)
                ? !day.equals(now.toLocalDate()) && written.time().getHour() < TWO_DIGITS
                : at.plusHours(NOON).isAfter(now) && written.time().getHour() < NOON;
        if (!written.plain() && !tonight && eveningIsLikely) {
            throw ambiguous(text, before.isEmpty() ? "" : before + " ", written);
        }
        if (!at.isAfter(now)) {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + " has passed, as this computer's clock says "
                            + now.toLocalTime().truncatedTo(ChronoUnit.MINUTES)
                            + "; give a later time, or add the day, as in 'tomorrow "
                            + written.time() + "'");
        }
        return at.toInstant().toEpochMilli();
    }

    /**
     * A time of day as it was written.
     *
     * @param plain false if it could also be read by a 12-hour clock
     * @param endsDay true for 24:00
     */
    private record Written(LocalTime time, boolean plain, boolean endsDay) {
        /** Returns null if the match names no time of day. */
        static Written of(Matcher match) {
            int hour = Integer.parseInt(match.group(1));
            int minute = match.group(2) == null ? 0 : Integer.parseInt(match.group(2));
            int second = match.group(3) == null ? 0 : Integer.parseInt(match.group(3));
            boolean halfDay = match.group(5) != null;
            boolean isMidnight = hour == 24 && minute == 0 && second == 0 && !halfDay;
            if (minute > 59 || second > 59 || hour > 23 && !isMidnight || halfDay && (hour < 1 || hour > NOON)) {
                return null;
            }
            int hourOfDay = halfDay ? hour % NOON + (match.group(5).equals("p") ? NOON : 0) : hour % 24;
            boolean plain = halfDay || hour > NOON || match.group(1).startsWith("0");
            return new Written(LocalTime.of(hourOfDay, minute, second), plain, isMidnight);
        }
    }

    private static String normalised(String text) {
        return UnicodeCharacters.plainDigits(text)
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll(" +", " ");
    }

    private static IllegalArgumentException ambiguous(String text, String prefix, Written written) {
        String shown = prefix
                + written.time().getHour()
                + String.format(Locale.ROOT, ":%02d", written.time().getMinute());
        return new IllegalArgumentException(UnicodeCharacters.quoted(text) + " can mean morning or evening; type '"
                + shown + " am' or '" + shown + " pm'");
    }

    private static long ms(ZonedDateTime now, LocalTime time) {
        ZonedDateTime end = now.with(time);
        return Duration.between(now, end.isAfter(now) ? end : now.plusDays(1).with(time))
                .toMillis();
    }
}
