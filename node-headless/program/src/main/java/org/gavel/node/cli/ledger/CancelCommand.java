package org.gavel.node.cli.ledger;

import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Cancels a sale after a false start. */
@Command(
        name = "cancel",
        description = "Ends a sale, and removes it from phones, the projector and the bills.",
        footer = {"", "Example:", "  gavel-node cancel evening-1 --reason \"wrong list\""})
public final class CancelCommand extends EntryCommand {
    @Parameters(paramLabel = "AUCTION", description = "the sale's ID")
    String sale;

    @Override
    public int run(AuctionHouse house) {
        Ledger before = await(house.ledger());
        if (before.sales().stream().noneMatch(one -> one.saleId().equalsIgnoreCase(sale))) {
            await(house.sale(sale)); // The cluster's refusal lets the caller resolve a title or suggest an ID.
        }
        SaleResult chosen = before.sale(sale);
        Change cancellation = new Change.Cancellation(chosen.saleId());
        if (!before.isCancelled(chosen.saleId())) {
            confirm(LedgerChanges.of(before, List.of(cancellation)));
        }
        show(await(house.cancelSale(chosen.saleId(), reason.strip())), cancellation);
        return ExitCode.DONE;
    }
}
