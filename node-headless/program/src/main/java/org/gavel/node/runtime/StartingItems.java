package org.gavel.node.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The items that a node is started with. They only fill a new cluster, so a node is refused if its cluster would sell
 * something else than its file says. Once a file has matched a ring, the node stores that fact. The same file is then
 * accepted whatever the {@code item} commands change later. A database in place of a file must be the cluster's too.
 */
final class StartingItems {
    private static final String MATCHED = "items";
    private static final String NEW_CLUSTER =
            "For a new sale, give all nodes a new --cluster name, and new folders if they use --data";

    private final NodeConfig.Items source;
    private final boolean hasDatabase;
    private final List<Item> list;
    /** Is null unless the file cannot be read, and an unattended node may resume without it. */
    private final LotsFileException unreadable;

    private final Consumer<String> onNotice;
    private final UUID digest;
    /** Earlier versions stored this for a list that names its currency only by a code or in a header. */
    private final UUID digestWithoutCurrency;

    /** The ring that was found to differ, or an empty string. */
    private String reported = "";

    private StartingItems(NodeConfig config, List<Item> list, LotsFileException unreadable, Consumer<String> onNotice) {
        source = config.items();
        hasDatabase = config.database() != null;
        this.list = list;
        this.unreadable = unreadable;
        this.onNotice = onNotice;
        digest = digest(list);
        digestWithoutCurrency =
                digest(list.stream().map(item -> inCurrency(item, null)).toList());
    }

    private static UUID digest(List<Item> items) {
        List<Item> sorted =
                items.stream().sorted(Comparator.comparing(Item::id)).toList();
        return UUID.nameUUIDFromBytes(JsonFields.bytes(Json.object("items", Json.array(sorted, Item::toJson))));
    }

    private static Item inCurrency(Item item, String currency) {
        return new Item(
                item.id(),
                item.title(),
                item.description(),
                item.startPriceCents(),
                item.incrementCents(),
                item.reserveCents(),
                item.sale(),
                item.buyNowCents(),
                currency);
    }

    /** Reads the node's file, or takes the samples if it has none. */
    static StartingItems read(NodeConfig config, Consumer<String> onNotice) {
        NodeConfig.Items source = config.items();
        try {
            ItemCatalogue catalogue =
                    source.file() == null ? ItemCatalogue.samples() : ItemsFile.read(source.file(), onNotice);
            return new StartingItems(config, catalogue.items(), null, onNotice);
        } catch (LotsFileException e) {
            if (!source.unattended() || config.storage().disabled()) {
                throw new NodeStartException(e);
            }
            onNotice.accept(e.getMessage());
            return new StartingItems(config, List.of(), e, onNotice);
        }
    }

    /** Returns false if the node takes whatever its cluster sells. */
    boolean areChosen() {
        return source.file() != null || hasDatabase;
    }

    List<Item> list() {
        return list;
    }

    /**
     * Compares the file with the cluster that a data folder holds, before the node takes part in it.
     *
     * @throws NodeStartException if they differ, or if a new cluster would get no items because the file is unreadable
     */
    void checkAgainst(Path dataFolder) {
        Path logs = dataFolder.resolve(NodeDataDirectory.LOGS);
        if (!areChosen() || source.unattended() && unreadable == null) {
            return;
        }
        try {
            if (Files.isDirectory(logs)) {
                StoreContents contents = StoreContents.read(logs);
                RingState ring = new StoredEvent(contents).ring();
                if (ring.items().hasCatalogue()) {
                    objection(ring, contents.store())
                            .filter(any -> !source.unattended())
                            .ifPresent(message -> {
                                throw new NodeStartException(message);
                            });
                    return;
                }
            }
        } catch (IOException | MalformedException e) {
            return; // The node reports a damaged log itself, and compares the file once it has caught up.
        }
        if (unreadable != null) {
            throw new NodeStartException("this node has no stored items to resume with; correct the file of --items");
        }
    }

    /** Compares the file with the ring of the running node. Returns false, and says why, if the node must exit. */
    boolean mayServe(RingState ring, Store store) {
        String match = match(ring, digest);
        if (unreadable != null || !ring.items().hasCatalogue() || hasMatched(ring, store) || match.equals(reported)) {
            return true;
        }
        Optional<String> objection = objection(ring, store);
        if (objection.isEmpty()) {
            store.storeFact(MATCHED, match, () -> {});
            return true;
        }
        reported = match;
        onNotice.accept(objection.get());
        return source.unattended();
    }

    private String match(RingState ring, UUID items) {
        return Long.toHexString(ring.view().id().foundation()) + " " + items;
    }

    private boolean hasMatched(RingState ring, Store store) {
        return store.fact(MATCHED)
                .filter(List.of(match(ring, digest), match(ring, digestWithoutCurrency))::contains)
                .isPresent();
    }

    private Optional<String> objection(RingState ring, Store store) {
        if (hasMatched(ring, store)) {
            return Optional.empty();
        }
        if (hasDatabase) {
            return ring.items().external().isUsed()
                    ? Optional.empty()
                    : Optional.of("this cluster was founded with the built-in catalogue, so it would neither read nor"
                            + " write the database. Start the node without --catalogue. " + NEW_CLUSTER);
        }
        if (ring.items().external().isUsed()) {
            return Optional.of("this cluster keeps its items in a database, so " + SystemText.name(source.file())
                    + " would not be sold; start the node with --catalogue in place of --items");
        }
        List<String> differing = differing(ring.items().all());
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of("this cluster already has its items, and they differ from "
                        + SystemText.name(source.file()) + " (" + NodeSummary.joinNames(differing)
                        + "). --items only fills a new cluster. Start the node without --items, and change them with"
                        + " 'item edit', 'item import' and 'item remove'. " + NEW_CLUSTER);
    }

    /** The cluster may hold an item without its list's currency, or with another spelling of it. */
    private static boolean isSame(Item held, Item listed) {
        return listed != null
                && held.equals(inCurrency(listed, held.currency()))
                && (held.currency() == null || Currencies.isSpelling(listed.currencyOrEmpty(), held.currency()));
    }

    /** Returns the IDs that only one side has, or that have other terms. What is sold can no longer go wrong. */
    private List<String> differing(List<CatalogueItem> stock) {
        Map<String, Item> open = new LinkedHashMap<>();
        list.forEach(item -> open.put(item.id(), item));
        for (CatalogueItem held : stock) {
            Item item = held.item();
            if (held.status() == ItemStatus.SOLD || isSame(item, open.get(item.id()))) {
                open.remove(item.id());
            } else if (item.sale() == null) {
                open.putIfAbsent(item.id(), item);
            }
        }
        return List.copyOf(open.keySet());
    }
}
