package org.gavel.node.server.auction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which changes of acceptors need the ring's consent, because their new machine may be the deaf one. */
class PlacementTest {
    private final Placement placement = new Placement(node -> MachineId.of(node.address()));

    /** Returns one node for each digit, which is the number of its machine. */
    private static List<NodeRef> on(String machines) {
        return IntStream.range(0, machines.length())
                .mapToObj(i -> new NodeRef(
                        new Uid(i + 1),
                        1,
                        Address.parse("10.0.0." + machines.charAt(i) + ":" + (4711 + i)),
                        "node-" + i,
                        ProcessIdentity.UNKNOWN))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"123, 112, true", "122, 112, true", "112, 113, false", "112, 123, false"})
    void shouldNoticeAMajorityThatMovesToAMachine(String current, String wanted, boolean moves) {
        assertThat(placement.movesMajority(on(current), on(wanted))).isEqualTo(moves);
    }
}
