package org.gavel.node.cli.ledger;

import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Option;

/** A command that can add entries to the ledger, which records who made them and why. */
abstract class EntryCommand extends BidderCommand {
    @Option(names = "--reason", paramLabel = "TEXT", description = "why you make this change; it stays on record")
    String reason = "";

    Ledger record(AuctionHouse house, Change change) {
        Ledger after = await(house.record(change, reason.strip()));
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
    static LedgerEntry entryOf(Ledger ledger, Change change) {
        return ledger.entries().stream()
                .filter(entry -> change.isRecordedAs(entry.change()))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** Prints the warnings that a change has caused. */
    void warnOfChanges(Ledger before, Ledger after) {
        after.warnings().stream()
                .filter(one -> !before.warnings().contains(one))
                .forEach(this::notice);
    }

    void notice(String sentence) {
        context.lines().err(PlainText.line(sentence));
    }
}
