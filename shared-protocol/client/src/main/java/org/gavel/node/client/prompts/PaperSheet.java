package org.gavel.node.client.prompts;

import java.util.List;

/**
 * The lines of a file or a text of paper bids, before they are compared with a sale.
 *
 * @param bids the lines that could be read, in their order
 * @param mistakes the lines that could not
 * @param notes say which columns were read, and which rows were skipped
 */
public record PaperSheet(List<Bid> bids, List<Mistake> mistakes, List<String> notes) {
    /** This is five lines for each lot of the largest sale. */
    public static final int BIDS_MAX = 5_000;

    /** @param lot the lot's number as it is written */
    public record Bid(int line, String lot, int paddle, long cents) {}

    /** @param text the cause and the remedy */
    public record Mistake(int line, String text) {}

    public PaperSheet {
        bids = List.copyOf(bids);
        mistakes = List.copyOf(mistakes);
        notes = List.copyOf(notes);
    }
}
