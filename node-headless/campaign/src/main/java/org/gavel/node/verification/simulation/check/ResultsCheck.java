package org.gavel.node.verification.simulation.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.ledger.Ledger;

/** Checks that every result that a client was told is known to the live ring members, whatever has happened since. */
public final class ResultsCheck implements OperationObserver {
    /**
     * A result may reach the ring's log this late, because the ring may be electing a manager when the auction ends.
     */
    private static final long SETTLED_MS = 5_000;

    private record Reported(ReportedOutcome outcome, long atMs) {}

    private final World world;
    private final Map<String, Reported> reported = new LinkedHashMap<>();

    public ResultsCheck(World world) {
        this.world = world;
        world.observe(this);
    }

    @Override
    public void onEvent(String process, AuctionEvent event) {
        if (event.kind() == EventKind.CLOSED) {
            reported.putIfAbsent(event.auctionId(), new Reported(event.outcome(), world.nowMs()));
        }
    }

    /**
     * Runs the check. Call this once the faults have ended and the ended auctions are settled.
     *
     * @return the number of results checked
     * @throws Violation if a ring member does not know one of them
     */
    public int judge() {
        reported.values().removeIf(one -> world.nowMs() - one.atMs() < SETTLED_MS);
        for (SimulatedNode node :
                world.livingNodes().stream().filter(n -> n.inside().isMember()).toList()) {
            reported.forEach((auctionId, one) -> {
                ReportedOutcome outcome = one.outcome();
                DirectoryEntry entry = node.inside().ringState() == null
                        ? null
                        : node.inside()
                                .ringState()
                                .directory()
                                .auction(auctionId)
                                .orElse(null);
                if (entry == null || !isSame(entry.result(), outcome)) {
                    throw new Violation(
                            InvariantNames.RESULTS_KEPT,
                            "clients were told the result of " + auctionId + ", " + outcome.json() + "; " + node
                                    + " has " + (entry == null ? "none" : entry.stage() + " " + entry.result()));
                }
            });
        }
        return reported.size();
    }

    /** Returns the auctions whose end a client has received, and that this ledger does not show as finished. */
    public List<String> missingFrom(Ledger ledger, long readAtMs) {
        return reported.keySet().stream()
                .filter(id -> readAtMs - reported.get(id).atMs() >= SETTLED_MS && !ledger.isExcluded(id))
                .filter(id ->
                        ledger.sales().stream().noneMatch(sale -> sale.saleId().equals(id) && sale.finished()))
                .toList();
    }

    private static boolean isSame(String json, ReportedOutcome reported) {
        ReportedOutcome kept = ReportedOutcome.of(json.isEmpty() ? "{}" : json);
        return kept.sold() == reported.sold()
                && kept.winner().equals(reported.winner())
                && (!reported.sold() || kept.priceCents() == reported.priceCents());
    }
}
