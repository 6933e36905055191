package org.gavel.node.server.state.items;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command that changes the items. */
public sealed interface ItemCommand extends RingCommand {
    /** Changes the state, or leaves it as it is and returns the reason. */
    RingOutcome applyTo(ItemState items);

    /**
     * Loads a new ring's items. Only the first such command takes effect.
     *
     * @param isEmpty true if the catalogue starts without items; an empty list in logs of formats 1 to 5 leaves it
     *     unset
     */
    record Catalogue(List<Item> items, boolean isEmpty) implements ItemCommand {
        /** Sets the catalogue to exactly these items. */
        public static Catalogue of(List<Item> items) {
            return new Catalogue(items, items.isEmpty());
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "items", Json.array(items, Item::toJson), "empty", isEmpty ? true : null);
        }

        @Override
        public RingOutcome applyTo(ItemState items) {
            return items.fill(this);
        }
    }

    /**
     * Changes the built-in catalogue, once for each request.
     *
     * @param owner the key of a user who may change only their own items, or an empty string
     * @param seller the key or ID of the user, who may see the reserves of the items that this adds; empty before log
     *     format 21
     */
    record Stock(String requestId, String owner, String seller, ItemChange change)
            implements ItemCommand, RequestedCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "owner", owner, "change", change.toJson());
            Json.add(json, "seller", seller.isEmpty() ? null : seller);
        }

        @Override
        public RingOutcome applyTo(ItemState items) {
            return items.change(this);
        }

        @Override
        public boolean isUsersData() {
            return true;
        }
    }

    /** Records that the cluster's items are in a database. It takes the place of {@link Catalogue}. */
    record Connect() implements ItemCommand {
        @Override
        public RingOutcome applyTo(ItemState items) {
            return items.connect(this);
        }
    }

    /**
     * The database has confirmed the result or the release that the cluster owed it for this auction.
     *
     * @param conflict true if the database refused the result because it has another one for the item
     * @param revision that of the obligation which was carried out
     */
    record Discharge(String auctionId, boolean conflict, long revision) implements ItemCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "conflict", conflict, "revision", revision == 0 ? null : revision);
        }

        @Override
        public RingOutcome applyTo(ItemState items) {
            return items.discharge(this);
        }
    }

    /**
     * Queues the results that the ledger has changed. It has no names, because it may follow an erasure that its
     * manager had not applied yet.
     *
     * @param after the revision of the mark with which the manager has compared the ledger
     * @param changed the auctions with another buyer or price, or that have got or lost their result
     * @param renamed the auctions whose buyer only has another name
     */
    record Revise(long after, LedgerMark mark, List<ItemClaim> changed, List<ItemClaim> renamed)
            implements ItemCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(
                    json,
                    "after",
                    after,
                    "mark",
                    mark.toJson(),
                    "changed",
                    toJson(changed),
                    "renamed",
                    toJson(renamed));
        }

        private static JsonArray toJson(List<ItemClaim> claims) {
            return Json.array(claims, claim -> Obligation.addClaim(new JsonObject(), claim));
        }

        @Override
        public RingOutcome applyTo(ItemState items) {
            return items.external().revise(this);
        }
    }

    /** Reads the command that has this type in the log, or returns null if it is none of these. */
    static ItemCommand read(String type, JsonFields in) throws MalformedException {
        return switch (type) {
            case "catalogue" ->
                new Catalogue(in.list("items", ItemCatalogue.ITEMS_MAX, Item::fromJson), in.flagOr("empty", false));
            case "stock" ->
                new Stock(
                        in.text("requestId", REQUEST_ID_CHARS_MAX),
                        in.text("owner", TEXT_CHARS_MAX),
                        in.textOr("seller", TEXT_CHARS_MAX, ""),
                        ItemChange.fromJson(in.object("change", "the change")));
            case "connect" -> new Connect();
            case "discharge" -> new Discharge(auctionId(in), in.flagOr("conflict", false), in.numberOr("revision", 0L));
            case "revise" ->
                new Revise(
                        in.number("after"),
                        LedgerMark.fromJson(in.object("mark", "the ledger's mark")),
                        in.list("changed", ExternalItems.REVISIONS_MAX, Obligation::claimIn),
                        in.list("renamed", ExternalItems.REVISIONS_MAX, Obligation::claimIn));
            default -> null;
        };
    }

    private static String auctionId(JsonFields in) throws MalformedException {
        return in.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX);
    }
}
