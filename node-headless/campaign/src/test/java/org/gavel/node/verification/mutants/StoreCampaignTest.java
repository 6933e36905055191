package org.gavel.node.verification.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Test;

class StoreCampaignTest {
    private static final int SEEDS = Integer.getInteger("gavel.seeds", TestProfile.size(10, 60));

    @Test
    void shouldKeepAcknowledgedEntriesThroughKillsFailedFsyncsAndPowerCuts() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(StoreCampaign.run(seed)).as("seed " + seed).isNull();
        }
    }
}
