package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.verification.linearizability.Contradiction.Bar;
import org.gavel.node.verification.linearizability.Contradiction.Role;

/** Draws a contradiction as text. Each operation gets one line, with a bar from its call to its answer. */
public final class BarDrawing {
    public static final String LEGEND = "in the drawing, !!! is the impossible answer and === what contradicts it;"
            + " any numbers give an order for the other answers alone";

    private static final int CHARS_PER_COLUMN = 3;

    private BarDrawing() {}

    /** Returns lines of about 100 characters. The impossible operation is drawn with exclamation marks. */
    public static List<String> lines(Contradiction contradiction) {
        List<Bar> bars = contradiction.bars();
        int name = bars.stream().mapToInt(b -> b.client().length()).max().orElse(0);
        int what = bars.stream()
                .mapToInt(b -> b.asked().length() + 2 + b.told().length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        for (Bar bar : bars) {
            lines.add(padded(bar.client(), name) + "  "
                    + padded(draw(bar), contradiction.columns() * CHARS_PER_COLUMN + 1) + "  "
                    + padded(bar.asked() + ": " + bar.told(), what) + "  " + bar.lines());
        }
        return lines;
    }

    private static String draw(Bar bar) {
        char fill = bar.role() == Role.IMPOSSIBLE ? '!' : bar.role() == Role.AGAINST ? '=' : '-';
        int length = (bar.to() - bar.from()) * CHARS_PER_COLUMN - 1;
        StringBuilder text = new StringBuilder(" ".repeat(bar.from() * CHARS_PER_COLUMN))
                .append('|')
                .append(String.valueOf(fill).repeat(length))
                .append(bar.answered() ? '|' : '>');
        String place = bar.place() > 0 ? String.valueOf(bar.place()) : "";
        int at = bar.from() * CHARS_PER_COLUMN + 1 + (length - place.length()) / 2;
        return text.replace(at, at + place.length(), place).toString();
    }

    private static String padded(String text, int length) {
        return text + " ".repeat(length - text.length());
    }
}
