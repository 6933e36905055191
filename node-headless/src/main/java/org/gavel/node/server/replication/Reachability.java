package org.gavel.node.server.replication;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Acceptor;

/** Works out whether the reachable replicas form a quorum. */
final class Reachability {
    private final Replica replica;
    private final GroupLinks links;

    Reachability(Replica replica, GroupLinks links) {
        this.replica = replica;
        this.links = links;
    }

    /**
     * Returns the log IDs of the replicas that an operator has removed, if no quorum is reachable while they count.
     * Otherwise the result is empty, because the operator's command is not needed and must change nothing.
     */
    Set<Long> excludedLogIds() {
        Set<Long> logIds = givenUp();
        return logIds.isEmpty() || isQuorumReachable(Set.of()) ? Set.of() : logIds;
    }

    /** An operator sees only which nodes are missing, so the command also covers replicas that living nodes lack. */
    private Set<Long> givenUp() {
        Set<Long> logIds = replica.configurations().all().stream()
                .flatMap(c -> c.acceptors().stream())
                .map(Acceptor::logId)
                .collect(Collectors.toSet());
        if (Collections.disjoint(logIds, links.forgottenLogs())) {
            return Set.of();
        }
        logIds.removeIf(logId -> !links.forgottenLogs().contains(logId) && !links.isDropped(logId));
        return logIds;
    }

    /**
     * Returns true if the reachable replicas form a quorum in every configuration when the given log IDs are not
     * counted.
     */
    boolean isQuorumReachable(Set<Long> without) {
        Quorum quorum = new Quorum(links.ended(), without);
        return replica.configurations().all().stream()
                .allMatch(c -> quorum.reached(c.acceptors(), a -> a.logId() == replica.logId() || links.isUp(a)));
    }

    /**
     * Returns true if this node and these peers form a quorum in any configuration, with or without the replicas that
     * an operator has removed. The test is lenient, because only the promises decide who leads.
     */
    boolean isQuorumWith(Set<PeerId> peers) {
        return Stream.of(Set.<Long>of(), givenUp())
                .map(without -> new Quorum(links.ended(), without))
                .anyMatch(quorum -> replica.configurations().all().stream()
                        .anyMatch(c -> quorum.reached(
                                c.acceptors(),
                                a -> a.logId() == replica.logId()
                                        || peers.contains(a.node().peer()))));
    }
}
