package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts real nodes as the app's Start a node does. */
@Tag("release")
class LocalNodesTest {
    private final String cluster = "own-" + UUID.randomUUID();
    private final int port = NodeProcesses.freePort();

    private LocalNodes open() {
        return LocalNodes.of(
                JvmLauncher.current(),
                new FeedSettings(cluster, port, FeedSettings.LOOPBACK, List.of(), new Uid(7), "mika", null));
    }

    @Test
    void shouldResumeTheNodeOfAUsersClusterAfterTheAppHasClosed() {
        Uid first;
        try (LocalNodes nodes = open()) {
            first = nodes.startNode(Uid.NOBODY).join();
            nodes.cutPower(uid -> {});
            Eventually.USUALLY.holds("the node has exited", nodes::hasEnded);
            nodes.restart(first).join();
            assertThat(nodes.pid(first)).isPresent();
        }
        try (LocalNodes nodes = open()) {
            assertThat(nodes.startNode(Uid.NOBODY).join()).isEqualTo(first);
            assertThat(nodes.startNode(Uid.NOBODY).join()).isNotEqualTo(first);
        }
    }

    @Test
    void shouldStartANodeWithAChosenIdOnlyOnce() {
        Uid chosen = ShortIds.parse("7a00");
        try (LocalNodes nodes = open()) {
            assertThat(nodes.startNode(chosen).join()).isEqualTo(chosen);
            assertThatThrownBy(nodes.startNode(chosen)::join).hasMessageContaining("Another node has the ID 7a00");
        }
    }
}
