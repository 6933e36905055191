package org.gavel.node.cli.admin;

import com.google.gson.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.catalogue.postgres.Claims;
import org.gavel.node.catalogue.postgres.PostgresStore;
import org.gavel.node.catalogue.postgres.Schema;
import org.gavel.node.catalogue.postgres.SkippedRows;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.DatabaseOptions;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.cli.output.Timestamps;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Administers the catalogue's database directly, without a cluster. */
@Command(
        name = "catalogue",
        description =
                "Prepares and inspects a PostgreSQL database for 'node --catalogue'. It needs no running cluster.",
        footer = {
            "",
            "Examples:",
            "  gavel-node catalogue init jdbc:postgresql://db.example/shop?user=gavel",
            "  gavel-node catalogue claims jdbc:postgresql://db.example/shop?user=gavel",
            "  gavel-node catalogue free jdbc:postgresql://db.example/shop?user=gavel lamp"
        })
public final class CatalogueCommand extends BoundedCommand {
    private enum Action {
        INIT,
        CHECK,
        CLAIMS,
        FREE
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = "init creates the missing tables; check lists the invalid rows; claims lists the items that "
                    + "auctions hold; free releases an item whose cluster is gone")
    Action action;

    @Parameters(index = "1", paramLabel = "URL", description = "jdbc:postgresql://HOST:5432/DATABASE?user=NAME")
    String url;

    @Parameters(index = "2", arity = "0..1", paramLabel = "ITEM", description = "the ID of the item to free")
    String itemId;

    @Mixin
    DatabaseOptions database;

    @Option(names = "--yes", description = "free the item without asking")
    boolean yes;

    @Option(names = "--json", description = "print one JSON object per line")
    boolean json;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        require(action != Action.FREE || itemId != null, "'catalogue free' needs the item's ID after the URL");
        require(action == Action.FREE || itemId == null, "only 'catalogue free' takes anything after the URL");
        try (PostgresStore store = new PostgresStore(database.database(url, context.environment()))) {
            switch (action) {
                case INIT -> init(store);
                case CHECK -> check(store);
                case CLAIMS -> listClaims(store);
                default -> free(store);
            }
            return ExitCode.DONE;
        } catch (StoreException e) {
            throw new CliException(ExitCode.USAGE, "the database cannot be used: " + e.getMessage(), e);
        }
    }

    private void init(PostgresStore store) throws StoreException {
        for (Schema.Step step : store.init()) {
            String name = (step.view() ? "view " : "table ") + step.name();
            print(
                    step.created() ? "created the " + name : "the " + name + " exists and was left as it is",
                    Json.object("table", step.name(), "view", step.view(), "created", step.created()));
        }
        check(store);
    }

    private void check(PostgresStore store) throws StoreException {
        store.requireWritable();
        SkippedRows skipped = store.skippedRows();
        for (InvalidRow row : skipped.reported()) {
            print(
                    "skipped " + row.id() + ": " + row.reason(),
                    Json.object("skipped", row.id(), "reason", row.reason()));
        }
        long available = store.countAvailable(skipped);
        print(
                "available items: " + available + "; invalid rows: " + skipped.count(),
                Json.object("available", available, "invalidRows", skipped.count()));
    }

    private void listClaims(PostgresStore store) throws StoreException {
        ZoneId zone = ZoneId.systemDefault();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("ITEM", "AUCTION", "CLUSTER INSTANCE", "SINCE")));
        for (Claims.Held held : store.claims()) {
            ItemClaim claim = held.claim();
            if (json) {
                JsonObject line = toJson(claim);
                line.addProperty("sinceMs", held.sinceMs());
                context.lines().out(ClientCommand.GSON.toJson(line));
            }
            String since = Timestamps.text(held.sinceMs(), zone, LocalDate.now(zone));
            rows.add(List.of(claim.itemId(), claim.auctionId(), claim.clusterId(), since));
        }
        if (!json) {
            (rows.size() == 1 ? List.of("no item is claimed") : TerminalColumns.aligned(rows))
                    .forEach(context.lines()::out);
        }
    }

    private void free(PostgresStore store) throws StoreException {
        ItemClaim claim = store.claims().stream()
                .map(Claims.Held::claim)
                .filter(held -> held.itemId().equals(itemId))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED,
                        "'" + PlainText.line(itemId) + "' is not claimed; 'catalogue claims' lists the claims"));
        if (!yes) {
            Question.ask(
                    context,
                    "If the cluster instance " + claim.clusterId() + " still runs the auction " + claim.auctionId()
                            + ", or comes back with its result, the item can be sold twice.",
                    "Free " + itemId + "?");
        }
        store.release(claim);
        print("freed " + itemId + " from the auction " + claim.auctionId(), toJson(claim));
    }

    private static JsonObject toJson(ItemClaim claim) {
        return Json.object("itemId", claim.itemId(), "auctionId", claim.auctionId(), "clusterId", claim.clusterId());
    }

    private void print(String text, JsonObject object) {
        context.lines().out(json ? ClientCommand.GSON.toJson(object) : PlainText.line(text));
    }
}
