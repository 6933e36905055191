package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.LedgerCheck;
import org.gavel.node.verification.simulation.check.ResultsCheck;
import org.gavel.node.verification.simulation.check.StoredDataCheck;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.ledger.Ledger;

/** Judges the end of a run with disasters. The cluster need not have recovered, but it must not claim that it has. */
final class Aftermath {
    private static final long ANSWER_MS = 20_000;

    private final World world;
    private final StoredDataCheck stored;
    private final LedgerCheck ledger;
    private final ResultsCheck results;
    private final Coverage coverage;

    Aftermath(World world, StoredDataCheck stored, LedgerCheck ledger, ResultsCheck results, Coverage coverage) {
        this.world = world;
        this.stored = stored;
        this.ledger = ledger;
        this.results = results;
        this.coverage = coverage;
    }

    /**
     * Reads the ledger as a new client would.
     *
     * @param oneHistory false if an operator has given up entries, or if two rings have had users' data
     */
    void judge(boolean oneHistory) {
        long readAtMs = world.nowMs();
        SimulatedClient reader = world.newClient("organiser");
        List<String> warnings = new ArrayList<>();
        CompletableFuture<Ledger> answer = new CompletableFuture<>();
        reader.host().execute(() -> {
            reader.client().onWarning(warnings::add);
            reader.client().ledger().thenAccept(answer::complete);
        });
        if (!world.runUntil(answer::isDone, ANSWER_MS)) {
            coverage.count("aftermath: no answer");
            return;
        }
        Set<Long> rings = stored.survivingRings();
        if (!warnings.isEmpty() || !answer.join().gaps().isEmpty()) {
            coverage.count("aftermath: a warning");
        } else if (rings.size() > 1) {
            throw new Violation(
                    InvariantNames.NO_FALSE_SUCCESS, "two rings have users' data, and the ledger's reader is not told");
        } else if (rings.isEmpty() || !oneHistory) {
            coverage.count("aftermath: nobody can know what is lost");
        } else {
            requireComplete(answer.join(), readAtMs);
            coverage.count("aftermath: a complete ledger");
        }
    }

    private void requireComplete(Ledger read, long readAtMs) {
        List<String> missing = new ArrayList<>(ledger.missingFrom(read, readAtMs));
        missing.addAll(results.missingFrom(read, readAtMs));
        if (!missing.isEmpty()) {
            throw new Violation(
                    InvariantNames.NO_FALSE_SUCCESS, "the ledger lacks " + missing + ", and its reader is not warned");
        }
    }
}
