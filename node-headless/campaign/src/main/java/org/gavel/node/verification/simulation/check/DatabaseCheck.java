package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.server.catalogue.LedgerResults;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.node.verification.simulation.MemoryItemStore;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.wire.MalformedException;

/** Compares an external catalogue with the ring's directory of auctions. */
public final class DatabaseCheck {
    private record Step(ItemClaim claim, AuctionStage stage) {}

    private final World world;
    private final MemoryItemStore tables;
    private final Set<Step> seen = new HashSet<>();
    private final Map<ItemClaim, ItemSale> sold = new LinkedHashMap<>();

    public DatabaseCheck(World world, MemoryItemStore tables) {
        this.world = world;
        this.tables = tables;
        world.afterStepOfNode(this::check);
    }

    /** An auction holds its claim when the first node learns that it may elect, that it runs and that it has closed. */
    private void check(SimulatedNode node) {
        if (!node.inside().isMember()) {
            return;
        }
        RingState state = node.inside().ringState();
        for (DirectoryEntry auction : state.directory().auctions()) {
            AuctionStage stage = auction.stage();
            boolean needsClaim =
                    stage == AuctionStage.ELECTING || stage == AuctionStage.RUNNING || stage == AuctionStage.FINISHED;
            if (needsClaim && auction.assignment().item().sale() == null) {
                ItemClaim claim = new ItemClaim(
                        auction.itemId(),
                        clusterId(state),
                        auction.auctionId(),
                        auction.assignment().requestId());
                if (seen.add(new Step(claim, stage))) {
                    onFirstSight(claim, auction);
                }
            }
        }
    }

    private void onFirstSight(ItemClaim claim, DirectoryEntry auction) {
        if (!tables.claims().contains(claim)) {
            throw new Violation(
                    InvariantNames.CLAIM_HELD,
                    auction.auctionId() + " is " + auction.stage().word() + ", but the database does not hold "
                            + claim);
        }
        if (auction.stage() == AuctionStage.FINISHED) {
            Outcome end = outcome(auction);
            if (end.sold()) {
                sold.put(
                        claim,
                        new ItemSale(
                                claim,
                                end.standing().leader().toString(),
                                end.standing().leaderName(),
                                end.standing().priceCents()));
            }
        }
    }

    private static Outcome outcome(DirectoryEntry auction) {
        try {
            return Outcome.fromJson(auction.result());
        } catch (MalformedException e) {
            throw new Violation(InvariantNames.NO_EXCEPTION, auction.auctionId() + ": " + e.getMessage());
        }
    }

    private static String clusterId(RingState state) {
        return Long.toHexString(state.view().id().foundation());
    }

    /** Returns true if {@link #judge} would find nothing wrong. */
    public boolean isSettled() {
        return world.manager() != null
                && violations(world.manager().inside().ringState()).isEmpty();
    }

    /**
     * Checks that the database has exactly the current cluster instance's sales and the claims that it still needs.
     * Returns the number of those sales.
     */
    public int judge() {
        if (world.manager() == null) {
            throw new Violation(InvariantNames.HEALS, "there is no manager");
        }
        RingState state = world.manager().inside().ringState();
        List<Violation> violations = violations(state);
        if (!violations.isEmpty()) {
            throw violations.get(0);
        }
        return own(state, tables.results()).size();
    }

    private List<Violation> violations(RingState state) {
        List<Violation> violations = new ArrayList<>();
        Set<ItemSale> written = own(state, tables.results());
        Set<ItemSale> expected = own(state, expectedSales(state));
        if (!written.equals(expected)) {
            violations.add(new Violation(
                    InvariantNames.RESULT_WRITTEN, "the ring sold " + expected + ", but the database has " + written));
        }
        for (ItemClaim claim : tables.claims()) {
            boolean needed = state.items()
                    .item(claim.itemId())
                    .filter(item -> item.status() == ItemStatus.CLAIMED)
                    .filter(item -> item.auctionId().equals(claim.auctionId()))
                    .isPresent();
            if (claim.clusterId().equals(clusterId(state)) && !needed) {
                violations.add(new Violation(InvariantNames.NO_CLAIM_LEFT, "the database still holds " + claim));
            }
        }
        for (Obligation obligation : state.items().external().obligations()) {
            if (obligation.kind() != Obligation.Kind.HOLD) {
                violations.add(new Violation(InvariantNames.NO_CLAIM_LEFT, "the ring still has " + obligation));
            }
        }
        for (CatalogueItem item : state.items().all()) {
            if (item.item().sale() == null && item.status() != ItemStatus.CLAIMED) {
                violations.add(new Violation(InvariantNames.NO_CLAIM_LEFT, "the ring still has " + item));
            }
        }
        return violations;
    }

    /** The sales are as their auctions ended, until the ledger has an entry or the names are erased. */
    private List<ItemSale> expectedSales(RingState state) {
        if (state.event().ledger().size() == 0 && state.erasure().isEmpty()) {
            return List.copyOf(sold.values());
        }
        LedgerResults results = new LedgerResults(state, state.event().ledger().size());
        return results.claims().stream()
                .flatMap(claim -> results.sale(claim).stream())
                .toList();
    }

    private static Set<ItemSale> own(RingState state, List<ItemSale> sales) {
        Set<ItemSale> own = new HashSet<>(sales);
        own.removeIf(sale -> !sale.claim().clusterId().equals(clusterId(state)));
        return own;
    }
}
