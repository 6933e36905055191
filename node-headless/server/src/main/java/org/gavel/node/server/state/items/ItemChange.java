package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A change of the built-in catalogue, as {@link ItemCommand.Stock} carries it. */
public sealed interface ItemChange {
    /** Returns the form that the log stores. */
    JsonObject toJson();

    /**
     * Adds an item.
     *
     * @param derivedId true if the ID gets a number when it is taken; otherwise the item is then refused
     */
    record Add(Item item, boolean derivedId) implements ItemChange {
        @Override
        public JsonObject toJson() {
            return Json.object("action", "add", "item", item.toJson(), "derivedId", derivedId);
        }
    }

    /** Changes an available item. */
    record Edit(String itemId, ItemEdit edit) implements ItemChange {
        @Override
        public JsonObject toJson() {
            return Json.object("action", "edit", "itemId", itemId, "edit", edit.toJson());
        }
    }

    /** Withdraws an available item. */
    record Remove(String itemId) implements ItemChange {
        @Override
        public JsonObject toJson() {
            return Json.object("action", "remove", "itemId", itemId);
        }
    }

    /** Adds all the items whose IDs are new, or none of them. */
    record Import(List<Item> items) implements ItemChange {
        /** In the result of an import, which has one character for each item, this marks an added item. */
        public static final char ADDED = '+';

        static final char EXISTING = '=';

        @Override
        public JsonObject toJson() {
            return Json.object("action", "import", "items", Json.array(items, Item::toJson));
        }
    }

    /** Reads the result of {@link #toJson}. */
    static ItemChange fromJson(JsonFields in) throws MalformedException {
        return switch (in.text("action", RingCommand.TEXT_CHARS_MAX)) {
            case "add" -> new Add(Item.fromJson(in.object("item", "the item")), in.flagOr("derivedId", false));
            case "edit" ->
                new Edit(in.text("itemId", Item.ID_CHARS_MAX), ItemEdit.fromJson(in.object("edit", "the edit")));
            case "remove" -> new Remove(in.text("itemId", Item.ID_CHARS_MAX));
            case "import" -> new Import(in.list("items", ItemCatalogue.ITEMS_MAX, Item::fromJson));
            default -> throw new MalformedException("unknown change of the catalogue");
        };
    }
}
