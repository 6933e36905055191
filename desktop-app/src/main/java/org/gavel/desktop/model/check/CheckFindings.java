package org.gavel.desktop.model.check;

import java.util.ArrayList;
import java.util.List;

/** Collects the items of a {@link CheckReport}. */
final class CheckFindings {
    private final List<CheckReport.Item> items = new ArrayList<>();

    void failed(String text) {
        items.add(new CheckReport.Item(CheckReport.Mark.FAILED, text));
    }

    void passed(String text) {
        items.add(new CheckReport.Item(CheckReport.Mark.PASSED, text));
    }

    void unchecked(String whatAndWhy) {
        items.add(new CheckReport.Item(CheckReport.Mark.UNCHECKED, "Not checked: " + whatAndWhy));
    }

    void note(String text) {
        items.add(new CheckReport.Item(CheckReport.Mark.NOTE, text));
    }

    CheckReport report(String auctionId) {
        return new CheckReport(auctionId, items);
    }
}
