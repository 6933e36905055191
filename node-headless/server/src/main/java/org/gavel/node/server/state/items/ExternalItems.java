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
    /** No further auction starts while this many obligations are open, not counting revisions. */
    public static final int OBLIGATIONS_MAX = 500;

    /** An auction has at most one revision queued, and this is well above the number that the directory keeps. */
    static final int REVISIONS_MAX = 10_000;

    /** By auction ID, oldest first. */
    private final Map<String, Obligation> obligations = new LinkedHashMap<>();

    private boolean used;
    private LedgerMark mark = LedgerMark.START;
    private String conflict = "";

    /** Returns true if this cluster's items are in a database. */
    public boolean isUsed() {
        return used;
    }

    public LedgerMark mark() {
        return mark;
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
                .filter(obligation -> obligation.kind() == Obligation.Kind.RECORD
                        || obligation.kind().isRevision())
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
        long open = obligations.values().stream()
                .filter(obligation -> !obligation.kind().isRevision())
                .count();
        return open < OBLIGATIONS_MAX
                ? null
                : OBLIGATIONS_MAX + " auctions are waiting for the catalogue's database; 'status' shows why";
    }

    public void hold(ItemClaim claim) {
        obligations.put(claim.auctionId(), new Obligation(Obligation.Kind.HOLD, claim, null, 0));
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
            return new Obligation(
                    Obligation.Kind.RECORD, claim, sale(claim, resultOfAuction.apply(claim.auctionId())), 0);
        }
        stock.remove(claim.itemId());
        return new Obligation(Obligation.Kind.RELEASE, claim, null, 0);
    }

    private static ItemSale sale(ItemClaim claim, String result) {
        try {
            Standing end = Outcome.fromJson(result).standing();
            return new ItemSale(claim, end.leader().toString(), end.leaderName(), end.priceCents());
        } catch (MalformedException e) {
            throw new IllegalStateException("the settled result of " + claim.auctionId() + " cannot be read", e);
        }
    }

    RingOutcome revise(ItemCommand.Revise command) {
        if (!used || command.after() != mark.revision() || command.mark().revision() <= mark.revision()) {
            return RingOutcome.rejected(command.type(), "the results have been revised in the meantime");
        }
        mark = command.mark();
        // An auction may have ended after the manager compared the results, so every open result is written again.
        obligations.replaceAll((auctionId, open) -> open.kind() == Obligation.Kind.RECORD
                ? new Obligation(open.kind(), open.claim(), open.sale(), mark.revision())
                : open);
        command.changed().forEach(claim -> queue(Obligation.Kind.REVISE, claim));
        command.renamed().forEach(claim -> queue(Obligation.Kind.RENAME, claim));
        return RingOutcome.accepted(command.type());
    }

    /** Replaces an open release or revision, whose work the new one includes. */
    private void queue(Obligation.Kind kind, ItemClaim claim) {
        Obligation.Kind open =
                obligation(claim.auctionId()).map(Obligation::kind).orElse(kind);
        if (open != Obligation.Kind.HOLD && open != Obligation.Kind.RECORD) {
            Obligation.Kind both = open == kind ? kind : Obligation.Kind.REVISE;
            obligations.put(claim.auctionId(), new Obligation(both, claim, null, mark.revision()));
        }
    }

    RingOutcome discharge(ItemCommand.Discharge command, ItemStock stock) {
        Obligation obligation = obligations.get(command.auctionId());
        if (obligation == null || obligation.kind() == Obligation.Kind.HOLD) {
            return RingOutcome.rejected(command.type(), "the database is owed nothing for " + command.auctionId());
        }
        if (obligation.revision() != command.revision()) {
            return RingOutcome.rejected(command.type(), "the result of " + command.auctionId() + " has changed again");
        }
        obligations.remove(command.auctionId());
        if (obligation.kind() == Obligation.Kind.RECORD) {
            stock.remove(obligation.claim().itemId());
        }
        String refused = "the result of " + command.auctionId() + " was not written";
        if (command.conflict()) {
            conflict = refused + ", because the database has another result for item '"
                    + obligation.claim().itemId() + "'; 'results' shows this cluster's winner";
        } else if (obligation.kind() == Obligation.Kind.REVISE && conflict.startsWith(refused)) {
            conflict = "";
        }
        return RingOutcome.accepted(command.type());
    }

    /** Returns null for a cluster with the built-in catalogue, whose snapshots do not have this part. */
    JsonObject toJson() {
        if (!used) {
            return null;
        }
        JsonObject json =
                Json.object("obligations", Json.array(obligations.values(), Obligation::toJson), "conflict", conflict);
        return Json.add(json, "mark", mark.equals(LedgerMark.START) ? null : mark.toJson());
    }

    static ExternalItems fromSnapshot(JsonFields snapshot) throws MalformedException {
        ExternalItems restored = new ExternalItems();
        if (snapshot.has("external")) {
            JsonFields json = snapshot.object("external", "the external catalogue");
            restored.used = true;
            restored.conflict = json.textOr("conflict", RingCommand.TEXT_CHARS_MAX, "");
            if (json.has("mark")) {
                restored.mark = LedgerMark.fromJson(json.object("mark", "the ledger's mark"));
            }
            for (Obligation obligation :
                    json.list("obligations", OBLIGATIONS_MAX + REVISIONS_MAX, Obligation::fromJson)) {
                restored.obligations.put(obligation.claim().auctionId(), obligation);
            }
        }
        return restored;
    }
}
