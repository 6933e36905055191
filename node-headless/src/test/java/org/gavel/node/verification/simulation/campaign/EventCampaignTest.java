package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs seeds of {@code simulate --mode events}. Every third one is secured. */
@Tag("full")
class EventCampaignTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(3, 20));

    private static RunSpec spec(long seed, List<Integer> steps) {
        return new RunSpec(seed, 90_000, 0, 0, 0, steps, 0, 0, false, false, Mode.EVENTS, seed % 3 == 0);
    }

    @Test
    void shouldKeepEveryPromiseOfTheProtectionSentence() {
        Coverage coverage = new Coverage();
        for (long seed = 1; seed <= SEEDS; seed++) {
            RunResult result = Run.of(spec(seed, null));
            assertThat(result.failed())
                    .as("%s: %s", result.spec().command(), result.sentence())
                    .isFalse();
            coverage.add(result.coverage());
        }
        assertThat(coverage.of("events: bids accepted")).isGreaterThan(SEEDS);
    }

    /** A new manager hears that the sale is paused before it hears which replicas are missing. */
    @Test
    void shouldSayThatBiddingIsPausedRightAfterANewManagerIsElected() {
        assertThat(coverageOfPassing(64_001_223).of("events: removals done: HAND_OVER"))
                .isOne();
    }

    /** The manager's computer gets a firewall, and its other nodes miss the broadcasts of the successor. */
    @Test
    void shouldReadmitEvictedNodesBehindAFirewall() {
        assertThat(coverageOfPassing(64_001_359).of("events: NETWORK_FAULT")).isEqualTo(3);
    }

    /** The auctioneer and the first follower that a reply names are both behind firewalls. */
    @Test
    void shouldLetANewClientBidThroughAnotherFollower() {
        assertThat(coverageOfPassing(64_009_585).of("events: bids tried on PROTECTED"))
                .isPositive();
    }

    /** The first of two computers has the quorum and gets a firewall, which admits only one node of the other. */
    @Test
    void shouldLetANewClientBidThroughAFollower() {
        assertThat(coverageOfPassing(64_003_311).of("events: bids tried on TWO_COMPUTERS"))
                .isPositive();
    }

    /** Some survivors had been evicted, and were copying a log that the others no longer have. */
    @Test
    void shouldContinueWithComputersThatWereRejoining() {
        assertThat(coverageOfPassing(64_004_078).of("events: removals done: GIVE_UP"))
                .isOne();
    }

    /**
     * In turn: the acceptors change just before a report; an auctioneer restarts as a follower; a node dies while its
     * admission is pending; only a busy node can become the manager while 'forget' is repeated; a joining node misses a
     * minute of such repeats; two sales can only be spread by taking turns; and only an evicted follower can relay to
     * the auctioneer.
     */
    @ParameterizedTest
    @ValueSource(longs = {64_006_358, 64_006_388, 64_006_446, 64_006_470, 64_007_353, 64_007_720, 64_008_215})
    void shouldStayTrueThroughOverlappingFaults(long seed) {
        assertThat(coverageOfPassing(seed).of("events: bids accepted")).isPositive();
    }

    private static Coverage coverageOfPassing(long seed) {
        RunResult result = Run.of(new RunSpec(seed, 90_000, 0, 0, 0, null, 0, 0, false, false, Mode.EVENTS, false));
        assertThat(result.failed()).as(result.sentence()).isFalse();
        return result.coverage();
    }

    @Test
    void shouldRepeatExactlyTheChosenSteps() {
        RunSpec spec = spec(1, List.of(2));

        RunResult result = Run.of(spec);

        assertThat(result.faults()).containsExactly(2);
        assertThat(Run.of(spec).traceHash()).isEqualTo(result.traceHash());
        assertThat(spec.command()).endsWith("simulate --seeds 1 --minutes 1.5 --mode events --faults 2");
    }
}
