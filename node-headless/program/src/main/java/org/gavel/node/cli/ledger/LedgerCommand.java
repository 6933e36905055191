package org.gavel.node.cli.ledger;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.stream.Stream;
import org.gavel.node.cli.output.Timestamps;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the ledger's entries, reverses one, or changes what concerns the whole event. */
@Command(
        name = "ledger",
        description = {
            "Lists all corrections, names, charges and payments, with who made them, when and why.",
            "The options reverse an entry, set the event's title, or leave a rehearsal out of the bills."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node ledger",
            "  gavel-node ledger --reverse 7",
            "  gavel-node ledger --title \"Spring Gala\"",
            "  gavel-node ledger --exclude rehearsal-1"
        })
public final class LedgerCommand extends EntryCommand {
    @Option(names = "--reverse", paramLabel = "ENTRY", description = "cancel the effect of the entry with this number")
    Integer reverse;

    @Option(names = "--title", paramLabel = "TEXT", description = "set the event's title, for bills and cards")
    String title;

    @Option(names = "--exclude", paramLabel = "SALE", description = "leave this sale out of the bills")
    String exclude;

    @Option(names = "--include", paramLabel = "SALE", description = "take this sale back into the bills")
    String include;

    @Override
    public int run(AuctionHouse house) {
        long actions = Stream.of(reverse, title, exclude, include)
                .filter(Objects::nonNull)
                .count();
        if (actions > 1) {
            throw CliException.usage("choose one of --reverse, --title, --exclude and --include");
        }
        Ledger ledger = await(house.ledger());
        if (actions == 1) {
            enter(house, ledger, change(ledger.changes()));
            return ExitCode.DONE;
        }
        completeness.note(ledger.gaps());
        if (ledger.entries().isEmpty() && !json() && !ledger.isIncomplete()) {
            out("the ledger has no entries yet; 'results' shows what was sold");
        } else {
            ledger.entries().forEach(entry -> out(LedgerJson.entry(ledger, entry), line(ledger, entry)));
        }
        return ExitCode.DONE;
    }

    private Change change(Changes changes) {
        if (reverse != null) {
            return changes.reverse(reverse);
        }
        if (title != null) {
            return changes.title(title);
        }
        return exclude != null ? changes.exclude(exclude, true) : changes.exclude(include, false);
    }

    /** Returns a line instead of a table row, because a table would cut long descriptions short. */
    private static String line(Ledger ledger, LedgerEntry entry) {
        return entry.number() + "  " + Timestamps.text(entry.atMs(), ZoneId.systemDefault(), LocalDate.now()) + "  "
                + entry.author() + ": "
                + ledger.describe(entry.change())
                + (entry.reason().isEmpty() ? "" : "; reason: " + entry.reason())
                + (ledger.isReversed(entry.number()) ? " [reversed]" : "");
    }
}
