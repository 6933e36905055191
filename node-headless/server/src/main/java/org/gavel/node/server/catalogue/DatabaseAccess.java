package org.gavel.node.server.catalogue;

import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** The manager's access to the external catalogue's database, and what it knows about the database's health. */
final class DatabaseAccess {
    private final NodeContext context;

    /** The way to the database, or null if this node was given none. */
    private final StoreExecutor store;

    /** Counts this node's terms as the manager. Answers to the calls of an earlier term are dropped. */
    private long term;

    private boolean checking;
    /** Whether the database has answered any call of this term. */
    private boolean reached;

    private String problem = "";
    private long sinceMs;
    private ItemStore.Health health = new ItemStore.Health(0, Optional.empty());

    DatabaseAccess(NodeContext context, StoreExecutor store) {
        this.store = store;
        this.context = context;
    }

    /** Returns the sentence for a request that failed because of the database. */
    static String unavailable(String reason) {
        return "the catalogue's database is unavailable (" + reason
                + "); try again when 'status' shows that it is back";
    }

    <T> void call(StoreExecutor.Call<T> call, Consumer<T> onAnswer, Consumer<String> onFailure) {
        if (store == null) {
            String reason = "the manager " + context.self().name()
                    + " was started without --catalogue; restart it with that option";
            Consumer<String> failure = inThisTerm(onFailure);
            context.host().schedule(0, () -> failure.accept(reason));
        } else {
            Consumer<T> noteAnswer = answer -> reached = true;
            store.submit(call, inThisTerm(noteAnswer.andThen(onAnswer)), inThisTerm(onFailure));
        }
    }

    private <T> Consumer<T> inThisTerm(Consumer<T> callback) {
        long calledIn = term;
        return value -> {
            if (calledIn == term) {
                callback.accept(value);
            }
        };
    }

    /** Asks the database for its health, unless the previous question is still open. */
    void check() {
        if (!checking) {
            checking = true;
            call(ItemStore::check, this::onHealth, this::onChecked);
        }
    }

    private void onHealth(ItemStore.Health current) {
        if (current.invalidRows() > 0 && !current.equals(health)) {
            trace(
                    AuctionTraceKind.CATALOGUE_INVALID,
                    "skips invalid rows of the catalogue (" + current.invalidRows() + " in all): "
                            + current.firstInvalid().map(InvalidRow::summary).orElse(""));
        }
        health = current;
        onChecked("");
    }

    private void onChecked(String reason) {
        checking = false;
        boolean changed = reason.isEmpty() != problem.isEmpty();
        if (changed) {
            sinceMs = context.host().wallClockMs();
        }
        if (changed && reason.isEmpty()) {
            trace(AuctionTraceKind.CATALOGUE_UP, "reaches the catalogue's database again");
        } else if (changed) {
            trace(AuctionTraceKind.CATALOGUE_DOWN, "cannot reach the catalogue's database: " + reason);
        }
        problem = reason;
    }

    void trace(AuctionTraceKind kind, String sentence) {
        context.trace(TraceProtocol.RING, kind, Links.RING_GROUP, Uid.NOBODY, sentence);
    }

    /** Returns why the latest check failed, or an empty string if it did not. */
    String problem() {
        return problem;
    }

    boolean isReached() {
        return reached;
    }

    /** Returns since when this manager has found the database as it is, by the wall clock. */
    long sinceMs() {
        return sinceMs;
    }

    ItemStore.Health health() {
        return health;
    }

    void start() {
        sinceMs = context.host().wallClockMs();
    }

    void stop() {
        term++;
        checking = false;
        reached = false;
        problem = "";
        sinceMs = 0;
    }
}
