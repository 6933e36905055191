package org.gavel.node.cli.bidding;

import java.util.List;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.output.CatalogueLines;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NodeInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a page of the available items, and the running auctions. */
@Command(
        name = "list",
        description = "Shows the items that can be auctioned and every running auction.",
        footer = {
            "",
            "Examples:",
            "  gavel-node list",
            "  gavel-node list --search brass --limit 20",
            "  gavel-node list --json"
        })
public final class ListCommand extends ClientCommand {
    @Option(
            names = "--search",
            arity = "1..*",
            paramLabel = "TEXT",
            description = "show only items whose ID, title or description contains this text")
    List<String> searchWords;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "the most items to show (default and maximum: " + ItemQuery.LIMIT_MAX + ")")
    int limit = ItemQuery.LIMIT_MAX;

    @Option(
            names = "--after",
            paramLabel = "CURSOR",
            description = "show the next page; the previous page ends with the value to give")
    String after = "";

    @Override
    public int run(AuctionHouse house) {
        ItemQuery query = query();
        AuctionList list = await(house.list(query));
        if (context.shell() != null && query.equals(ItemQuery.ALL)) {
            context.shell().learn(list);
        }
        if (json()) {
            out(GSON.toJson(list));
            return ExitCode.DONE;
        }
        if (list.notice() != null) {
            context.lines().err(list.notice());
        }
        CatalogueLines.gaps(list.catalogue()).forEach(context.lines()::err);
        showItems(query, list);
        out("");
        // The list names nodes by uid alone; people know them by name, as 'status' shows them.
        List<NodeInfo> nodes =
                list.auctions().isEmpty() ? List.of() : await(house.status()).nodes();
        Tables.auctions(list.auctions(), nodes).forEach(this::out);
        return ExitCode.DONE;
    }

    private ItemQuery query() {
        if (limit < 1 || limit > ItemQuery.LIMIT_MAX) {
            throw CliException.usage("--limit must be from 1 to " + ItemQuery.LIMIT_MAX + ", not " + limit);
        }
        String search = searchWords == null ? "" : String.join(" ", searchWords);
        if (search.length() > ItemQuery.TEXT_CHARS_MAX) {
            throw CliException.usage("--search takes at most " + ItemQuery.TEXT_CHARS_MAX + " characters; shorten it");
        }
        return new ItemQuery(search, after, limit);
    }

    private void showItems(ItemQuery query, AuctionList list) {
        if (!list.items().isEmpty()) {
            Tables.items(list.items()).forEach(this::out);
        } else if (!list.hasMore()) {
            out(Tables.plain(whyEmpty(query, list)));
        }
        if (list.hasMore()) {
            out(Tables.plain("there are more items; repeat the command with '--after " + list.next() + "'"
                    + (query.text().isEmpty() ? ", or use '--search TEXT'" : "")));
        }
    }

    private static String whyEmpty(ItemQuery query, AuctionList list) {
        if (list.catalogue() != null && !list.catalogue().isAvailable()) {
            return "no items can be shown while the catalogue is unavailable";
        }
        if (!query.after().isEmpty()) {
            return "there are no more items";
        }
        return query.text().isEmpty()
                ? "no item is available; 'item add TITLE --start-price AMOUNT' adds one"
                : "no available item matches '" + query.text() + "'";
    }
}
