package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that earlier faults, from which the leader recovered, do not lengthen the reported time of its failover. */
class FailoverDurationTest {
    private static final String LAMP = "lamp-1";

    enum Earlier {
        FOLLOWER_ISOLATED,
        LEADER_ISOLATED_BRIEFLY,
        LINK_CUT,
        PARTITION,
        WITNESS_KILLED_WHILE_SUSPECTING
    }

    private World world;

    @ParameterizedTest
    @EnumSource
    void shouldCountFromTheFaultThatCausedTheElection(Earlier earlier) {
        for (long seed = 1; seed <= 2; seed++) {
            check(earlier, seed, seed % 2 == 0);
        }
    }

    private void check(Earlier earlier, long seed, boolean ofRing) {
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true)).startNodes(7);
        ElectionAccounts all = new ElectionAccounts();
        Map<Uid, ElectionAccounts> own = new HashMap<>();
        world.traces(event -> {
            all.add(event);
            own.computeIfAbsent(event.node(), node -> ElectionAccounts.ofOneNode())
                    .add(event);
        });
        world.run(10_000);
        SimulatedClient seller = world.newClient("sam");
        seller.host().execute(() -> seller.start("lamp", 600_000));
        world.run(5_000);
        inject(earlier, leader(ofRing), world.followers(LAMP).get(0));
        world.run(30_000);

        SimulatedNode leader = leader(ofRing);
        long killedAtMs = leader.host().wallClockMs();
        leader.kill();
        world.run(15_000);

        List<ElectionAccount> accounts = Stream.concat(Stream.of(all), own.values().stream())
                .flatMap(source -> source.take(killedAtMs + 15_000).stream())
                .filter(account -> account.atMs() > killedAtMs && account.isOfRing() == ofRing)
                .toList();
        assertThat(accounts).as("seed %d", seed).isNotEmpty().allSatisfy(account -> assertThat(account.sinceMs())
                .isGreaterThanOrEqualTo(killedAtMs));
    }

    private SimulatedNode leader(boolean ofRing) {
        return ofRing ? world.manager() : world.active(LAMP);
    }

    private void inject(Earlier earlier, SimulatedNode leader, SimulatedNode witness) {
        switch (earlier) {
            case FOLLOWER_ISOLATED -> witness.isolate(12_000);
            case LEADER_ISOLATED_BRIEFLY -> leader.isolate(5_000);
            case LINK_CUT -> world.cut(leader.host(), witness.host());
            case PARTITION -> {
                Map<Boolean, List<SimulatedHost>> sides = world.nodes().stream()
                        .collect(Collectors.partitioningBy(
                                node -> node == witness
                                        || node != leader && node.inside().auctionId() == null,
                                Collectors.mapping(SimulatedNode::host, Collectors.toList())));
                world.partition(sides.get(true), sides.get(false));
            }
            case WITNESS_KILLED_WHILE_SUSPECTING -> {
                witness.isolate(12_000);
                world.in(9_000, witness::kill);
            }
        }
        world.run(15_000);
        world.heal();
    }
}
