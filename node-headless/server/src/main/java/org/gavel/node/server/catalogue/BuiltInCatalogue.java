package org.gavel.node.server.catalogue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.items.ItemChange;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.status.CatalogueStatus;

/**
 * Keeps the items in the ring's log. Any member can search its own copy at once. A change is a log entry, and the
 * ring's state remembers its answer, so that the next manager gives the same one.
 */
public final class BuiltInCatalogue implements Catalogue {
    private static final int WAITING_MAX = 1_024;

    private final Supplier<RingState> state;
    private final Predicate<RingCommand> log;
    private final Map<String, CompletableFuture<String>> waiting = new LinkedHashMap<>();

    /**
     * Creates the catalogue of one ring.
     *
     * @param log proposes a command, or returns false if the log takes none at the moment
     */
    public BuiltInCatalogue(Supplier<RingState> state, Predicate<RingCommand> log) {
        this.state = state;
        this.log = log;
    }

    /** The cursor is the position of the page's last item, which stays meaningful if that item is removed. */
    @Override
    public CompletableFuture<ItemPage> search(ItemQuery query) {
        if (!query.after().matches("[0-9]{0,18}")) {
            return CompletableFuture.failedFuture(
                    CatalogueException.refused("this catalogue has no such page; list it again from the start"));
        }
        long after = query.after().isEmpty() ? 0 : Long.parseLong(query.after());
        RingState ring = state.get();
        List<Item> found = ring.items().available().stream()
                .filter(item -> ring.items().positionOf(item.id()) > after && query.matches(item))
                .limit(query.limit() + 1L)
                .toList();
        if (found.size() <= query.limit()) {
            return CompletableFuture.completedFuture(new ItemPage(found, null));
        }
        long last = ring.items().positionOf(found.get(query.limit() - 1).id());
        return CompletableFuture.completedFuture(new ItemPage(found.subList(0, query.limit()), Long.toString(last)));
    }

    @Override
    public CompletableFuture<Map<String, String>> sellers(List<String> itemIds) {
        Map<String, String> sellers = new HashMap<>();
        itemIds.forEach(id -> state.get().items().sellerOf(id).ifPresent(seller -> sellers.put(id, seller)));
        return CompletableFuture.completedFuture(sellers);
    }

    @Override
    public CompletableFuture<String> add(Author author, NewItem item) {
        return change(author, new ItemChange.Add(item.candidate(1), item.id() == null));
    }

    @Override
    public CompletableFuture<Void> edit(Author author, String itemId, ItemEdit edit) {
        if (edit.complaint().isPresent()) {
            return CompletableFuture.failedFuture(
                    CatalogueException.refused(edit.complaint().get()));
        }
        return change(author, new ItemChange.Edit(itemId, edit)).thenApply(result -> null);
    }

    @Override
    public CompletableFuture<Void> remove(Author author, String itemId) {
        return change(author, new ItemChange.Remove(itemId)).thenApply(result -> null);
    }

    @Override
    public CompletableFuture<ImportResult> importAll(Author author, List<Item> items) {
        return change(author, new ItemChange.Import(items)).thenApply(marks -> {
            List<String> added = new ArrayList<>();
            List<String> existing = new ArrayList<>();
            for (int i = 0; i < items.size(); i++) {
                (marks.charAt(i) == ItemChange.Import.ADDED ? added : existing)
                        .add(items.get(i).id());
            }
            return new ImportResult(added, existing);
        });
    }

    @Override
    public Optional<CatalogueStatus> status() {
        return Optional.empty();
    }

    /** Completes the call that waits for this committed command, if there is one. */
    public void onApplied(RingCommand command) {
        if (command instanceof ItemCommand.Stock change && waiting.containsKey(change.requestId())) {
            complete(change.requestId(), waiting.remove(change.requestId()));
        }
    }

    /** Fails the waiting calls, because this node has stopped being the manager. */
    public void stop() {
        List<CompletableFuture<String>> abandoned = List.copyOf(waiting.values());
        waiting.clear();
        abandoned.forEach(answer -> answer.completeExceptionally(CatalogueException.unavailable(
                "the manager changed before it could confirm the change; check with 'list'")));
    }

    private CompletableFuture<String> change(Author author, ItemChange change) {
        String requestId = author.requestId();
        CompletableFuture<String> answer = waiting.getOrDefault(requestId, new CompletableFuture<>());
        if (waiting.containsKey(requestId) || complete(requestId, answer)) {
            return answer;
        }
        if (waiting.size() < WAITING_MAX) {
            waiting.put(requestId, answer);
            if (log.test(new ItemCommand.Stock(requestId, author.owner(), author.seller(), change))) {
                return answer;
            }
            waiting.remove(requestId);
        }
        return CompletableFuture.failedFuture(CatalogueException.unavailable(
                "the manager is too busy to change the catalogue; check with 'list' and try again"));
    }

    /** Gives the answer that the ring's state holds for this request, or returns false if it holds none. */
    private boolean complete(String requestId, CompletableFuture<String> answer) {
        RingOutcome outcome = state.get().answerTo(requestId).orElse(null);
        if (outcome == null) {
            return false;
        }
        if (outcome.accepted()) {
            answer.complete(state.get().resultOf(requestId));
        } else {
            answer.completeExceptionally(CatalogueException.stored(outcome.reason()));
        }
        return true;
    }
}
