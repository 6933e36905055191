package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.verification.simulation.campaign.Campaign;
import org.gavel.node.verification.simulation.campaign.CampaignSettings;
import org.gavel.node.verification.simulation.campaign.FaultCoverage;
import org.gavel.node.verification.simulation.campaign.Mode;
import org.gavel.node.verification.simulation.campaign.Run;
import org.gavel.node.verification.simulation.campaign.RunResult;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The campaign at the size that fits into a build: short runs, many seeds, all faults. By hand it is {@code simulate}. */
@Tag("ci")
class SimulationSeedsTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(15, 300));
    private static final long SALE_SEEDS = Math.max(6, SEEDS / 15);
    private static final long CATALOGUE_SEEDS = Math.max(5, SEEDS / 15);
    private static final long GUEST_SEEDS = Math.max(4, SEEDS / 15);
    private static final long MACHINE_SEEDS = Math.max(10, SEEDS / 5);
    private static final long DISASTER_SEEDS = Math.max(10, SEEDS / 10);
    private static final long LIVENESS_SEEDS = Math.max(2, SEEDS / 15);
    private static final long DURATION_MS = 60_000;

    @Test
    void shouldBreakNothingInSeededClusters() throws InterruptedException {
        CampaignSettings settings = new CampaignSettings(1, SEEDS, DURATION_MS, 6, 9, 1, 3, null, 2, true, 0, 0, 0, false, false, Mode.FAULTS, false, false, 0);
        Campaign campaign = run(settings);
        assertThat(campaign.summary().done()).isEqualTo(SEEDS);
        assertThat(campaign.summary().twice()).isGreaterThanOrEqualTo(SEEDS / 100 - 1);
        assertThat(campaign.summary().coverage().of("crash of active")).isPositive();
        assertThat(campaign.summary().coverage().of("auction replication serving")).isGreaterThan(SEEDS);
        assertThat(campaign.summary().coverage().of("answered BID")).isGreaterThan(10 * SEEDS);
        FaultCoverage.runMissingKinds(settings, campaign.summary().coverage());
    }

    /** A sale after the other, with all faults: live, timed and silent ones. */
    @Test
    void shouldLoseNoLotOfASale() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, SALE_SEEDS, DURATION_MS, 6, 9, 0, 3, null, 2, true, 0, 1, 0, false, false, Mode.FAULTS, false, false, 0));
        assertThat(campaign.summary().coverage().of("lots sold")).isGreaterThan(SALE_SEEDS);
        assertThat(campaign.summary().coverage().of("sales over and kept")).isPositive();
        assertThat(campaign.summary().coverage().of("ledger entries acknowledged and kept")).isGreaterThan(SALE_SEEDS);
        assertThat(campaign.summary().coverage().of("bills compared with the model")).isPositive();
        assertThat(campaign.summary().coverage().of("answered SAY")).isGreaterThan(20 * SALE_SEEDS);
    }

    @Test
    void shouldSurviveTheLossOfAnyOneOfThreeMachines() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, MACHINE_SEEDS, 90_000, 6, 6, 1, 3, null, 2, true, 0, 0, 2, false, false, Mode.FAULTS, false, false, 0));
        assertThat(campaign.summary().coverage().of("bids answered without a machine")).isGreaterThan(MACHINE_SEEDS / 3);
        assertThat(campaign.summary().coverage().of("spread restored after a machine's return")).isPositive();
    }

    /** Only one of 15 nodes can relay to the manager, and only one page of the lookup replies names it. */
    @Tag("release")
    @Test
    void shouldFindTheOnlyRelayToTheManager() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(125_002_019, 125_002_019, 48_000, 15, 15, 2, 2, null, 1, true, 0, 0, 5, false, false, Mode.LIVENESS, false, false, 0));
        assertThat(campaign.summary().coverage().of("liveness: a payment")).isPositive();
    }

    /** An auction can be spread only once another has ended, 24 s after a machine's return. */
    @Tag("release")
    @Test
    void shouldSpreadOneAuctionAfterAnother() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(122_001_526, 122_001_526, 600_000, 12, 12, 2, 2, null, 1, true, 0, 0, 4, false, false, Mode.FAULTS, false, false, 0));
        assertThat(campaign.summary().coverage().of("spread restored after a machine's return")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeAMajorityOfMachinesWhateverTheOthersDo(boolean secured) throws InterruptedException {
        long first = secured ? LIVENESS_SEEDS + 1 : 1;
        Campaign campaign = run(new CampaignSettings(first, first + LIVENESS_SEEDS - 1, 48_000, 9, 9, 1, 2, null, 2, true, 0, 0, 3, false, false, Mode.LIVENESS, secured, false, 0));
        for (String path : List.of("liveness: a bid", "liveness: a payment", "liveness: a start")) {
            assertThat(campaign.summary().coverage().of(path)).as(path).isPositive();
        }
    }

    @Test
    void shouldServeAClassOnWifi() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, 2, 48_000, 10, 10, 1, 2, null, 2, true, 0, 0, 1, false, false, Mode.LIVENESS, false, false, 10));

        assertThat(campaign.summary().coverage().of("liveness: a bid")).isPositive();
    }

    @Test
    void shouldRunSeveralAuctionsOnTheSameNodes() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, 4, DURATION_MS, 3, 5, 3, 2, null, 2, true, 0, 0, 0, false, false, Mode.FAULTS, false, true, 0));

        assertThat(campaign.summary().coverage().of("answered BID")).isPositive();
    }

    @Test
    void shouldDestroyNothingAndWarnWhenMostMachinesAreLost() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, DISASTER_SEEDS, 90_000, 6, 6, 1, 2, null, 2, true, 0, 0, 2, false, false, Mode.DISASTERS, false, false, 0));
        for (String path : List.of("disaster wiped_start_first", "disaster wiped_apart", "disaster gone_for_good", "aftermath: a warning", "aftermath: a complete ledger")) {
            assertThat(campaign.summary().coverage().of(path)).as(path).isPositive();
        }
    }

    @Test
    void shouldWriteEachResultOnceToADatabaseThatFails() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, CATALOGUE_SEEDS, DURATION_MS, 6, 9, 1, 3, null, 2, true, 0, 0, 0, true, false, Mode.FAULTS, false, false, 0));
        assertThat(campaign.summary().coverage().of("results in the database")).isPositive();
        assertThat(campaign.summary().coverage().of("database outages")).isPositive();
        assertThat(campaign.summary().coverage().of("database calls: late")).isPositive();
    }

    @Test
    void shouldApplyEachKeyOfAGuestOnceWhileWebNodesCrash() throws InterruptedException {
        Campaign campaign = run(new CampaignSettings(1, GUEST_SEEDS, DURATION_MS, 9, 10, 1, 2, null, 2, true, 0, 1, 0, false, true, Mode.FAULTS, false, false, 0));
        for (String path : List.of("crash of a web node", "guests' bid accepted", "guests' maximum accepted", "guests' repeats answered", "guests' reused keys refused",
            "maximum accepted", "guests blocked", "guests unblocked", "blocked guests' bids refused", "check-in closed", "contact details changed and read",
            "short codes renewed", "sign-ins by short code", "wrong short codes refused")) {
            assertThat(campaign.summary().coverage().of(path)).as(path).isPositive();
        }
    }

    private static Campaign run(CampaignSettings settings) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        Campaign campaign = new Campaign(settings, new Campaign.Listener() {
            @Override
            public void onProgress(Campaign.Summary soFar) {
                // A build shows its result only.
            }

            @Override
            public void onFailure(RunResult failure) {
                failures.add(failure.sentence() + "\n  repeat: " + failure.spec().command());
            }

            @Override
            public void onSmaller(RunResult failure) {
                // Nothing is made smaller here: the command above does that.
            }
        }, Run::of);
        campaign.run();

        assertThat(failures).isEmpty();
        return campaign;
    }
}
