package org.gavel.node.cli.ledger;

import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cancels a sale after a false start. */
@Command(
        name = "cancel",
        description = "Ends a sale, and removes it from phones, the projector and the bills.",
        footer = {"", "Example:", "  gavel-node cancel evening-1 --reason \"wrong list\""})
public final class CancelCommand extends EntryCommand {
    @Parameters(paramLabel = "AUCTION", description = "the sale's ID")
    String sale;

    @Option(names = "--yes", description = "cancel without asking")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        Ledger before = await(house.ledger());
        if (before.sales().stream().noneMatch(one -> one.saleId().equalsIgnoreCase(sale))) {
            await(house.sale(sale)); // The cluster's refusal lets the caller resolve a title or suggest an ID.
        }
        SaleResult chosen = before.sale(sale);
        if (!yes && !before.isCancelled(chosen.saleId())) {
            long sold = before.rows(chosen.saleId()).stream()
                    .filter(ResultRow::isSold)
                    .count();
            Question.ask(
                    context,
                    PlainText.line("'" + chosen.title() + "' cannot be continued afterwards, and its bids and "
                            + Plurals.count((int) sold, "sold lot") + " stop counting."),
                    "Cancel the sale?");
        }
        Ledger after = await(house.cancelSale(chosen.saleId(), reason.strip()));
        show(after, new Change.Cancellation(chosen.saleId()));
        warnOfChanges(before, after);
        return ExitCode.DONE;
    }
}
