package org.gavel.node.cli.bidding;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.output.CatalogueLines;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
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
public final class ListCommand extends PersonalCommand {
    /** An auction that does not answer within this time is listed without the user's maximum. */
    private static final long QUOTE_MS_MAX = 2_000;

    /** In any other state, the trouble of a sale's nodes matters more than its phase. */
    private static final Set<AuctionStatus> SERVED = Set.of(AuctionStatus.PENDING, AuctionStatus.RUNNING);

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
        Map<String, Long> maxima = ownMaxima(house, list);
        if (list.doubt() != null) {
            context.lines().err(PlainText.line(list.doubt()));
        }
        if (json()) {
            out(GSON.toJson(toJson(list, maxima)));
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
        Tables.auctions(asShown(house, list.auctions()), nodes, maxima, house.bidderId())
                .forEach(this::out);
        return ExitCode.DONE;
    }

    /** The nodes run a sale from the moment it is prepared. Only the sale itself knows whether bidding has begun. */
    private List<AuctionInfo> asShown(AuctionHouse house, List<AuctionInfo> auctions) {
        List<CompletableFuture<AuctionInfo>> shown = auctions.stream()
                .map(auction -> !auction.isSale() || auction.bidding().bids() > 0 || !SERVED.contains(auction.status())
                        ? CompletableFuture.completedFuture(auction)
                        : house.sale(auction.auctionId())
                                .thenApply(sale -> sale.phase() == SalePhase.PREPARED
                                        ? auction.withStatus(AuctionStatus.PREPARED)
                                        : auction)
                                .exceptionally(failure -> auction)
                                .completeOnTimeout(auction, QUOTE_MS_MAX, TimeUnit.MILLISECONDS))
                .toList();
        return shown.stream().map(one -> await(one)).toList();
    }

    /** Only an auction knows a maximum, so each one that shows the user's name as its high bidder is asked. */
    private Map<String, Long> ownMaxima(AuctionHouse house, AuctionList list) {
        Map<String, CompletableFuture<Quote>> quotes = new HashMap<>();
        for (AuctionInfo auction : list.auctions()) {
            boolean answers = !auction.isSale() && !auction.standsStill();
            if (answers
                    && auction.bidding().leader() != null
                    && Names.isSame(auction.bidding().leader(), options.as())) {
                quotes.put(
                        auction.auctionId(),
                        house.quote(auction.auctionId())
                                .exceptionally(failure -> Quote.UNKNOWN)
                                .completeOnTimeout(Quote.UNKNOWN, QUOTE_MS_MAX, TimeUnit.MILLISECONDS));
            }
        }
        Map<String, Long> maxima = new HashMap<>();
        quotes.forEach((auction, quote) -> maxima.put(auction, await(quote).maximumCents()));
        return maxima;
    }

    private static JsonObject toJson(AuctionList list, Map<String, Long> maxima) {
        JsonObject json = GSON.toJsonTree(list).getAsJsonObject();
        for (JsonElement element : json.getAsJsonArray("auctions")) {
            JsonObject auction = element.getAsJsonObject();
            Json.add(
                    auction, "maximumCents", maxima.get(auction.get("auctionId").getAsString()));
        }
        return json;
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
