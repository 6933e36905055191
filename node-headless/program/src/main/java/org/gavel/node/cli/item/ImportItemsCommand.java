package org.gavel.node.cli.item;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.sale.ListOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.items.ListedItems;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

    @Option(names = "--yes", description = "do not ask, even if items lack a start price or the encoding is a guess")
    boolean yes;

    /** Holds a file's items, and the advice on giving the items other IDs. */
    private record Source(List<Item> items, String remedy) {}

    @Override
    public int run(AuctionHouse house) {
        Source source = read(house);
        ImportResult result = await(house.importItems(source.items()));
        out(result, "added " + summary(result.added()));
        if (!json() && !result.existing().isEmpty()) {
            out(PlainText.line("not imported, because the IDs are already taken: " + summary(result.existing())));
            out("the items with those IDs are unchanged; 'item edit ID' changes one");
            out("to add them as new items, " + source.remedy());
        }
        return ExitCode.DONE;
    }

    private Source read(AuctionHouse house) {
        try {
            if (!ItemsFile.hasListExtension(file)) {
                return new Source(ItemsFile.readJson(file, "check the path").items(), "give them other IDs");
            }
            LotList list = reading.readUnchecked(file);
            ListOptions.requireClear(list, () -> clusterCurrency(house));
            list.reportBesideDoubts().forEach(context.lines()::err);
            List<Item> items = ListedItems.toImport(list, file).items();
            Question.confirm(context, yes, list.entry());
            return new Source(
                    items,
                    list.hasLotNumbers()
                            ? "give them other lot numbers, or ignore that column (as in --column Lot=ignore), which"
                                    + " derives every row's ID from its title"
                            : "give them other titles, or use 'item add'");
        } catch (LotsFileException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    private static String summary(List<String> ids) {
        if (ids.isEmpty()) {
            return "no items";
        }
        return Plurals.count(ids.size(), "item (", "items (")
                + String.join(", ", ids.subList(0, Math.min(IDS_SHOWN, ids.size())))
                + (ids.size() > IDS_SHOWN ? " and " + (ids.size() - IDS_SHOWN) + " more)" : ")");
    }
}
