package org.gavel.node.verification.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.host.simulation.SimulatedHost;

/**
 * The faults that are injected into a {@link Scenario}. The seed chooses their time and their victims. With every rule
 * in place, none of them loses a bid or sells an item twice.
 */
enum FaultScript {
    ISOLATED_AUCTIONEER_CRASHES(5, FaultScript::isolatedAuctioneerCrashes),
    AUCTIONEER_AND_FOLLOWER_CRASH(5, FaultScript::auctioneerAndFollowerCrash),
    AUCTIONEER_CRASHES(5, FaultScript::auctioneerCrashes),
    AUCTIONEER_RECONNECTS(5, FaultScript::auctioneerReconnects),
    POWER_FAILS(5, FaultScript::powerFails),
    TWO_HALVES(8, FaultScript::twoHalves),
    TWO_SELLERS(9, FaultScript::twoSellers);

    private static final long SALE_MS = 1_500;

    private interface Injector {
        void inject(Scenario scenario, SplittableRandom random);
    }

    private final int nodes;
    private final Injector injector;

    FaultScript(int nodes, Injector injector) {
        this.nodes = nodes;
        this.injector = injector;
    }

    int nodes() {
        return nodes;
    }

    boolean needsDisks() {
        return this == POWER_FAILS;
    }

    /** Returns whether the fault targets the start of an auction. All other faults happen during bidding. */
    boolean targetsStart() {
        return this == TWO_HALVES || this == TWO_SELLERS;
    }

    void inject(Scenario scenario, SplittableRandom random) {
        injector.inject(scenario, random);
    }

    // ---------------------------------------------------------------- faults during bidding

    private static void isolatedAuctioneerCrashes(Scenario scenario, SplittableRandom random) {
        SimulatedNode auctioneer = scenario.active();
        cutOff(scenario, auctioneer, scenario.followers());
        scenario.afterAnswer(random.nextLong(100), () -> crash(scenario, auctioneer));
        scenario.in(1_000, () -> crash(scenario, auctioneer));
    }

    private static void auctioneerAndFollowerCrash(Scenario scenario, SplittableRandom random) {
        SimulatedNode auctioneer = scenario.active();
        List<SimulatedNode> others = shuffled(scenario.followers(), random);
        SimulatedNode follower = others.remove(0);
        cutOff(scenario, auctioneer, others);
        Runnable crash = () -> {
            crash(scenario, auctioneer);
            crash(scenario, follower);
        };
        scenario.afterAnswer(random.nextLong(100), crash);
        scenario.in(1_000, crash);
    }

    private static void auctioneerCrashes(Scenario scenario, SplittableRandom random) {
        SimulatedNode auctioneer = scenario.active();
        cutOff(scenario, auctioneer, shuffled(scenario.followers(), random).subList(0, 1));
        scenario.afterAnswer(random.nextLong(10), () -> crash(scenario, auctioneer));
    }

    /** Cuts off the auctioneer and, in the middle of the failover, briefly reconnects it to some nodes. */
    private static void auctioneerReconnects(Scenario scenario, SplittableRandom random) {
        SimulatedNode auctioneer = scenario.active();
        List<SimulatedHost> others = new ArrayList<>(scenario.world().livingNodes().stream()
                .filter(n -> n != auctioneer)
                .map(SimulatedNode::host)
                .toList());
        scenario.world().partition(List.of(auctioneer.host()), others);
        scenario.tell(auctioneer.name() + " is cut off from the other nodes, but bidders can still reach it");
        scenario.recordCut(List.of(auctioneer));
        long slowMs = 400 + random.nextLong(600);
        scenario.whenPromised(next -> {
            others.remove(next.host());
            for (SimulatedHost other : others) {
                scenario.world().network().mend(auctioneer.host(), other);
                scenario.world().network().mend(other, auctioneer.host());
                scenario.world().clog(next.host(), other, slowMs);
            }
            scenario.tell(next.name() + " has two promises but is slow; " + auctioneer.name() + " is reachable again");
            scenario.recordCut(List.of());
            scenario.afterAnswer(random.nextLong(10), () -> {
                scenario.world().partition(List.of(auctioneer.host()), others);
                scenario.tell(auctioneer.name() + " is cut off again");
                scenario.recordCut(List.of(auctioneer));
            });
        });
    }

    private static void powerFails(Scenario scenario, SplittableRandom random) {
        List<SimulatedNode> all = scenario.world().livingNodes();
        all.forEach(node -> node.host().storeDelay(40));
        scenario.afterAnswer(random.nextLong(5), () -> {
            scenario.tell("the power fails and all nodes crash");
            all.forEach(SimulatedNode::powerOff);
            scenario.in(500, () -> {
                scenario.tell("the power returns and all nodes restart from their disks");
                all.forEach(node -> scenario.world().restart(node, true, true));
            });
        });
    }

    private static void cutOff(Scenario scenario, SimulatedNode auctioneer, List<SimulatedNode> from) {
        from.forEach(node -> scenario.world().cut(auctioneer.host(), node.host()));
        scenario.tell("messages from " + auctioneer.name() + " no longer reach " + names(from));
    }

    private static String names(List<SimulatedNode> nodes) {
        return SimulatedNode.names(
                nodes.stream().sorted(Comparator.comparing(SimulatedNode::name)).toList());
    }

    private static void crash(Scenario scenario, SimulatedNode node) {
        if (node.isAlive()) {
            node.kill();
            scenario.tell(node.name() + " crashes");
        }
    }

    // ---------------------------------------------------------------- faults before the auction starts

    private static void twoHalves(Scenario scenario, SplittableRandom random) {
        List<SimulatedNode> all = shuffled(scenario.world().livingNodes(), random);
        List<SimulatedNode> here = all.subList(0, all.size() / 2);
        List<SimulatedHost> one =
                new ArrayList<>(here.stream().map(SimulatedNode::host).toList());
        List<SimulatedHost> other = new ArrayList<>(all.subList(all.size() / 2, all.size()).stream()
                .map(SimulatedNode::host)
                .toList());
        one.addAll(scenario.clientHosts(0));
        other.addAll(scenario.clientHosts(1));
        scenario.world().partition(one, other);
        scenario.recordCut(here);
        scenario.tell("a network partition separates " + names(here) + " from the other half of the nodes");
        scenario.in(2_500 + random.nextLong(4_000), () -> {
            scenario.start(0, SALE_MS);
            scenario.start(1, SALE_MS);
        });
    }

    private static void twoSellers(Scenario scenario, SplittableRandom random) {
        scenario.in(random.nextLong(5), () -> scenario.start(0, SALE_MS));
        scenario.in(random.nextLong(5), () -> scenario.start(1, SALE_MS));
    }

    private static List<SimulatedNode> shuffled(List<SimulatedNode> nodes, SplittableRandom random) {
        List<SimulatedNode> mixed = new ArrayList<>(nodes);
        Collections.shuffle(mixed, new Random(random.nextLong()));
        return mixed;
    }
}
