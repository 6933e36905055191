package org.gavel.node.cli.item;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.catalogue.ItemsFile;
import org.gavel.node.catalogue.ListedItems;
import org.gavel.node.catalogue.lots.LotList;
import org.gavel.node.catalogue.lots.LotsFileException;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.sale.ListOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Adds the items of a spreadsheet or a JSON file to the catalogue. */
@Command(
        name = "import",
        description = {
            "Adds the items of a CSV, TSV, xlsx or JSON file to the catalogue.",
            "Items whose IDs exist are left unchanged, so you can import a file again after adding rows to it."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node item import items.json",
            "  gavel-node item import stock.xlsx --sheet Spring --column \"Opening=start price\""
        })
final class ImportItemsCommand extends BidderCommand {
    private static final int IDS_SHOWN = 10;

    @Parameters(paramLabel = "FILE", description = "a list of lots, or a JSON array as for 'node --items'")
    Path file;

    @Mixin
    ListOptions reading;

    @Override
    public int run(AuctionHouse house) {
        ImportResult result = await(house.importItems(read()));
        out(result, "added " + summary(result.added()));
        if (!json() && !result.existing().isEmpty()) {
            out(PlainText.line("already in the catalogue and left unchanged: " + summary(result.existing())));
        }
        return ExitCode.DONE;
    }

    private List<Item> read() {
        try {
            if (!ItemsFile.hasListExtension(file)) {
                return ItemsFile.readJson(file, "check the path").items();
            }
            LotList list = reading.readUnchecked(file);
            list.report().forEach(context.lines()::err);
            return ListedItems.toImport(list, file).items();
        } catch (LotsFileException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    private static String summary(List<String> ids) {
        if (ids.isEmpty()) {
            return "no items";
        }
        return ids.size() + (ids.size() == 1 ? " item (" : " items (")
                + String.join(", ", ids.subList(0, Math.min(IDS_SHOWN, ids.size())))
                + (ids.size() > IDS_SHOWN ? " and " + (ids.size() - IDS_SHOWN) + " more)" : ")");
    }
}
