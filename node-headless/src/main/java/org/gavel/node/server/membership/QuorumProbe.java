package org.gavel.node.server.membership;

import java.util.HashSet;
import java.util.Set;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Acceptor;

/**
 * Finds out whether a quorum of a group's acceptors answers this node. A node that can send but not receive never sees
 * an election succeed, and would otherwise depose the others' leader again and again (protocol.md section 6).
 */
final class QuorumProbe {
    private final NodeContext context;
    private final ReplicatedGroup group;
    /** The acceptors that have answered the current round, or null if there is none. */
    private Set<PeerId> answered;

    QuorumProbe(NodeContext context, ReplicatedGroup group) {
        this.context = context;
        this.group = group;
    }

    /** Probes the acceptors once, and runs the action if a quorum answers before the next call. */
    void ifQuorumAnswers(Runnable action) {
        cancel();
        if (group.isQuorumWith(Set.of())) {
            action.run();
            return;
        }
        Set<PeerId> round = new HashSet<>();
        answered = round;
        group.configurations().stream()
                .flatMap(configuration -> configuration.acceptors().stream())
                .map(Acceptor::node)
                .filter(node -> !context.isSelf(node))
                .distinct()
                .forEach(node -> context.watchlist().probe(node, () -> {
                    round.add(node.peer());
                    if (answered == round && group.isQuorumWith(round)) {
                        cancel();
                        action.run();
                    }
                }));
    }

    void cancel() {
        answered = null;
    }
}
