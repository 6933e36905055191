package org.gavel.node.cli.ledger;

import java.util.List;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Option;

/** A command that can add entries to the ledger, which records who made them and why. */
abstract class EntryCommand extends BidderCommand {
    @Option(names = "--reason", paramLabel = "TEXT", description = "why you make this change; it stays on record")
    String reason = "";

    @Option(names = "--yes", description = "do not ask about a doubtful entry")
    boolean yes;

    /** Returns only if the entry has no doubt, or somebody has confirmed it. */
    void confirm(Entry entry) {
        Question.confirm(context, yes, entry);
    }

    /** Records and prints a change that was prepared from this ledger, unless a doubt about it is not confirmed. */
    void enter(AuctionHouse house, Ledger ledger, Change change) {
        confirm(await(LedgerChanges.read(house, ledger, change)));
        recordAndShow(house, change);
    }

    Ledger record(AuctionHouse house, Change change) {
        return record(house, List.of(change));
    }

    Ledger record(AuctionHouse house, List<Change> changes) {
        Ledger after = await(house.recordAll(changes, reason.strip()));
        completeness.onRecorded();
        return after;
    }

    /** Records a change, and prints its entry. */
    Ledger recordAndShow(AuctionHouse house, Change change) {
        Ledger after = record(house, change);
        show(after, change);
        return after;
    }

    /** Prints the entry of a change that was just recorded. */
    void show(Ledger after, Change change) {
        LedgerEntry entry = entryOf(after, change);
        out(LedgerJson.entry(after, entry), "entry " + entry.number() + ": " + after.describe(entry.change()));
    }

    /** Finds the entry of a change that was just recorded. Another desk may have added entries since. */
    private static LedgerEntry entryOf(Ledger ledger, Change change) {
        return ledger.entries().stream()
                .filter(entry -> change.isRecordedAs(entry.change()))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    void notice(String sentence) {
        context.lines().err(PlainText.line(sentence));
    }
}
