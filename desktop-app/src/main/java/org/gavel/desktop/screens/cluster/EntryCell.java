package org.gavel.desktop.screens.cluster;

import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.EntrySummary;

/**
 * One log entry, or a run of folded entries, in the panel "Votes and logs".
 *
 * @param index that of the entry, or of the run's last entry
 * @param epoch the epoch in which the entry was appended; empty for a run
 * @param isStale whether it comes from the last report of a node that no longer responds
 */
record EntryCell(long index, String epoch, String text, Look look, boolean isStale, String tooltip) {
    /** A node with a longer name is given by its ID. */
    private static final int NAME_CHARS_MAX = 8;

    /** What the replica knows about the entry. */
    enum Look {
        COMMITTED,
        /** It is committed, and the auction's rules have rejected its command. */
        REJECTED,
        STORED,
        LOST,
        /** It is stored, but a later leader has committed another entry in its place. */
        SUPERSEDED,
        /** It stands for committed entries. */
        FOLDED,
        /** It stands for entries of which some are only stored. */
        FOLDED_STORED,
        ABSENT
    }

    record Words(String brief, String full) {}

    static EntryCell absent(long index) {
        return new EntryCell(index, "", "", Look.ABSENT, false, "");
    }

    static EntryCell folded(long from, long to, boolean isCommitted, boolean isHeard) {
        String entries = from == to ? "Entry " + from : "Entries " + from + " to " + to;
        return new EntryCell(
                to,
                "",
                "+" + (to - from + 1),
                isCommitted ? Look.FOLDED : Look.FOLDED_STORED,
                !isHeard,
                entries + (isCommitted ? ", committed" : ", not all committed") + ". Click to open the log here.");
    }

    EntryCell withText(String other) {
        return new EntryCell(index, epoch, other, look, isStale, tooltip);
    }

    EntryCell superseded() {
        return new EntryCell(
                index,
                epoch,
                text,
                Look.SUPERSEDED,
                false,
                "Entry " + index + " was never committed, and has given way to a later leader's entry.");
    }

    static EntryCell of(LogCell cell, boolean isHeard, MoneyFormat money, ClusterView view) {
        Look look =
                switch (cell.state()) {
                    case COMMITTED -> EntrySummary.REJECTED.equals(cell.summary()) ? Look.REJECTED : Look.COMMITTED;
                    case HELD -> Look.STORED;
                    case LOST -> Look.LOST;
                    case MISSING, UNTOLD -> Look.ABSENT;
                };
        Words words = words(cell.summary(), money, view);
        String state = look == Look.STORED ? "Stored, not committed" : look == Look.LOST ? "Lost" : "Committed";
        String tooltip = "Entry " + cell.index() + ", epoch " + cell.epoch() + ": " + words.full() + ". " + state
                + (isHeard ? "." : ", as last seen.");
        return new EntryCell(cell.index(), cell.epoch(), words.brief(), look, !isHeard, tooltip);
    }

    static Words words(EntrySummary summary, MoneyFormat money, ClusterView view) {
        if (summary == null) {
            return new Words("entry", "its content was not reported");
        } else if (summary.equals(EntrySummary.REJECTED)) {
            return new Words("", "a rejected bid or command");
        } else if (summary.cents() != null) {
            String amount = money.format(summary.cents());
            return new Words(amount, "a bid of " + amount);
        }
        String who = summary.node() == null ? "several nodes" : view.nameOf(Uid.parseHex(summary.node()));
        String name = summary.node() == null
                ? "nodes"
                : who.length() > NAME_CHARS_MAX ? Uid.parseHex(summary.node()).shortForm() : who;
        return switch (summary.kind()) {
            case EntrySummary.ADMIT -> new Words("+" + name, "the ring admits " + who);
            case EntrySummary.EVICT -> new Words("−" + name, "the ring evicts " + who);
            case EntrySummary.START -> new Words("auction", "an auction starts");
            default -> words(EntryKind.of(summary.kind()));
        };
    }

    private static Words words(EntryKind kind) {
        return switch (kind) {
            case BID -> new Words("bid", "a bid");
            case OPEN -> new Words("open", "the auction opens");
            case JOIN -> new Words("join", "a bidder joins");
            case LEAVE -> new Words("leave", "a bidder leaves");
            case CLOSE, CLOSED -> new Words("close", "bidding closes");
            case CONFIG -> new Words("group", "the group's configuration is written");
            case EMPTY -> new Words("no-op", "a no-op entry");
            default -> new Words("entry", "a command");
        };
    }
}
