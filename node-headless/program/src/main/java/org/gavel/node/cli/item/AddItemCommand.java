package org.gavel.node.cli.item;

import java.util.List;
import java.util.Locale;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.money.Money;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds one item to the catalogue. */
@Command(
        name = "add",
        description = {
            "Adds an item to the catalogue.",
            "It needs --start-price. Without --increment, the increment is chosen to suit that price."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node item add \"Oak table\" --start-price 80",
            "  gavel-node item add \"Road bike\" --start-price 150 --reserve 200 --buy-now 300 --id bike"
        })
final class AddItemCommand extends BidderCommand {
    @Parameters(arity = "1..*", paramLabel = "TITLE", description = "what the item is")
    List<String> words;

    @Mixin
    ItemOptions values;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "the item's ID, in letters, digits and hyphens (default: derived from the title)")
    String id;

    @Override
    public int run(AuctionHouse house) {
        NewItem item = item();
        ItemInfo added = await(house.addItem(item));
        String firstId = item.candidate(1).id();
        if (!added.id().equals(firstId)) {
            context.lines()
                    .err("the ID " + firstId + " is already taken, so this is a separate item; if you did not want"
                            + " another one, 'item remove " + added.id() + "' removes it");
        }
        out(
                added,
                "added " + added.id() + " from " + Money.format(added.startPriceCents()) + " in steps of "
                        + Money.format(added.incrementCents())
                        + (added.buyNowCents() == null
                                ? ""
                                : ", or " + Money.format(added.buyNowCents()) + " to buy now")
                        + "; 'start " + added.id() + "' auctions it");
        return ExitCode.DONE;
    }

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return List.of(clusterCurrency(house));
    }

    private NewItem item() {
        if (values.startPriceCents == null) {
            throw CliException.usage("the start price is missing; add --start-price AMOUNT");
        }
        NewItem item = new NewItem(
                id == null ? null : id.strip().toLowerCase(Locale.ROOT),
                String.join(" ", words).strip(),
                values.description == null || values.description.isEmpty() ? null : values.description,
                values.startPriceCents,
                values.incrementCents == null ? Steps.usual(values.startPriceCents) : values.incrementCents,
                values.reserveCents,
                values.buyNowCents,
                values.currency());
        values.check(item.complaint());
        return item;
    }
}
