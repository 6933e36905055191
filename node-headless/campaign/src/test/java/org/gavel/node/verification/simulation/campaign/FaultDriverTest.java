package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.node.verification.simulation.check.ResumeCheck;
import org.junit.jupiter.api.Test;

/** Faults of a plan that must not be injected, or not there. */
class FaultDriverTest {
    private static final int NODES = 6;
    private static final int JOINING = 2;

    private final World world = new World(7);
    private final Invariants invariants = new Invariants(world);
    private final Coverage coverage = new Coverage();

    private void inject(List<FaultKind> kinds) {
        inject(NODES, kinds);
    }

    private void inject(int nodes, List<FaultKind> kinds) {
        List<PlannedFault> faults = IntStream.range(0, kinds.size()).mapToObj(i -> new PlannedFault(i + 1, world.nowMs() + i * 10L, kinds.get(i), i)).toList();
        Plan plan = new Plan(nodes, Plan.Machines.OWN, true, JOINING, (NODES + JOINING) / 2 + 1, faults, 0);
        RunSpec spec = aRun(7, 60_000).nodes(NODES).clients(3).build();
        Customers customers = new Customers(world, spec, coverage);
        Tolerance tolerance = new Tolerance(world);
        Restarts comebacks = new Restarts(world, spec, tolerance, coverage);
        Killer killer = new Killer(world, plan, tolerance, comebacks, invariants, coverage);
        new FaultDriver(world, spec, plan, customers, killer, new PowerCuts(world, spec, comebacks, killer, new ResumeCheck(world), coverage),
            new Disasters(world, spec, () -> { }, coverage), coverage);
    }

    /** The first fault of a founding came before the first node. */
    @Test
    void shouldInjectNoFaultOfANodeBeforeThereIsOne() {
        inject(List.of(FaultKind.values()).stream().filter(kind -> !kind.addsMachine()).toList());
        assertThatCode(() -> world.run(1_000)).doesNotThrowAnyException();
        assertThat(world.nodes()).isEmpty();
    }

    /** Machines that faults had added were no part of what {@code --founders} is above half of, and a second ring sold. */
    @Test
    void shouldAddNoMoreMachinesThanFoundersAllow() {
        inject(Collections.nCopies(JOINING + 3, FaultKind.HIGHER_UID_JOINS));
        world.run(1_000);
        assertThat(world.nodes()).hasSize(JOINING);
    }

    /** Machines that were ended beside a ring that had sold founded another one, and sold again. */
    @Test
    void shouldEndNobodyWhileTooManyMachinesKnowNothingOfASale() {
        world.startNodes(9);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        StartedAuction.in(world);
        List<SimulatedNode> all = world.nodes();
        inject(9 + NODES, List.of(FaultKind.CRASH_INM, FaultKind.CRASH_IDLE, FaultKind.TERMINATE, FaultKind.POWER_OFF, FaultKind.DISK_ERROR));
        world.run(10_000);
        assertThat(world.livingNodes()).isEqualTo(all);
    }
}
