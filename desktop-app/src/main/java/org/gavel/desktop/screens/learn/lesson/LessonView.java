package org.gavel.desktop.screens.learn.lesson;

import java.util.List;

/**
 * An immutable snapshot of a running lesson.
 *
 * @param page the current page, starting at 0
 * @param pages the number of pages
 * @param title the page's title; may be empty
 * @param lines the page's content so far
 * @param choices the predictions on offer; empty unless a question is open, or if it asks for a typed number
 * @param state what the lesson is waiting for
 * @param diagrams the frames of the lesson's diagrams so far
 */
public record LessonView(
        int page,
        int pages,
        String title,
        List<Line> lines,
        List<Choice> choices,
        State state,
        List<Diagram> diagrams) {
    /** What the lesson is waiting for. */
    public enum State {
        /** The ring is forming. */
        PREPARING,
        /** The simulation is running. */
        PLAYING,
        /** The student has to make a prediction. */
        ASKING,
        /** The student is reading. */
        READING
    }

    /** The kind of a line, which determines its style. */
    public enum Kind {
        TEXT,
        QUESTION,
        STEP,
        OUTCOME,
        TERM,
        RIGHT,
        WRONG,
        EVENT,
        TROUBLE
    }

    /**
     * One paragraph.
     *
     * @param dueAfterFrames the number of diagram frames after which it may be shown while later ones are still playing
     */
    public record Line(Kind kind, String text, int dueAfterFrames) {
        /** Creates a line that does not belong to a particular frame. */
        public static Line of(Kind kind, String text) {
            return new Line(kind, text, Integer.MAX_VALUE);
        }
    }

    public static final LessonView PREPARING =
            new LessonView(0, 1, "", List.of(), List.of(), State.PREPARING, List.of());

    public LessonView {
        lines = List.copyOf(lines);
        choices = List.copyOf(choices);
    }

    /**
     * Returns this page as it may be shown while a picture is still playing: the lines that were already on show, the
     * steps that follow them, and the outcomes of the steps that the diagram has shown.
     *
     * @param framesSeen the number of diagram frames that have been shown, or -1 to withhold every outcome
     */
    public LessonView withheld(LessonView shown, int framesSeen) {
        int count = shown.page == page ? Math.min(shown.lines.size(), lines.size()) : 0;
        while (count < lines.size() && (isHarmless(count) || lines.get(count).dueAfterFrames() <= framesSeen)) {
            count++;
        }
        boolean complete = count == lines.size() && (shown.page != page || shown.state == state);
        return complete
                ? this
                : new LessonView(page, pages, title, lines.subList(0, count), List.of(), State.PLAYING, diagrams);
    }

    /** Steps, and the text that precedes the page's first step, cannot give a result away. */
    private boolean isHarmless(int line) {
        return switch (lines.get(line).kind()) {
            case STEP -> true;
            case RIGHT, WRONG -> false;
            default -> lines.subList(0, line).stream().noneMatch(earlier -> earlier.kind() == Kind.STEP);
        };
    }

    /** Returns whether the other view, which may be null, differs in nothing but its diagrams. */
    public boolean hasSameText(LessonView other) {
        return other != null
                && page == other.page
                && state == other.state
                && title.equals(other.title)
                && lines.equals(other.lines)
                && choices.equals(other.choices);
    }

    /** Returns whether the last page is complete. */
    public boolean isOver() {
        return state == State.READING && page == pages - 1;
    }
}
