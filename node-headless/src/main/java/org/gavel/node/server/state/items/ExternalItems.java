package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The ring's record of an external catalogue: whether the cluster uses one, and what it owes it (protocol.md section
 * 8). An item is in the ring's stock only from its claim until it is free again or its result is written.
 */
public final class ExternalItems {
    /** No further auction starts while this many obligations are open. */
    public static final int OBLIGATIONS_MAX = 500;

    /** By auction ID, oldest first. */
    private final Map<String, Obligation> obligations = new LinkedHashMap<>();

    private boolean used;
    private String conflict = "";

    /** Returns true if this cluster's items are in a database. */
    public boolean isUsed() {
        return used;
    }

    public List<Obligation> obligations() {
        return List.copyOf(obligations.values());
    }

    public Optional<Obligation> obligation(String auctionId) {
        return Optional.ofNullable(obligations.get(auctionId));
    }

    /** Returns the number of results that the database has not confirmed yet. */
    public int waitingResults() {
        return (int) obligations.values().stream()
                .filter(obligation -> obligation.kind() == Obligation.Kind.RECORD)
                .count();
    }

    /** Describes the latest result that the database refused because it had another one; empty if there was none. */
    public String conflict() {
        return conflict;
    }

    void use() {
        used = true;
    }

    /** Returns why no item of the database can be claimed, or null if one can. */
    public String claimRefusal() {
        if (!used) {
            return "this cluster uses the built-in catalogue, not a database";
        }
        return obligations.size() < OBLIGATIONS_MAX
                ? null
                : OBLIGATIONS_MAX + " auctions are waiting for the catalogue's database; 'status' shows why";
    }

    public void hold(ItemClaim claim) {
        obligations.put(claim.auctionId(), new Obligation(Obligation.Kind.HOLD, claim, null));
    }

    /** Turns the claims of auctions that have sold or given up their item into a result or a release. */
    public void update(ItemStock stock, UnaryOperator<String> resultOfAuction) {
        obligations.replaceAll((auctionId, obligation) ->
                obligation.kind() == Obligation.Kind.HOLD ? next(obligation, stock, resultOfAuction) : obligation);
    }

    private static Obligation next(Obligation held, ItemStock stock, UnaryOperator<String> resultOfAuction) {
        ItemClaim claim = held.claim();
        ItemStatus status =
                stock.item(claim.itemId()).map(CatalogueItem::status).orElse(ItemStatus.AVAILABLE);
        if (status == ItemStatus.CLAIMED) {
            return held;
        }
        if (status == ItemStatus.SOLD) {
            return new Obligation(Obligation.Kind.RECORD, claim, sale(claim, resultOfAuction.apply(claim.auctionId())));
        }
        stock.remove(claim.itemId());
        return new Obligation(Obligation.Kind.RELEASE, claim, null);
    }

    private static ItemSale sale(ItemClaim claim, String result) {
        try {
            Standing end = Outcome.fromJson(result).standing();
            return new ItemSale(claim, end.leader().toString(), end.leaderName(), end.priceCents());
        } catch (MalformedException e) {
            throw new IllegalStateException("the settled result of " + claim.auctionId() + " cannot be read", e);
        }
    }

    RingOutcome discharge(ItemCommand.Discharge command, ItemStock stock) {
        Obligation obligation = obligations.get(command.auctionId());
        if (obligation == null || obligation.kind() == Obligation.Kind.HOLD) {
            return RingOutcome.rejected(command.type(), "the database is owed nothing for " + command.auctionId());
        }
        obligations.remove(command.auctionId());
        if (obligation.kind() == Obligation.Kind.RECORD) {
            stock.remove(obligation.claim().itemId());
        }
        if (command.conflict()) {
            conflict = "the result of " + command.auctionId() + " was not written, because the database has another"
                    + " result for item '" + obligation.claim().itemId() + "'; 'results' shows this cluster's winner";
        }
        return RingOutcome.accepted(command.type());
    }

    /** Returns null for a cluster with the built-in catalogue, whose snapshots do not have this part. */
    JsonObject toJson() {
        return used
                ? Json.object("obligations", Json.array(obligations.values(), Obligation::toJson), "conflict", conflict)
                : null;
    }

    static ExternalItems fromSnapshot(JsonFields snapshot) throws MalformedException {
        ExternalItems restored = new ExternalItems();
        if (snapshot.has("external")) {
            JsonFields json = snapshot.object("external", "the external catalogue");
            restored.used = true;
            restored.conflict = json.textOr("conflict", RingCommand.TEXT_CHARS_MAX, "");
            for (Obligation obligation : json.list("obligations", OBLIGATIONS_MAX, Obligation::fromJson)) {
                restored.obligations.put(obligation.claim().auctionId(), obligation);
            }
        }
        return restored;
    }
}
