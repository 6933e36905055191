package org.gavel.desktop.screens.learn.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One possible prediction.
 *
 * @param text the text that the student reads
 * @param min the lowest value that it matches: a number, a node ID, or 1 for yes and 0 for no
 * @param max the highest value that it matches
 */
public record Choice(String text, long min, long max) {
    private static final Pattern RANGE = Pattern.compile(
            "(?i)(?:(?<under>less than|fewer than)|(?<upto>up to|at most)|(?<over>more than)|(?<from>at least))?\\s*"
                    + "(?<first>\\d{1,6})(?:\\s*(?:to|-|–)\\s*(?<last>\\d{1,6})|(?<more>\\s+(?:or|and) more))?\\b.*");
    private static final Pattern TRUTH = Pattern.compile("(?i)(yes|no)(?:\\s*[:,]\\s*(.+))?");

    /** Returns the prediction of exactly this number. */
    public static Choice exactly(int number) {
        return new Choice(String.valueOf(number), number, number);
    }

    /**
     * Parses a range such as 'up to 5', '6 to 20 messages' or 'more than 20'. Returns null if the text is not a range.
     */
    static Choice ofNumbers(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return null;
        }
        long first = Long.parseLong(range.group("first"));
        if (range.group("under") != null || range.group("upto") != null) {
            return new Choice(text, 0, range.group("upto") == null ? first - 1 : first);
        }
        if (range.group("over") != null || range.group("from") != null || range.group("more") != null) {
            return new Choice(text, range.group("over") == null ? first : first + 1, Long.MAX_VALUE);
        }
        return new Choice(text, first, range.group("last") == null ? first : Long.parseLong(range.group("last")));
    }

    /** Parses 'yes' or 'no', optionally with a label as in 'yes: it is still there'. Returns null for anything else. */
    static Choice ofTruth(String text) {
        Matcher truth = TRUTH.matcher(text);
        if (!truth.matches()) {
            return null;
        }
        long value = truth.group(1).equalsIgnoreCase("yes") ? 1 : 0;
        return new Choice(truth.group(2) == null ? truth.group(1) : truth.group(2), value, value);
    }

    /** Returns an error message unless every number matches exactly one choice, and an empty string otherwise. */
    static String gap(List<Choice> choices) {
        long next = 0;
        for (Choice choice :
                choices.stream().sorted(Comparator.comparingLong(Choice::min)).toList()) {
            if (choice.min > next) {
                break;
            }
            if (choice.min < next || choice.max < choice.min) {
                return "'" + choice.text
                        + "' overlaps another choice or matches no number; every number must match exactly one choice";
            }
            next = choice.max == Long.MAX_VALUE ? choice.max : choice.max + 1;
        }
        return next == Long.MAX_VALUE ? "" : "no choice matches " + next + "; add one, such as '" + next + " or more'";
    }

    boolean matches(long value) {
        return value >= min && value <= max;
    }
}
