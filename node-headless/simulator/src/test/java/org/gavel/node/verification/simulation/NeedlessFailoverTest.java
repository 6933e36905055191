package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.node.verification.simulation.UnsteadyCluster.Bidding;
import org.gavel.protocol.client.status.Duty;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that loss, jitter and short stalls never cost a live node its role. Each seed runs for one simulated minute.
 * {@code -Dgavel.calm.minutes} sets the number of seeds, and {@code -Dgavel.seed} the first one.
 */
class NeedlessFailoverTest {
    private static final long MINUTES = Long.getLong("gavel.calm.minutes", TestProfile.size(6, 60));
    private static final long FIRST_SEED = Long.getLong("gavel.seed", 1);
    private static final long MINUTE_MS = 60_000;

    @Test
    @Timeout(3_600)
    void shouldKeepEveryRoleDespiteLossJitterAndStalls() {
        List<String> failures = new ArrayList<>();
        LongStream.range(FIRST_SEED, FIRST_SEED + MINUTES)
                .forEach(seed -> run(seed).ifPresent(failures::add));

        assertThat(failures.stream().limit(3))
                .as("%d of %d simulated minutes had a needless failover", failures.size(), MINUTES)
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ACTIVE", "INM", "FOLLOWER", "IDLE"})
    void shouldNoticeWhenANodeIsReplaced(Duty role) {
        UnsteadyCluster cluster = new UnsteadyCluster(1, Bidding.NONE, false);
        cluster.nodeWithRole(role).pause(MINUTE_MS);

        assertThat(cluster.firstChangeWithin(MINUTE_MS)).isPresent();
    }

    private static Optional<String> run(long seed) {
        Bidding bidding = Bidding.values()[Math.floorMod(seed, Bidding.values().length)];
        UnsteadyCluster cluster = new UnsteadyCluster(seed, bidding, seed % 2 == 0);
        Optional<String> change = cluster.firstChangeWithin(MINUTE_MS);
        if (change.isEmpty()) {
            assertThat(cluster.acceptedBids())
                    .as("accepted bids of seed %d", seed)
                    .isGreaterThanOrEqualTo(bidding.bidsWithin(MINUTE_MS) / 4);
        }
        return change.map(
                what -> "\n-Dgavel.seed=" + seed + " -Dgavel.calm.minutes=1, bidding " + bidding + ": " + what);
    }
}
