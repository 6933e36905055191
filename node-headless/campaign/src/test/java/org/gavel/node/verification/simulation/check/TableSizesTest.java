package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** The one limit for all tables of a node or a client sees each of them, without being told of any. */
class TableSizesTest {
    private final World world = new World(11).startNodes(5);

    @Test
    void shouldFindTheTablesOfEveryRoom() {
        SimulatedClient sela = world.newClient("sela");
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        sela.start("lamp", 60_000).thenAccept(started -> sela.join(started.auctionId()));
        world.run(10_000);

        Map<String, Integer> found = new TreeMap<>();
        world.nodes().forEach(node -> new TableSizes().of(node.inside(), (name, size) -> found.merge(name, size, Math::max)));

        assertThat(found).containsKeys("GroupLinks.known", "SendHalf.outstanding", "PeerTable.rows", "SessionTable.retired")
            .containsEntry("AuctionDirectory.byId", 1).containsEntry("FifoMulticast.others", 4);
        assertThat(found.get("ReplicaLog.entries")).isPositive();
        assertThat(found.keySet()).as("what the simulation keeps about its hosts is none of a node's").noneMatch(name -> name.startsWith("Simulated"));

        Map<String, Integer> ofClient = new TreeMap<>();
        new TableSizes().of(sela.client(), (name, size) -> ofClient.merge(name, size, Math::max));
        assertThat(ofClient).containsEntry("AuctionClient.sessions", 1).containsKey("LinkTable.links");
    }

    @Test
    void shouldComplainOfATableThatGrowsWithoutALimit() throws Exception {
        Invariants invariants = new Invariants(world);
        world.run(45_000);
        assertThat(invariants.electionsMeasured()).as("as usual so far").isNotNegative();
        SimulatedNode node = world.nodes().get(0);
        @SuppressWarnings("unchecked")
        Map<Uid, Message.JoinRequest> claims = (Map<Uid, Message.JoinRequest>) field(field(field(field(field(node.inside(), "node"), "participant"), "session"), "manager"), "contested");
        for (int i = 0; i < 1_100; i++) {
            claims.put(new Uid(0xB000L + i), new Message.JoinRequest(node.self(), i));
        }

        assertThatThrownBy(() -> world.run(60_000)).isInstanceOfSatisfying(Violation.class, v -> assertThat(v.invariant()).isEqualTo(InvariantNames.LIMITS))
            .hasMessageContaining("ManagerRole.contested of " + node.self());
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
