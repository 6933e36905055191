package org.gavel.desktop.screens.cluster;

import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.monitor.EntrySummary;

/**
 * One log entry in the panel "Votes and logs".
 *
 * @param isStale whether it comes from the last report of a node that no longer responds
 */
record EntryCell(long index, String text, Look look, boolean isStale, String tooltip) {
    /** What the replica knows about the entry. */
    enum Look {
        COMMITTED,
        /** It is committed, and the auction's rules have rejected its command. */
        REJECTED,
        STORED,
        LOST,
        ABSENT
    }

    private record Words(String brief, String full) {}

    /** @param beginsEpoch whether the entry is known to be the first of its epoch */
    static EntryCell of(LogCell cell, boolean beginsEpoch, boolean isHeard, MoneyFormat money) {
        Look look =
                switch (cell.state()) {
                    case COMMITTED -> EntrySummary.REJECTED.equals(cell.summary()) ? Look.REJECTED : Look.COMMITTED;
                    case HELD -> Look.STORED;
                    case LOST -> Look.LOST;
                    case MISSING, UNTOLD -> Look.ABSENT;
                };
        // An entry before the reported tail has no label, and need not be committed.
        if (look == Look.ABSENT || cell.label().isEmpty()) {
            return new EntryCell(cell.index(), "", Look.ABSENT, false, "");
        }
        Words words = words(cell.summary(), beginsEpoch, money);
        String state = look == Look.STORED ? "Stored, not committed" : look == Look.LOST ? "Lost" : "Committed";
        String tooltip = "Entry " + cell.index() + ", epoch " + cell.epoch() + ": " + words.full() + ". " + state
                + (isHeard ? "." : ", as last seen.");
        return new EntryCell(cell.index(), words.brief(), look, !isHeard, tooltip);
    }

    private static Words words(EntrySummary summary, boolean beginsEpoch, MoneyFormat money) {
        if (summary == null) {
            return new Words("entry", "its content was not reported");
        } else if (summary.equals(EntrySummary.REJECTED)) {
            return new Words("", "a rejected bid or command");
        } else if (summary.cents() != null) {
            String amount = money.format(summary.cents());
            return new Words(amount, "a bid of " + amount);
        }
        return switch (EntryKind.of(summary.kind())) {
            case BID -> new Words("bid", "a bid");
            case OPEN -> new Words("open", "the auction opens");
            case JOIN -> new Words("join", "a bidder joins");
            case LEAVE -> new Words("leave", "a bidder leaves");
            case CLOSE, CLOSED -> new Words("close", "bidding closes");
            case CONFIG -> new Words("group", "the group's members or voters change");
            case EMPTY ->
                beginsEpoch
                        ? new Words("epoch", "the no-op entry that begins the epoch")
                        : new Words("no-op", "a no-op entry");
            default -> new Words("entry", "a command");
        };
    }
}
