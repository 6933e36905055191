package org.gavel.protocol.notation;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.text.UnicodeCharacters;

/** Parses a day as people write it: {@code tomorrow}, {@code Saturday}, {@code 14 March} or {@code 2027-03-14}. */
final class CalendarDays {
    private static final Pattern ISO = Pattern.compile("(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)");
    private static final Pattern NUMBERS = Pattern.compile("(\\d\\d?)([./-])(\\d\\d?)(?:\\2(\\d{4}|\\d\\d)?)?");
    private static final String DAY = "(?<day>\\d\\d?)(?:\\.|st|nd|rd|th)?";
    private static final String MONTH = "(?<month>[a-z]{3,})\\.?";
    private static final String YEAR = "(?: +(?<year>\\d{4}))?";
    private static final List<Pattern> NAMED =
            List.of(Pattern.compile(DAY + " *" + MONTH + YEAR), Pattern.compile(MONTH + " *" + DAY + YEAR));
    private static final int MONTHS = 12;
    private static final int CENTURY = 2000;
    private static final int NAME_CHARS_MIN = 3;

    private CalendarDays() {}

    /**
     * @param typed in lower case; an empty string means today
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    static LocalDate parse(String typed, LocalDate today) {
        String[] words = typed.split(" +", 2);
        Optional<DayOfWeek> weekday = named(DayOfWeek.values(), words[0]);
        if (weekday.isPresent()) {
            LocalDate day = words.length == 1
                    ? today.with(TemporalAdjusters.nextOrSame(weekday.get()))
                    : parse(words[1], today);
            if (day.getDayOfWeek() != weekday.get()) {
                throw new IllegalArgumentException(
                        UnicodeCharacters.quoted(typed) + " names the wrong day of the week; check the date");
            }
            return day;
        }
        try {
            return switch (typed) {
                case "", "today", "tonight" -> today;
                case "tomorrow" -> today.plusDays(1);
                default -> date(typed, today);
            };
        } catch (DateTimeException e) {
            throw noDay(typed);
        }
    }

    private static LocalDate date(String typed, LocalDate today) {
        Matcher iso = ISO.matcher(typed);
        if (iso.matches()) {
            return inYear(iso.group(1), Integer.parseInt(iso.group(2)), Integer.parseInt(iso.group(3)), today);
        }
        Matcher numbers = NUMBERS.matcher(typed);
        if (numbers.matches()) {
            int first = Integer.parseInt(numbers.group(1));
            int second = Integer.parseInt(numbers.group(3));
            if (!numbers.group(2).equals(".") && first != second && Math.max(first, second) <= MONTHS) {
                throw new IllegalArgumentException(
                        UnicodeCharacters.quoted(typed) + " can mean two days; name the month, as in '14 March'");
            }
            return second > MONTHS
                    ? inYear(numbers.group(4), first, second, today)
                    : inYear(numbers.group(4), second, first, today);
        }
        Matcher date = NAMED.stream()
                .map(form -> form.matcher(typed))
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow(() -> noDay(typed));
        Month month = named(Month.values(), date.group("month")).orElseThrow(() -> noDay(typed));
        return inYear(date.group("year"), month.getValue(), Integer.parseInt(date.group("day")), today);
    }

    /** A date without a year is the one that is nearest to today, so that yesterday is not taken for next year. */
    private static LocalDate inYear(String year, int month, int day, LocalDate today) {
        if (year != null) {
            return LocalDate.of(Integer.parseInt(year) + (year.length() == 2 ? CENTURY : 0), month, day);
        }
        LocalDate earliest = today.minusMonths(MONTHS / 2);
        boolean wraps = MonthDay.of(month, day).isBefore(MonthDay.from(earliest));
        return LocalDate.of(earliest.getYear() + (wraps ? 1 : 0), month, day);
    }

    private static <T extends Enum<T>> Optional<T> named(T[] all, String word) {
        return Stream.of(all)
                .filter(one -> word.length() >= NAME_CHARS_MIN && one.name().startsWith(word.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    private static IllegalArgumentException noDay(String typed) {
        return new IllegalArgumentException(UnicodeCharacters.quoted(typed)
                + " is not a day; write it like 'tomorrow', '14 March' or '2027-03-14'");
    }
}
