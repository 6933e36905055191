package org.gavel.node.verification.simulation.campaign;

import java.util.Locale;
import java.util.SplittableRandom;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedDatabase;
import org.gavel.node.verification.simulation.SimulatedDatabase.Fate;
import org.gavel.node.verification.simulation.World;

/**
 * Makes a run's external catalogue slow, unreliable and unavailable in turns, and plays a rival cluster that claims the
 * same items at nearly the same moment.
 */
final class DatabaseFaults implements OperationObserver {
    private static final long PHASE_MS_MIN = 1_000;
    private static final long PHASE_MS_MAX = 12_000;
    private static final long RACE_MS_MAX = 40;
    private static final int RIVAL_ONE_IN = 4;

    private final World world;
    private final SimulatedDatabase database;
    private final Coverage coverage;
    private final SplittableRandom random;
    private final long quietFromMs;

    DatabaseFaults(World world, RunSpec spec, SimulatedDatabase database, Coverage coverage) {
        this.world = world;
        this.database = database;
        this.coverage = coverage;
        random = new SplittableRandom(spec.seed() * 53 + 11);
        quietFromMs = spec.quietFromMs();
        database.observe(fate -> coverage.count(
                "database calls: " + fate.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
        world.observe(this);
        nextPhase();
    }

    private void nextPhase() {
        database.setDown(false);
        database.setFates(Fate.QUICK);
        if (world.nowMs() >= quietFromMs) {
            return;
        }
        switch (random.nextInt(5)) {
            case 0 -> {
                database.setDown(true);
                coverage.count("database outages");
            }
            case 1 -> database.setFates(Fate.SLOW);
            case 2, 3 -> database.setFates(Fate.QUICK, Fate.QUICK, Fate.SLOW, Fate.ANSWER_LOST, Fate.LATE);
            default -> coverage.count("database phases without a fault");
        }
        world.at(Math.min(quietFromMs, world.nowMs() + random.nextLong(PHASE_MS_MIN, PHASE_MS_MAX)), this::nextPhase);
    }

    @Override
    public void onInvoke(Operation operation) {
        if (operation.kind() == Operation.Kind.START && random.nextInt(RIVAL_ONE_IN) == 0) {
            String itemId = operation.auctionId();
            ItemClaim claim = new ItemClaim(itemId, "rival", itemId + "-1", Long.toHexString(operation.id()));
            world.in(random.nextLong(RACE_MS_MAX), () -> rivalClaims(claim));
        }
    }

    private void rivalClaims(ItemClaim claim) {
        if (database.tables().claim(claim) != ItemStore.Status.DONE) {
            coverage.count("claims that the rival cluster lost");
            return;
        }
        coverage.count("claims that the rival cluster won");
        world.in(random.nextLong(PHASE_MS_MAX), () -> {
            if (random.nextBoolean()) {
                database.tables().record(new ItemSale(claim, "1", "the rival's bidder", 10_00));
            } else {
                database.tables().release(claim);
            }
        });
    }
}
