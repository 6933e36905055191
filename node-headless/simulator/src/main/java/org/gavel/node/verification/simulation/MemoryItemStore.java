package org.gavel.node.verification.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.ResultRevision;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemQuery;

/** The tables of a {@link SimulatedDatabase}. They never fail by themselves, and are used from one thread. */
public final class MemoryItemStore implements ItemStore {
    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, ItemClaim> claims = new TreeMap<>();
    private final Set<ItemClaim> released = new HashSet<>();
    private final Map<String, ItemSale> results = new TreeMap<>();
    private final Map<ItemClaim, Long> revisions = new HashMap<>();
    private final Map<String, String> answers = new HashMap<>();

    /** Returns the claims that are held. */
    public List<ItemClaim> claims() {
        return List.copyOf(claims.values());
    }

    public List<ItemSale> results() {
        return List.copyOf(results.values());
    }

    @Override
    public Health check() {
        List<InvalidRow> invalid = items.values().stream()
                .flatMap(item -> item.fault().map(fault -> new InvalidRow(item.id(), fault)).stream())
                .toList();
        return new Health(invalid.size(), invalid.stream().findFirst());
    }

    @Override
    public List<Item> search(String text, Set<String> excluded, String after, int limit) {
        return items.tailMap(after, false).values().stream()
                .filter(item -> item.complaint().isEmpty() && !excluded.contains(item.id()))
                .filter(item -> !claims.containsKey(item.id()) && !results.containsKey(item.id()))
                .filter(ItemQuery.of(text, limit)::matches)
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<Row> find(String itemId) {
        String soldIn =
                results.containsKey(itemId) ? results.get(itemId).claim().auctionId() : null;
        return Optional.ofNullable(items.get(itemId))
                .map(item -> new Row(item, owners.get(itemId), claims.get(itemId), soldIn));
    }

    @Override
    public Map<String, String> owners(List<String> itemIds) {
        return itemIds.stream()
                .filter(id -> !owners.getOrDefault(id, "").isEmpty())
                .collect(Collectors.toMap(id -> id, owners::get));
    }

    @Override
    public String once(String requestId, StoreExecutor.Call<String> work) throws StoreException {
        if (!answers.containsKey(requestId)) {
            answers.put(requestId, work.run(this));
        }
        return answers.get(requestId);
    }

    @Override
    public Status add(Item item, String owner) {
        if (results.containsKey(item.id()) || items.putIfAbsent(item.id(), item) != null) {
            return Status.EXISTS;
        }
        owners.put(item.id(), owner);
        return Status.DONE;
    }

    @Override
    public Status edit(Item item, String requiredOwner) {
        Status status = access(item.id(), requiredOwner);
        if (status == Status.DONE) {
            items.put(item.id(), item);
        }
        return status;
    }

    @Override
    public Status remove(String itemId, String requiredOwner) {
        Status status = access(itemId, requiredOwner);
        if (status == Status.DONE) {
            items.remove(itemId);
            owners.remove(itemId);
        }
        return status;
    }

    private Status access(String itemId, String requiredOwner) {
        if (!items.containsKey(itemId)) {
            return Status.MISSING;
        }
        if (results.containsKey(itemId)) {
            return Status.SOLD;
        }
        if (claims.containsKey(itemId)) {
            return Status.CLAIMED;
        }
        return requiredOwner == null || requiredOwner.equals(owners.get(itemId)) ? Status.DONE : Status.NOT_OWNER;
    }

    @Override
    public Status claim(ItemClaim claim) {
        if (released.contains(claim)) {
            return Status.RELEASED;
        }
        Status status = claim.equals(claims.get(claim.itemId())) ? Status.DONE : access(claim.itemId(), null);
        if (status == Status.DONE) {
            claims.put(claim.itemId(), claim);
        }
        return status;
    }

    @Override
    public void release(ItemClaim claim) {
        claims.remove(claim.itemId(), claim);
        released.add(claim);
    }

    @Override
    public Status record(ItemSale sale) {
        release(sale.claim());
        if (revisions.containsKey(sale.claim())) {
            return Status.DONE;
        }
        ItemSale first = results.computeIfAbsent(sale.claim().itemId(), id -> sale);
        return first.claim().equals(sale.claim()) ? Status.DONE : Status.SOLD;
    }

    @Override
    public Status revise(ResultRevision revision) {
        ItemClaim claim = revision.claim();
        release(claim);
        if (revisions.merge(claim, revision.number(), Math::max) > revision.number()) {
            return Status.DONE;
        }
        ItemSale present = results.get(claim.itemId());
        boolean isOwn = present != null && present.claim().equals(claim);
        boolean isWanted = revision.sale() != null && revision.mayInsert();
        if (isOwn || present == null && isWanted) {
            results.compute(claim.itemId(), (id, old) -> revision.sale());
            return Status.DONE;
        }
        return isWanted ? Status.SOLD : Status.DONE;
    }
}
