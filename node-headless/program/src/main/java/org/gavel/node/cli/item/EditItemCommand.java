package org.gavel.node.cli.item;

import java.util.List;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes an available item. */
@Command(
        name = "edit",
        description = "Changes an item that is neither being auctioned nor sold. Whatever you omit stays as it is.",
        footer = {
            "",
            "Examples:",
            "  gavel-node item edit lamp --start-price 35 --title \"Desk lamp\"",
            "  gavel-node item edit sextant --no-reserve --no-description"
        })
final class EditItemCommand extends BidderCommand {
    private static final ItemEdit NO_CHANGE = new ItemEdit(null, null, null, null, null, false, null, false, null);
    private static final Item VALID = Item.of("item", "Item", null, 0, 1, null);

    @Parameters(paramLabel = "ITEM", description = "the item's ID, as shown by 'list'")
    String item;

    @Option(names = "--title", paramLabel = "TEXT", description = "the new title; the ID does not change")
    String title;

    @Mixin
    ItemOptions values;

    @Option(names = "--no-reserve", description = "remove the reserve price")
    boolean noReserve;

    @Option(names = "--no-buy-now", description = "remove the buy-now price")
    boolean noBuyNow;

    @Option(names = "--no-description", description = "remove the description")
    boolean noDescription;

    @Override
    public int run(AuctionHouse house) {
        await(house.editItem(item, edit()));
        out(Json.object("edited", item), "changed " + item);
        return ExitCode.DONE;
    }

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return List.of(currencyOfItem(house, item));
    }

    private ItemEdit edit() {
        if (noReserve && values.reserveCents != null) {
            throw CliException.usage("give either --reserve or --no-reserve");
        }
        if (noBuyNow && values.buyNowCents != null) {
            throw CliException.usage("give either --buy-now or --no-buy-now");
        }
        if (noDescription && values.description != null) {
            throw CliException.usage("give either --description or --no-description");
        }
        ItemEdit edit = new ItemEdit(
                title == null ? null : title.strip(),
                noDescription ? "" : values.description,
                values.startPriceCents,
                values.incrementCents,
                values.reserveCents,
                noReserve,
                values.buyNowCents,
                noBuyNow,
                values.currency());
        if (edit.equals(NO_CHANGE)) {
            throw CliException.usage(
                    "say what to change, with --title, --description, --start-price, --increment, --reserve or --buy-now");
        }
        values.check(edit.applyTo(VALID).complaint());
        return edit;
    }
}
