package org.gavel.node.verification.mutants;

import org.gavel.node.verification.simulation.campaign.Mode;
import org.gavel.node.verification.simulation.campaign.Run;
import org.gavel.node.verification.simulation.campaign.RunResult;
import org.gavel.node.verification.simulation.campaign.RunSpec;
import org.gavel.node.verification.simulation.events.RecoveryCampaign;
import org.gavel.protocol.replication.GroupStorm;

/**
 * One seed of one profile, within the classes that {@link org.gavel.node.verification.mutation.PatchedClasses} defines; called by reflection, so all that crosses is text.
 */
public final class Trial {
    private static final long DURATION_MS = 90_000;
    private static final long LIVENESS_MS = 48_000;
    private static final long SALES_MS = 70_000;

    private Trial() { }

    /**
     * Runs a seed.
     *
     * @return null if all invariants held; else the broken one's name, the simulated time in ms and the sentence
     */
    public static String[] run(String profile, long seed) {
        return switch (profile) {
            case "group" -> GroupStorm.run(seed);
            case "disks" -> GroupStorm.onSlowDisks(seed);
            case "store" -> StoreCampaign.run(seed);
            case "links" -> LinkStorm.run(seed);
            case "seal" -> EncryptionCampaign.run(seed);
            case "cluster" -> cluster(seed);
            case "last-moment" -> told(Run.of(new RunSpec(seed, DURATION_MS, 6, 1, 2, null), StallAtTheEnd::enter));
            case "second-start" -> SecondStart.run(seed);
            case "sales" -> sales(seed);
            case "guests" -> told(Run.of(new RunSpec(seed, SALES_MS, 9, 1, 2, null, 1, 0, false, true, Mode.FAULTS, false)));
            case "catalogue" -> told(Run.of(new RunSpec(seed, DURATION_MS, 7, 1, 3, null, 0, 0, true, false, Mode.FAULTS, false)));
            case "liveness" -> told(Run.of(new RunSpec(seed, LIVENESS_MS, 9, 1, 2, null, 0, 3, false, false, Mode.LIVENESS, false)));
            case "five-machines" -> told(Run.of(new RunSpec(seed, LIVENESS_MS, 5, 1, 1, null, 0, 1, false, false, Mode.LIVENESS, false)));
            case "events" -> told(Run.of(new RunSpec(seed, DURATION_MS, 0, 0, 0, null, 0, 0, false, false, Mode.EVENTS, false)));
            case "recovery" -> RecoveryCampaign.run(seed);
            case "disasters" -> told(Run.of(new RunSpec(seed, DURATION_MS, 6, 1 - (int) (seed % 2), 2, null, (int) (seed % 2), 2, false, false, Mode.DISASTERS, false)));
            default -> throw new IllegalArgumentException("there is no profile '" + profile + "'");
        };
    }

    private static String[] cluster(long seed) {
        return told(Run.of(new RunSpec(seed, DURATION_MS, 7 + (int) (seed % 3), 2, 3, null), world -> Rival.enter(world, seed)));
    }

    /** A sale of many lots after the other. */
    private static String[] sales(long seed) {
        return told(Run.of(new RunSpec(seed, SALES_MS, 6 + (int) (seed % 3), 0, 3, null, 1)));
    }

    private static String[] told(RunResult result) {
        return result.failed() ? new String[] {result.invariant(), Long.toString(result.simulatedMs()), result.sentence()} : null;
    }
}
