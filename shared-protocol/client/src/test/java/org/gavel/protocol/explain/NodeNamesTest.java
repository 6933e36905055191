package org.gavel.protocol.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests how two nodes with the same name are shown and typed. */
class NodeNamesTest {
    private static final Uid ONE = new Uid(0x778eL << 48);
    private static final Uid OTHER = new Uid(0x8128L << 48);
    private static final Uid THIRD = new Uid(0x9000L << 48);

    @Test
    void shouldAddTheIdOnlyToANameThatTwoNodesShare() {
        NodeNameIndex names = new NodeNameIndex();
        names.learn(ONE, "starling");
        names.learn(THIRD, "wren");
        assertThat(names.node(ONE)).isEqualTo("starling");

        names.learn(OTHER, "Starling-8128");

        assertThat(Stream.of(ONE, OTHER, THIRD).map(names::node))
                .containsExactly("starling-778e", "Starling-8128", "wren");
    }

    @Test
    void shouldFindANodeByTheNameThatIsShownAndListTheChoicesOtherwise() {
        ClusterStatus status = aStatus("gavel")
                .viewId("1.1")
                .nodes(List.of(node(ONE, "starling-778e"), node(OTHER, "starling-8128"), node(THIRD, "wren")))
                .build();

        assertThat(status.resolve("starling-8128").uid()).isEqualTo(OTHER.toString());
        assertThat(status.resolve("wren-9000").uid())
                .as("its namesake has left")
                .isEqualTo(THIRD.toString());
        assertThatThrownBy(() -> status.resolve("starling"))
                .hasMessage("'starling' matches 2 nodes; choose starling-778e or starling-8128");
    }

    private static NodeInfo node(Uid uid, String name) {
        return new NodeInfo(uid.toString(), name, "127.0.0.1:1", Duty.IDLE, null, 1, 0, null);
    }
}
