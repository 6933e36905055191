package org.gavel.node.lists;

import java.util.List;

/**
 * Something about a list that only the user can settle.
 *
 * @param doubt a clause that continues the file's name
 * @param advice how to answer on the command line
 * @param letters the columns in doubt
 */
public record ListQuestion(Topic topic, String doubt, String advice, List<String> letters) {
    /** Says what a question is about. */
    public enum Topic {
        SHEET,
        COLUMNS,
        LONE_TITLES
    }
}
