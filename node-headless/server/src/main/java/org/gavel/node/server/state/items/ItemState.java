package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.server.state.command.RequestAnswers;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The part of the ring's state that holds the items: the built-in catalogue, or what the cluster owes a database. */
public final class ItemState {
    private final ItemStock stock = new ItemStock();
    private final RequestAnswers answers;
    private ExternalItems external = new ExternalItems();

    /** Creates the part, which leaves the result of each change of the catalogue among these answers. */
    public ItemState(RequestAnswers answers) {
        this.answers = answers;
    }

    /** Returns false until a manager has put its items into the log. */
    public boolean hasCatalogue() {
        return external.isUsed() || stock.isLoaded();
    }

    /** Returns true if a user has added, edited or removed an item. */
    public boolean hasUsersData() {
        return stock.isChanged();
    }

    /** Returns all items in the catalogue's order. */
    public List<CatalogueItem> all() {
        return stock.all();
    }

    public List<Item> available() {
        return stock.available();
    }

    public Optional<CatalogueItem> item(String itemId) {
        return stock.item(itemId);
    }

    /** Returns the item's place in the catalogue's order, from 1. It never changes and is never reused. */
    public long positionOf(String itemId) {
        return stock.positionOf(itemId);
    }

    /** Returns the key of the user who added an item, or an empty string if the item has no owner. */
    public String ownerOf(String itemId) {
        return stock.ownerOf(itemId);
    }

    /** Returns the key or ID of the user who added an item. */
    public Optional<String> sellerOf(String itemId) {
        return Stream.of(stock.ownerOf(itemId), stock.sellerOf(itemId))
                .filter(user -> !user.isEmpty())
                .findFirst();
    }

    public ExternalItems external() {
        return external;
    }

    /** Returns the stock, in which auctions claim, sell and release items. */
    public ItemStock stock() {
        return stock;
    }

    RingOutcome fill(ItemCommand.Catalogue command) {
        if (hasCatalogue()) {
            return RingOutcome.rejected(
                    command.type(), "the catalogue has already been loaded; only the first one is used");
        }
        try {
            stock.fill(command);
            return RingOutcome.accepted(command.type());
        } catch (IllegalArgumentException e) {
            return RingOutcome.rejected(command.type(), e.getMessage());
        }
    }

    RingOutcome connect(ItemCommand.Connect command) {
        if (hasCatalogue()) {
            return RingOutcome.rejected(command.type(), "the cluster already has a catalogue");
        }
        external.use();
        return RingOutcome.accepted(command.type());
    }

    RingOutcome change(ItemCommand.Stock command) {
        if (external.isUsed()) {
            return RingOutcome.rejected(command.type(), "this cluster keeps its items in a database");
        }
        try {
            answers.putResult(
                    command.requestId(),
                    new ItemRules(stock, command.seller()).apply(command.change(), command.owner()));
            return RingOutcome.accepted(command.type());
        } catch (IllegalArgumentException e) {
            return RingOutcome.rejected(command.type(), e.getMessage());
        }
    }

    RingOutcome discharge(ItemCommand.Discharge command) {
        return external.discharge(command, stock);
    }

    /** Returns this part's fields of the snapshot. */
    public JsonObject toJson() {
        return Json.object("items", stock.toJson(), "stock", stock.historyJson(), "external", external.toJson());
    }

    /** Reads this part of a snapshot, and returns the action that installs it. */
    public Runnable read(JsonFields snapshot) throws MalformedException {
        ItemStock readStock = ItemStock.fromSnapshot(snapshot);
        ExternalItems readExternal = ExternalItems.fromSnapshot(snapshot);
        return () -> {
            stock.replaceWith(readStock);
            external = readExternal;
        };
    }
}
