package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;

/**
 * Injects faults beyond the failure model: any share of the machines loses its disks or never returns. The cluster may
 * stop permanently, so an operator sometimes forgets the missing nodes.
 */
final class Disasters {
    private static final long SHUTDOWN_GAP_MS_MAX = 3_000;
    private static final long HEAD_START_MS_MAX = 12_000;
    private static final long START_LAG_MS_MAX = 2_500;
    private static final long OPERATOR_MS = 12_000;

    private enum Kind {
        /** All machines are switched off. The wiped ones start first. */
        WIPED_START_FIRST,
        /** Some machines are wiped and restart, while they cannot reach the others. */
        WIPED_APART,
        /** Some machines never return. */
        GONE_FOR_GOOD
    }

    private final World world;
    private final Coverage coverage;
    private final Runnable onForget;
    private final long quietFromMs;

    /** @param onForget runs before an operator gives up nodes, and with them perhaps committed entries */
    Disasters(World world, RunSpec spec, Runnable onForget, Coverage coverage) {
        this.world = world;
        this.coverage = coverage;
        this.onForget = onForget;
        quietFromMs = spec.quietFromMs();
    }

    boolean inject(SplittableRandom random) {
        Map<String, List<SimulatedNode>> byMachine = world.livingNodes().stream()
                .collect(Collectors.groupingBy(SimulatedNode::machine, LinkedHashMap::new, Collectors.toList()));
        List<List<SimulatedNode>> machines = new ArrayList<>(
                byMachine.size() > 1
                        ? byMachine.values()
                        : world.livingNodes().stream().map(List::of).toList());
        if (machines.size() < 2) {
            return false;
        }
        Collections.shuffle(machines, new Random(random.nextLong()));
        List<SimulatedNode> lost = machines.stream()
                .limit(1 + random.nextInt(machines.size() - 1))
                .flatMap(List::stream)
                .toList();
        Collections.shuffle(machines, new Random(random.nextLong()));
        Kind kind = FaultDriver.pick(List.of(Kind.values()), random);
        coverage.count("disaster " + kind.name().toLowerCase(Locale.ROOT));
        long overAtMs =
                switch (kind) {
                    case WIPED_START_FIRST -> wipeAndStartFirst(machines, lost, random);
                    case WIPED_APART -> wipeApart(lost, random);
                    case GONE_FOR_GOOD -> {
                        lost.forEach(SimulatedNode::powerOff);
                        yield world.nowMs();
                    }
                };
        if (random.nextInt(3) == 0 && overAtMs + OPERATOR_MS < quietFromMs) {
            world.at(overAtMs + OPERATOR_MS, () -> forget(lost));
        }
        return true;
    }

    private long wipeAndStartFirst(
            List<List<SimulatedNode>> machines, List<SimulatedNode> lost, SplittableRandom random) {
        long gapMs = random.nextBoolean() ? 0 : random.nextLong(SHUTDOWN_GAP_MS_MAX);
        boolean graceful = random.nextBoolean();
        long offAtMs = world.nowMs();
        for (List<SimulatedNode> machine : machines) {
            at(offAtMs, () -> machine.stream()
                    .filter(SimulatedNode::isAlive)
                    .forEach(graceful ? SimulatedNode::terminate : SimulatedNode::powerOff));
            offAtMs += gapMs;
        }
        long backAtMs = offAtMs + 100 + random.nextLong(HEAD_START_MS_MAX);
        at(offAtMs + 100, () -> lost.forEach(node -> restart(node, false, random)));
        at(backAtMs, () -> machines.stream()
                .flatMap(List::stream)
                .filter(node -> !lost.contains(node))
                .forEach(node -> restart(node, true, random)));
        return backAtMs;
    }

    private long wipeApart(List<SimulatedNode> lost, SplittableRandom random) {
        List<SimulatedHost> intact = world.livingNodes().stream()
                .filter(node -> !lost.contains(node))
                .map(SimulatedNode::host)
                .toList();
        List<SimulatedHost> wiped =
                lost.stream().map(node -> restart(node, false, random).host()).toList();
        world.partition(intact, wiped);
        long backAtMs = world.nowMs() + random.nextLong(2 * HEAD_START_MS_MAX);
        at(
                backAtMs,
                () -> intact.forEach(one -> wiped.forEach(other -> {
                    world.network().mend(one, other);
                    world.network().mend(other, one);
                })));
        return backAtMs;
    }

    /** A wiped node gets a new node ID, unless it was started with {@code --uid}. */
    private SimulatedNode restart(SimulatedNode node, boolean withDisk, SplittableRandom random) {
        if (!world.nodes().contains(node)) {
            return node; // Another fault has restarted it.
        }
        node.powerOff();
        world.startLagMs(random.nextLong(START_LAG_MS_MAX));
        SimulatedNode started = withDisk || random.nextInt(4) == 0
                ? world.restart(node, true, withDisk)
                : world.startNode(Restarts.freshUid(random), node.machine());
        world.startLagMs(0);
        return started;
    }

    private void forget(List<SimulatedNode> lost) {
        onForget.run();
        coverage.count("met an operator who forgets nodes");
        SimulatedClient operator = world.newClient("operator-" + world.clients().size());
        operator.host().execute(() -> lost.forEach(node -> operator.client().forget(node.name())));
        world.in(OPERATOR_MS, operator.host()::crash);
    }

    private void at(long atMs, Runnable action) {
        world.at(Math.min(atMs, quietFromMs), action);
    }
}
