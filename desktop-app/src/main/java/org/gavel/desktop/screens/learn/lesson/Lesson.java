package org.gavel.desktop.screens.learn.lesson;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.gavel.protocol.identity.Uid;

/**
 * A parsed lesson file.
 *
 * @param title a short title
 * @param idea one sentence on what the lesson teaches; may be empty
 * @param minutes how long the lesson takes
 * @param nodes the initial number of nodes
 * @param uids the IDs of those nodes; empty if they are random
 * @param seed decides everything that happens by chance; empty if each run is to differ
 * @param goal what the student must bring about, if this is an exercise
 * @param pages the pages in reading order
 */
public record Lesson(
        String title,
        String idea,
        int minutes,
        int nodes,
        List<Uid> uids,
        OptionalInt seed,
        Optional<Goal> goal,
        List<Page> pages) {
    public Lesson {
        uids = List.copyOf(uids);
        pages = List.copyOf(pages);
    }

    /** Returns the sentence that stays in sight during an exercise. */
    public String task() {
        return idea.isEmpty() ? title : idea;
    }

    /**
     * One page.
     *
     * @param title the page's title; may be empty
     * @param ring the node IDs, in ring order, of a new cluster for this page; empty if the cluster stays
     */
    public record Page(String title, List<Uid> ring, List<Part> parts) {
        public Page {
            ring = List.copyOf(ring);
            parts = List.copyOf(parts);
        }

        /** Returns whether the page has the title that the file format reserves for an exercise's solution. */
        public boolean isSolution() {
            return title.equalsIgnoreCase("Solution");
        }
    }

    /** One element of a page. */
    public sealed interface Part permits Text, Term, Question, Step, Quote {}

    /** The condition under which a text is shown. */
    public enum When {
        ALWAYS,
        RIGHT,
        WRONG
    }

    /** A paragraph. Its placeholders are filled in from the run when it is shown. */
    public record Text(String text, When when) implements Part {}

    /** Names the textbook term for what the lesson has shown. */
    public record Term(String text) implements Part {}

    /** Asks for a prediction. The steps that follow show what happens. A number without choices is typed. */
    public record Question(String text, Measure measure, List<Choice> choices) implements Part {
        public Question {
            choices = List.copyOf(choices);
        }
    }

    /** An action on the cluster, or a wait. */
    public record Step(LessonAction action) implements Part {}

    /** Lists the events of these kinds that have occurred since the question. */
    public record Quote(List<String> kinds) implements Part {
        public Quote {
            kinds = List.copyOf(kinds);
        }
    }
}
