package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.testing.Eventually;

/** The nodes of a cluster that each keep their data in a folder of their own. */
final class DiskNodes {
    private final ProcessCluster cluster;
    private final Path disks;
    private final List<LocalNode> nodes = new ArrayList<>();

    DiskNodes(ProcessCluster cluster, Path disks) {
        this.cluster = cluster;
        this.disks = disks;
    }

    List<LocalNode> all() {
        return List.copyOf(nodes);
    }

    /** Starts further nodes without waiting for them. */
    DiskNodes add(int count, String... options) {
        for (int i = 0; i < count; i++) {
            List<String> all = new ArrayList<>(List.of(options));
            all.addAll(List.of("--data", disks.resolve("disk" + nodes.size()).toString()));
            nodes.add(cluster.startOne(all));
        }
        return this;
    }

    void awaitRing() throws InterruptedException {
        for (LocalNode node : nodes) {
            node.awaitReady(PATIENCE_MS);
        }
        cluster.awaitSettled(nodes.size());
    }

    /** Kills all nodes, starts them again, and waits until they are one ring. */
    void cutPower() throws InterruptedException {
        switchOff(nodes);
        restorePower();
    }

    /** Starts all nodes again after {@link #switchOff}, and waits until they are one ring. */
    void restorePower() throws InterruptedException {
        // Their last statuses would still look like a ring.
        Eventually.USUALLY.sees("no node responds", cluster.watched()::statuses, List::isEmpty);
        nodes.replaceAll(node -> cluster.processes().start(node.launch()));
        awaitRing();
    }

    static void switchOff(List<LocalNode> some) throws InterruptedException {
        some.forEach(LocalNode::kill);
        for (LocalNode node : some) {
            assertThat(node.awaitEnd(PATIENCE_MS)).as("%s ends", node.name()).isTrue();
        }
    }
}
