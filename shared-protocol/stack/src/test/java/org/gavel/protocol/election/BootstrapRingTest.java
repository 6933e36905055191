package org.gavel.protocol.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.testing.VirtualNetwork;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.junit.jupiter.api.Test;

/** Checks the ring of the bootstrap election, whose members change although it has no view. */
class BootstrapRingTest {
    private final NodeRef low = VirtualNetwork.node(1, 1, 1_001);
    private final NodeRef middle = VirtualNetwork.node(2, 1, 1_002);
    private final NodeRef high = VirtualNetwork.node(3, 1, 1_003);
    private final ElectionRing ring = new ElectionRing(middle.uid(), epoch -> {});

    @Test
    void shouldPassTokensToANodeThatWasFoundAfterTheFirstAttempt() {
        install(low, middle);

        boolean restarts = install(low, middle, high);

        assertThat(ring.successor()).isEqualTo(high);
        assertThat(ring.member(high.peer())).isEqualTo(high);
        assertThat(restarts).isFalse();
    }

    @Test
    void shouldLeaveOutANodeThatHasStoppedSearching() {
        install(low, middle, high);

        install(low, middle);

        assertThat(ring.successor()).isEqualTo(low);
    }

    @Test
    void shouldTryASkippedNodeAgainInTheNextAttempt() {
        install(low, middle, high);
        ring.skip(high.uid(), Part.SILENT);

        install(low, middle, high);

        assertThat(ring.successor()).isEqualTo(high);
    }

    private boolean install(NodeRef... searching) {
        List<NodeRef> members = List.of(searching);
        return ring.install(
                ViewId.NONE, members, members.stream().map(NodeRef::uid).collect(Collectors.toSet()));
    }
}
