package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

/** Completes a campaign, so that it has a sample of every kind of fault. */
public final class FaultCoverage {
    private FaultCoverage() {}

    /** For each kind that the campaign has left out, runs further seeds whose plans have it, until one has met it. */
    public static void runMissingKinds(CampaignSettings settings, Coverage met) {
        for (FaultKind kind : FaultKind.values()) {
            for (long seed = settings.lastSeed() + 1; kind.isDrawn() && met.of(Paths.of(kind)) == 0; seed++) {
                assertThat(seed - settings.lastSeed())
                        .as("seeds tried for %s", kind)
                        .isLessThan(1_000);
                RunSpec spec = settings.spec(seed);
                if (Plan.of(spec).faults().stream().anyMatch(fault -> fault.kind() == kind)) {
                    RunResult result = Run.of(spec);
                    assertThat(result.failed())
                            .as("%s%n  repeat: %s", result.sentence(), spec.command())
                            .isFalse();
                    met.add(result.coverage());
                }
            }
        }
    }
}
