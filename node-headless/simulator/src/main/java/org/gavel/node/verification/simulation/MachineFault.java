package org.gavel.node.verification.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.gavel.protocol.host.simulation.SimulatedHost;

/** A fault of a whole machine that never ends. Unless they are frozen, its processes still reach each other. */
public enum MachineFault {
    /** It sends, but receives nothing. */
    DEAF,
    /** It receives, but nothing that it sends arrives. */
    MUTE,
    /** Each of its processes receives only from those to which it has recently sent. */
    FIREWALL,
    UNPLUGGED,
    /** Its link goes down and comes up again, for up to 8 s each time. */
    FLAPPING,
    /** It reaches some machines but not the others. */
    HALF_CONNECTED,
    /** Each direction between it and another machine either works or does not. */
    ONE_WAY_LINKS,
    FROZEN,
    /** Its processes run, but none of their writes completes. */
    HANGING_DISK;

    private static final long FOR_EVER_MS = 1_000_000_000;
    private static final long FLAP_MS_MAX = 8_000;
    /** Linux forgets a UDP flow after this long without a datagram. */
    private static final long FLOW_MS = 30_000;

    /** Gives the machine this fault from now on. */
    public void inject(World world, String machine, SplittableRandom random) {
        world.network().note(machine + " becomes " + this);
        List<SimulatedHost> hosts = world.livingNodes().stream()
                .filter(node -> node.machine().equals(machine))
                .map(SimulatedNode::host)
                .toList();
        switch (this) {
            case DEAF -> block(world, machine, (own, other) -> true, (own, other) -> false);
            case MUTE -> block(world, machine, (own, other) -> false, (own, other) -> true);
            case FIREWALL -> admitOnlyReplies(world, machine);
            case UNPLUGGED -> block(world, machine, (own, other) -> true, (own, other) -> true);
            case FLAPPING -> flap(world, machine, random);
            case HALF_CONNECTED -> {
                BiPredicate<SimulatedHost, SimulatedHost> isCut = cutFromSome(random);
                block(world, machine, isCut, isCut);
            }
            case ONE_WAY_LINKS -> block(world, machine, cutFromSome(random), cutFromSome(random));
            case FROZEN -> hosts.forEach(host -> host.pause(FOR_EVER_MS));
            case HANGING_DISK -> hosts.forEach(host -> host.stallDisk(FOR_EVER_MS));
        }
    }

    /** Both predicates are given the machine's own host first, and return true to drop the datagram. */
    private static void block(
            World world,
            String machine,
            BiPredicate<SimulatedHost, SimulatedHost> incoming,
            BiPredicate<SimulatedHost, SimulatedHost> outgoing) {
        world.network().cutWhen((from, to) -> {
            boolean leaves = from.process().host().equals(machine);
            boolean enters = to.process().host().equals(machine);
            return leaves != enters && (enters ? incoming.test(to, from) : outgoing.test(from, to));
        });
    }

    private static void admitOnlyReplies(World world, String machine) {
        Map<List<Object>, Long> sentAtMs = new HashMap<>();
        world.network()
                .onSend(
                        sent -> sent.from().process().host().equals(machine),
                        sent -> sentAtMs.put(List.of(sent.from().address(), sent.to()), world.nowMs()));
        block(
                world,
                machine,
                (own, other) -> world.nowMs() - sentAtMs.getOrDefault(List.of(own.address(), other.address()), -FLOW_MS)
                        >= FLOW_MS,
                (own, other) -> false);
    }

    private static void flap(World world, String machine, SplittableRandom random) {
        AtomicBoolean down = new AtomicBoolean();
        block(world, machine, (own, other) -> down.get(), (own, other) -> down.get());
        long longestMs = 1 + random.nextLong(FLAP_MS_MAX);
        new Runnable() {
            @Override
            public void run() {
                down.set(!down.get());
                world.in(1 + random.nextLong(longestMs), this);
            }
        }.run();
    }

    private static BiPredicate<SimulatedHost, SimulatedHost> cutFromSome(SplittableRandom random) {
        Map<String, Boolean> isCut = new HashMap<>();
        return (own, other) -> isCut.computeIfAbsent(other.process().host(), machine -> random.nextBoolean());
    }
}
