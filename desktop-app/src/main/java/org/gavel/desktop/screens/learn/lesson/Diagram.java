package org.gavel.desktop.screens.learn.lesson;

import java.util.List;

/**
 * One frame of the diagram beside a lesson's ring. It is recorded from the running nodes and clients.
 *
 * @param title what the diagram shows
 * @param caption what has just happened
 * @param lanes the parties of the message diagram; empty if there is none
 * @param arrows the messages so far, in the order in which they were sent
 * @param tables the parties' state
 */
public record Diagram(String title, String caption, List<Lane> lanes, List<Arrow> arrows, List<Table> tables) {
    /** The frame that removes the diagram. */
    public static final Diagram NONE = new Diagram("", "", List.of(), List.of(), List.of());

    public Diagram {
        lanes = List.copyOf(lanes);
        arrows = List.copyOf(arrows);
        tables = List.copyOf(tables);
    }

    /** A party that sends or receives messages. */
    public record Lane(String name, String role) {}

    /** A message, or equal messages from or to several parties. The parties are given by name. */
    public record Arrow(List<String> from, List<String> to, String label, List<String> lostFor) {}

    /** A list of parties with what each one has. */
    public record Table(String title, List<Row> rows) {}

    /** One party's line in a table. */
    public record Row(String name, String note, List<Cell> cells) {}

    /** One bid, member or message in a row. */
    public record Cell(String text, Tone tone) {}

    /** The state of a cell. */
    public enum Tone {
        PLAIN,
        /** A bid that is stored but not committed, or received but not delivered. */
        WAITING,
        /** A committed or accepted bid. */
        DONE,
        REJECTED,
        /** A committed bid that this replica lacks. */
        MISSING,
        /** One hop of a token. */
        TOKEN
    }
}
