package org.gavel.desktop.model.check;

import java.util.Comparator;
import java.util.List;

/** The verdict of an {@link AuctionCheck}, with its findings in the order in which they are shown. */
public record CheckReport(String auctionId, List<Item> items) {
    /** Says what kind of finding an item is. */
    public enum Mark {
        FAILED,
        PASSED,
        /** The evidence for a check was missing. */
        UNCHECKED,
        /** The item states an observation, or a limit that every check has. */
        NOTE
    }

    /** One finding, in full sentences. */
    public record Item(Mark mark, String text) {}

    public CheckReport {
        items = items.stream().sorted(Comparator.comparing(Item::mark)).toList();
    }

    public String heading() {
        if (has(Mark.FAILED)) {
            return auctionId + " failed the check";
        }
        if (!has(Mark.PASSED)) {
            return auctionId + " could not be checked";
        }
        return auctionId + (has(Mark.UNCHECKED) ? " could be checked only in part" : " passed the check");
    }

    private boolean has(Mark mark) {
        return items.stream().anyMatch(item -> item.mark() == mark);
    }
}
