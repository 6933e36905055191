package org.gavel.node.server.replication;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Trust;

/** Works out whether the reachable replicas form a quorum. */
final class Reachability {
    private final NodeRef self;
    private final Replica replica;
    private final GroupLinks links;
    private final GroupListener listener;

    Reachability(NodeRef self, Replica replica, GroupLinks links, GroupListener listener) {
        this.self = self;
        this.listener = listener;
        this.replica = replica;
        this.links = links;
    }

    /**
     * Returns the log IDs of the replicas that an operator has removed, if a quorum is reachable only without them.
     * Otherwise the result is empty. The operator's command is then not needed, or would only start another generation
     * for a futile election.
     */
    Set<Long> excludedLogIds() {
        Set<Long> logIds = givenUp();
        return logIds.isEmpty() || isQuorumReachable(Set.of()) || !isQuorumReachable(logIds) ? Set.of() : logIds;
    }

    /**
     * An operator sees only which nodes are missing. Once all of those are forgotten, the command also covers replicas
     * that living nodes lack. Until then, a missing node may have what such a replica had.
     */
    private Set<Long> givenUp() {
        Set<Long> forgotten = new HashSet<>();
        Set<Long> dropped = new HashSet<>();
        boolean isAnyAwaited = false;
        for (Configuration configuration : replica.configurations().all()) {
            for (Acceptor acceptor : configuration.acceptors()) {
                if (links.forgottenLogs().contains(acceptor.logId())) {
                    forgotten.add(acceptor.logId());
                } else if (isLost(acceptor)) {
                    dropped.add(acceptor.logId());
                } else {
                    isAnyAwaited |= acceptor.logId() != replica.logId() && !links.isUp(acceptor);
                }
            }
        }
        if (!forgotten.isEmpty() && !isAnyAwaited) {
            forgotten.addAll(dropped);
        }
        return forgotten;
    }

    /**
     * Returns true if the reachable replicas form a quorum in every configuration when the given log IDs are not
     * counted.
     */
    boolean isQuorumReachable(Set<Long> without) {
        Quorum quorum = new Quorum(links.ended(), without, lostLogIds());
        Predicate<Acceptor> isUp = a -> a.logId() == replica.logId() || links.isUp(a);
        boolean countsDoubtful = replica.configurations().all().stream()
                .allMatch(c -> quorum.countsDoubtful(c.acceptors(), isUp, this::trustOf));
        return replica.configurations().all().stream()
                .allMatch(c ->
                        quorum.reached(c.acceptors(), isUp.and(a -> countsDoubtful || trustOf(a) == Trust.TRUSTED)));
    }

    /** Returns true if an acceptor that is running is known to be doubtful. */
    boolean hasDoubtfulAcceptor() {
        return replica.configurations().all().stream()
                .flatMap(c -> c.acceptors().stream())
                .anyMatch(a -> trustOf(a) != Trust.TRUSTED && links.isUp(a));
    }

    private Trust trustOf(Acceptor acceptor) {
        return acceptor.logId() == replica.logId() ? listener.trust() : links.trustOf(acceptor.logId());
    }

    /**
     * Returns true if this node and these peers form a quorum in any configuration, with or without the replicas that
     * an operator has removed. The test is lenient, because only the promises decide who leads.
     */
    boolean isQuorumWith(Set<PeerId> peers) {
        return Stream.of(Set.<Long>of(), givenUp())
                .map(without -> new Quorum(links.ended(), without, lostLogIds()))
                .anyMatch(quorum -> replica.configurations().all().stream()
                        .anyMatch(c -> quorum.reached(
                                c.acceptors(),
                                a -> a.logId() == replica.logId()
                                        || peers.contains(a.node().peer()))));
    }

    /** Returns the lost replica of each pair of acceptors. The other one has everything that the pair has committed. */
    Set<Long> lostLogIds() {
        if (!listener.survivesLostLog()) {
            return Set.of();
        }
        return replica.configurations().all().stream()
                .map(Configuration::acceptors)
                .filter(acceptors -> acceptors.size() == 2)
                .flatMap(List::stream)
                .filter(this::isLost)
                .map(Acceptor::logId)
                .collect(Collectors.toSet());
    }

    /** A node has one replica of a group, so it knows without being told that an earlier one of its own is lost. */
    private boolean isLost(Acceptor acceptor) {
        return links.isDropped(acceptor.logId())
                || acceptor.node().sameStart(self) && acceptor.logId() != replica.logId();
    }
}
