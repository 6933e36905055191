package org.gavel.node.verification.mutants;

import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import org.gavel.node.verification.simulation.campaign.Mode;
import org.gavel.node.verification.simulation.campaign.Run;
import org.gavel.node.verification.simulation.campaign.RunResult;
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
            case "last-moment" -> told(Run.of(aRun(seed, DURATION_MS).nodes(6).auctions(1).clients(2).build(), StallAtTheEnd::enter));
            case "second-start" -> SecondStart.run(seed);
            case "sales" -> sales(seed);
            case "guests" -> told(Run.of(aRun(seed, SALES_MS).nodes(9).auctions(1).clients(2).sales(1).guests(true).build()));
            case "catalogue" -> told(Run.of(aRun(seed, DURATION_MS).nodes(7).auctions(1).clients(3).catalogue(true).build()));
            case "liveness" -> told(Run.of(aRun(seed, LIVENESS_MS).nodes(9).auctions(1).clients(2).nodesPerMachine(3).mode(Mode.LIVENESS).build()));
            case "hanging-disk" -> HangingDisk.run(seed);
            case "events" -> told(Run.of(aRun(seed, DURATION_MS).mode(Mode.EVENTS).build()));
            case "recovery" -> RecoveryCampaign.run(seed);
            case "disasters" -> told(Run.of(aRun(seed, DURATION_MS).nodes(6).auctions(1 - (int) (seed % 2)).clients(2).sales((int) (seed % 2)).nodesPerMachine(2).mode(Mode.DISASTERS).build()));
            default -> throw new IllegalArgumentException("there is no profile '" + profile + "'");
        };
    }

    private static String[] cluster(long seed) {
        return told(Run.of(aRun(seed, DURATION_MS).nodes(7 + (int) (seed % 3)).auctions(2).clients(3).build(), world -> Rival.enter(world, seed)));
    }

    /** A sale of many lots after the other. */
    private static String[] sales(long seed) {
        return told(Run.of(aRun(seed, SALES_MS).nodes(6 + (int) (seed % 3)).clients(3).sales(1).build()));
    }

    private static String[] told(RunResult result) {
        return result.failed() ? new String[] {result.invariant(), Long.toString(result.simulatedMs()), result.sentence()} : null;
    }
}
