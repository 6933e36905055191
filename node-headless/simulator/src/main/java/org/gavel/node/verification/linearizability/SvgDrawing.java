package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.gavel.node.text.Markup;
import org.gavel.node.verification.linearizability.Contradiction.Bar;
import org.gavel.node.verification.linearizability.Contradiction.Role;

/**
 * Draws a contradiction as an SVG picture, with one row per process and one bar per operation. The impossible operation
 * has a label and a thick border as well as a red colour, so it stands out in black and white too.
 */
public final class SvgDrawing {
    private static final int MARGIN = 24;
    private static final int ROW = 58;
    private static final int BAR = 42;
    private static final int CHAR_WIDTH = 8;
    private static final int TEXT_LINE = 20;
    private static final int PLACE = 26;
    private static final int GAP = 16;
    private static final int WIDTH_MIN = 720;
    private static final String STYLE =
            "text{font:14px system-ui,'Segoe UI',Helvetica,Arial,sans-serif;fill:#1b1f24}.title{font-size:16px;font-weight:600}"
                    + ".small{font-size:12px;fill:#4a5360}.row{stroke:#c9d0d8}.around{fill:#eef1f5;stroke:#5b6673}.against{fill:#fff;stroke:#1b1f24;stroke-width:2.5}"
                    + ".impossible{fill:#fdeaea;stroke:#c1121f;stroke-width:3}text.wrong{fill:#a50e19;font-weight:600}.place{fill:#1b1f24}text.number{fill:#fff;font-weight:600;"
                    + "text-anchor:middle}.guide{stroke:#1b1f24;stroke-dasharray:3 4}";

    private final Contradiction contradiction;
    private final Map<String, Integer> rows = new LinkedHashMap<>();
    private final StringBuilder svg = new StringBuilder();
    private final int[] x;
    private final int left;
    private final int width;
    private final List<String> title;
    private final int top;

    private SvgDrawing(String auction, Contradiction contradiction) {
        this.contradiction = contradiction;
        contradiction.bars().forEach(b -> rows.putIfAbsent(b.row(), rows.size()));
        left = MARGIN
                + GAP
                + CHAR_WIDTH
                        * contradiction.bars().stream()
                                .mapToInt(b -> b.row().length())
                                .max()
                                .orElse(0);
        x = columns();
        width = Math.max(WIDTH_MIN, x[x.length - 1] + MARGIN);
        title = wrapped(
                (auction.equals(HistoryEvent.THE_AUCTION) ? "" : auction + ", ") + contradiction.sentence(),
                (width - 2 * MARGIN) / (CHAR_WIDTH + 1));
        top = MARGIN + title.size() * TEXT_LINE + GAP;
    }

    /** Returns the SVG document. */
    public static String of(String auction, Contradiction contradiction) {
        return new SvgDrawing(auction, contradiction).draw();
    }

    /** Computes the x position of each column. Each bar is wide enough for its text, so time is not to scale. */
    private int[] columns() {
        int[] at = new int[contradiction.columns() + 1];
        at[0] = left;
        for (int i = 1; i < at.length; i++) {
            at[i] = at[i - 1] + GAP;
            for (Bar bar : contradiction.bars()) {
                if (end(bar) == i) {
                    at[i] = Math.max(at[i], at[bar.from()] + widthOf(bar));
                }
            }
        }
        return at;
    }

    private static int widthOf(Bar bar) {
        return CHAR_WIDTH * Math.max(bar.asked().length(), bar.told().length())
                + 2 * CHAR_WIDTH
                + (bar.place() > 0 ? PLACE : 0);
    }

    /** Returns the column where a bar ends. An unanswered operation ends where its process makes the next call. */
    private int end(Bar bar) {
        return contradiction.bars().stream()
                .filter(b -> !bar.answered() && b.row().equals(bar.row()) && b.from() > bar.from())
                .mapToInt(Bar::from)
                .min()
                .orElse(bar.to());
    }

    private String draw() {
        int bottom = top + rows.size() * ROW;
        int height = bottom + 4 * TEXT_LINE + MARGIN;
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\" role=\"img\">",
                width, height, width, height);
        svg.append("<title>")
                .append(Markup.escaped(contradiction.sentence()))
                .append("</title><style>")
                .append(STYLE)
                .append("</style>\n");
        add("<rect width=\"%d\" height=\"%d\" fill=\"#fff\"/>", width, height);
        for (int i = 0; i < title.size(); i++) {
            text(MARGIN, MARGIN + TEXT_LINE * i + CHAR_WIDTH, "title", title.get(i));
        }
        rows.forEach((row, place) -> {
            int y = top + place * ROW + BAR / 2;
            add("<line class=\"row\" x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>", left - GAP / 2, y, width - MARGIN, y);
            text(MARGIN, y + 5, "", row);
        });
        contradiction.bars().forEach(this::bar);
        footnotes(bottom);
        return svg.append("</svg>\n").toString();
    }

    private void bar(Bar bar) {
        int from = x[bar.from()];
        int y = top + rows.get(bar.row()) * ROW;
        String role = bar.role().name().toLowerCase(Locale.ROOT);
        add("<g><title>%s</title>", Markup.escaped((bar.lines() + " " + bar.times()).strip()));
        add(
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\"%s/>",
                role, from, y, x[end(bar)] - from, BAR, bar.answered() ? "" : " stroke-dasharray=\"6 4\"");
        int at = from + CHAR_WIDTH;
        if (bar.place() > 0) {
            add("<circle class=\"place\" cx=\"%d\" cy=\"%d\" r=\"11\"/>", at + 9, y + BAR / 2);
            text(at + 9, y + BAR / 2 + 5, "number", String.valueOf(bar.place()));
            at += PLACE;
        }
        String labelStyle = bar.role() == Role.IMPOSSIBLE ? "wrong" : "";
        text(at, y + 17, labelStyle, bar.asked());
        text(at, y + 34, labelStyle, bar.told());
        svg.append("</g>\n");
    }

    private void footnotes(int bottom) {
        List<String> notes = new ArrayList<>();
        for (Bar bar : contradiction.bars()) {
            if (bar.role() != Role.AROUND) {
                notes.add((bar.role() == Role.IMPOSSIBLE ? "Impossible (red): " : "Conflicts with it (thick border): ")
                        + bar.client() + "'s " + bar.asked() + ", " + bar.lines()
                        + (bar.times().isEmpty() ? "" : ", " + bar.times()));
            }
        }
        notes.add(
                "The numbers show an order that explains every answer before the impossible one. Time runs to the right, not to scale.");
        for (int i = 0; i < notes.size(); i++) {
            text(MARGIN, bottom + TEXT_LINE * (i + 1), "small", notes.get(i));
        }
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }

    private void text(int atX, int atY, String style, String content) {
        add(
                "<text x=\"%d\" y=\"%d\"%s>%s</text>\n",
                atX, atY, style.isEmpty() ? "" : " class=\"" + style + "\"", Markup.escaped(content));
    }

    private static List<String> wrapped(String text, int charsMax) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" (?=\\D)")) { // This keeps 'line 4' together.
            if (line.length() > 0 && line.length() + 1 + word.length() > charsMax) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.length() == 0 ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
