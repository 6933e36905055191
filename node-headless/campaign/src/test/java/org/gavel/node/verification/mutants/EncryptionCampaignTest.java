package org.gavel.node.verification.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Test;

/** Runs the encryption campaign. Use {@code -Dgavel.seeds=N} for more seeds. */
class EncryptionCampaignTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(8, 30));

    @Test
    void shouldRejectEveryReplayAndAcceptEveryMember() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(EncryptionCampaign.run(seed)).as("seed %d", seed).isNull();
        }
    }
}
