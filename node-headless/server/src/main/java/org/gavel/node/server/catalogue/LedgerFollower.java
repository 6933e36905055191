package org.gavel.node.server.catalogue;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ResultRevision;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.LedgerMark;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.membership.RingGroup;

/**
 * Makes the database's results follow the ledger. It compares the results at the ring's {@link LedgerMark} with the
 * present ones, and proposes a new mark that queues those which differ.
 */
final class LedgerFollower {
    private static final long NONE = -1;

    private final NodeContext context;
    private final RingGroup<RingState> ring;

    /** The number of entries that were searched for {@link #lastRelevant}. */
    private int searched;
    /** The number of the last entry that can change a result. */
    private int lastRelevant;
    /** The revision of the mark after which this term has proposed another. */
    private long proposedAfter = NONE;

    /** The results at {@link #cachedMark} with the names of {@link #cachedErasure}, or null. */
    private LedgerResults cached;

    private LedgerMark cachedMark;
    private String cachedErasure;

    LedgerFollower(NodeContext context, RingGroup<RingState> ring) {
        this.context = context;
        this.ring = ring;
    }

    private LedgerMark mark() {
        return ring.state().items().external().mark();
    }

    /** Returns true until the results that an erasure of names changes have been queued. */
    boolean awaitsErasure() {
        return !ring.state().erasure().equals(mark().erasure());
    }

    /** Proposes a new mark if the ledger has moved on, or the names were erased. */
    void follow() {
        LedgerMark mark = mark();
        String erasure = ring.state().erasure();
        int entries = lastRelevantEntry();
        boolean isErased = awaitsErasure();
        if (!isErased && entries <= mark.entries() || proposedAfter == mark.revision()) {
            return;
        }
        // The clock keeps the number growing even if an operator has made the ring lose its latest entries.
        long revision = Math.max(mark.revision() + 1, context.host().wallClockMs());
        ItemCommand.Revise revise = compare(mark, new LedgerMark(revision, entries, erasure), isErased);
        proposedAfter = mark.revision();
        if (ring.group().propose(revise.toBytes(), 0) < 0) {
            proposedAfter = NONE;
        }
    }

    private int lastRelevantEntry() {
        if (ring.state().event().ledger().size() != searched) {
            List<LedgerEntry> entries = ring.state().event().ledger().all();
            for (; searched < entries.size(); searched++) {
                if (mayChangeResults(entries.get(searched).change())) {
                    lastRelevant = searched + 1;
                }
            }
        }
        return lastRelevant;
    }

    private static boolean mayChangeResults(Change change) {
        return !(change instanceof Change.Payment
                || change instanceof Change.Charge
                || change instanceof Change.Collection
                || change instanceof Change.PaperBid
                || change instanceof Change.Title);
    }

    private ItemCommand.Revise compare(LedgerMark mark, LedgerMark next, boolean isErased) {
        LedgerResults before = new LedgerResults(ring.state(), mark.entries());
        LedgerResults after = new LedgerResults(ring.state(), next.entries());
        Predicate<ItemClaim> differs = claim -> !withoutName(before.sale(claim)).equals(withoutName(after.sale(claim)));
        Set<String> freedItems = new HashSet<>();
        after.claims().stream()
                .filter(claim -> differs.test(claim) && after.sale(claim).isEmpty())
                .forEach(claim -> freedItems.add(claim.itemId()));
        // Another sale of a freed item may have been refused for the sake of the result that goes now.
        Predicate<ItemClaim> isChanged = differs.or(claim ->
                freedItems.contains(claim.itemId()) && after.sale(claim).isPresent());
        Predicate<ItemClaim> isRenamed = claim ->
                after.sale(claim).isPresent() && (isErased || !after.sale(claim).equals(before.sale(claim)));
        return new ItemCommand.Revise(
                mark.revision(),
                next,
                after.claims().stream().filter(isChanged).toList(),
                after.claims().stream()
                        .filter(isChanged.negate().and(isRenamed))
                        .toList());
    }

    private static Optional<ItemSale> withoutName(Optional<ItemSale> result) {
        return result.map(sale -> new ItemSale(sale.claim(), sale.winnerId(), "", sale.priceCents()));
    }

    /**
     * Returns the revision that carries an obligation out, or nothing if the ledger has no bearing on it. It shows the
     * ledger at the mark and not beyond, because the next comparison starts from there.
     */
    Optional<ResultRevision> revisionOf(Obligation obligation) {
        if (obligation.kind() == Obligation.Kind.RELEASE || mark().equals(LedgerMark.START)) {
            return Optional.empty();
        }
        ItemSale sale = resultsWith(obligation.claim()).sale(obligation.claim()).orElse(null);
        return obligation.revision() == 0 && obligation.sale().equals(sale)
                ? Optional.empty()
                : Optional.of(new ResultRevision(
                        obligation.claim(), sale, mark().revision(), obligation.kind() != Obligation.Kind.RENAME));
    }

    private LedgerResults resultsWith(ItemClaim claim) {
        if (cached == null
                || !mark().equals(cachedMark)
                || !ring.state().erasure().equals(cachedErasure)
                || !cached.claims().contains(claim)) {
            cachedMark = mark();
            cachedErasure = ring.state().erasure();
            cached = new LedgerResults(ring.state(), cachedMark.entries());
        }
        return cached;
    }

    void stop() {
        searched = 0;
        lastRelevant = 0;
        proposedAfter = NONE;
        cached = null;
    }
}
