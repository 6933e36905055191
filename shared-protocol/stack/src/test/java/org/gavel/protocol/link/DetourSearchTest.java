package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a search leaves no relay out, because any one of them may be the only way to the peer. */
class DetourSearchTest {
    @Test
    void shouldTryEveryRelayForEachPeer() {
        SimulatedNetwork network = new SimulatedNetwork(1);
        List<Address> relays = IntStream.range(0, 8)
                .mapToObj(number -> network.newHost("relay-" + number).address())
                .toList();
        List<Address> peers = IntStream.range(0, 8)
                .mapToObj(number -> network.newHost("peer-" + number).address())
                .toList();
        Map<Address, Set<Address>> tried = new HashMap<>();
        Detours detours = new Detours(network.newHost("sender"), () -> relays, (peer, relay) -> tried.computeIfAbsent(
                        peer, any -> new HashSet<>())
                .add(relay));

        for (int second = 0; second < 60; second++) {
            peers.forEach(peer -> detours.onUnanswered(peer, 0));
            network.run(1_000);
        }

        assertThat(peers).allSatisfy(peer -> assertThat(tried.get(peer)).containsAll(relays));
    }

    /** A view lists the nodes of a machine together, and each lookup reply reorders a client's relays. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTryTenMachinesInFourRounds(boolean isReordered) {
        SimulatedNetwork network = new SimulatedNetwork(1);
        List<Address> relays = new ArrayList<>();
        for (int node = 0; node < 30; node++) {
            relays.add(network.newHost("relay-" + node, "lab-" + node / 3).address());
        }
        Address peer = network.newHost("peer").address();
        List<Address> tried = new ArrayList<>();
        Detours detours = new Detours(network.newHost("sender"), () -> relays, (to, relay) -> tried.add(relay));
        Random random = new Random(1);

        while (Collections.frequency(tried, null) < 4) { // Each round also checks the direct path.
            if (isReordered) {
                Collections.shuffle(relays, random);
            }
            detours.onUnanswered(peer, 0);
            network.run(100);
        }

        assertThat(tried.stream().filter(Objects::nonNull).map(Address::ipv4).distinct())
                .hasSize(10);
    }
}
