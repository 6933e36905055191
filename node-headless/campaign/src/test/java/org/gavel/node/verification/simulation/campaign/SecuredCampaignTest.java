package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Test;

/**
 * Runs the fault campaign on secured clusters, because encryption must not affect any protocol. Use
 * {@code -Dgavel.seeds=N} for more seeds.
 */
class SecuredCampaignTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(1, 4));

    @Test
    void shouldHoldAllInvariantsWithEncryption() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            RunResult result = Run.of(aRun(seed, 60_000)
                    .nodes(6 + (int) (seed % 4))
                    .auctions(1)
                    .clients(3)
                    .secured(true)
                    .build());
            assertThat(result.failed())
                    .as("seed %d: %s %s", seed, result.invariant(), result.sentence())
                    .isFalse();
        }
    }
}
