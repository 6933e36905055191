package org.gavel.protocol.replication;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;

/** Describes what this node believes about a group, for everything that shows the group's state. */
final class GroupReporter {
    private GroupReporter() {}

    static GroupReport report(
            GroupRoles roles, NodeRef leader, Predicate<NodeRef> mayBeUp, Predicate<NodeRef> hasCrashed) {
        Quorum quorum = roles.leadership() == null
                ? roles.reachability().quorumWithout(Set.of())
                : roles.leadership().quorum();
        List<Replicas.Row> rows = roles.replicas().rows().stream()
                .map(row -> row(row, mayBeUp, hasCrashed))
                .toList();
        Replicas replicas = roles.reachability()
                .weakestTally(quorum, mayBeUp)
                .map(tally -> new Replicas(
                        tally.needed(), tally.present().size(), tally.margin(), rows, changingVoters(roles)))
                .orElse(null);
        return new GroupReport(
                state(roles, leader),
                leader == null ? Uid.NOBODY : leader.uid(),
                roles.epoch(),
                roles.replica().committedIndex(),
                replicas);
    }

    private static GroupReport.State state(GroupRoles roles, NodeRef leader) {
        return switch (roles.role()) {
            case FOLLOWER, CLOSED -> leader == null ? GroupReport.State.LEADERLESS : GroupReport.State.FOLLOWING;
            case CANDIDATE -> GroupReport.State.CANDIDATE;
            case LEADER -> GroupReport.State.RECOVERING;
            case SERVING ->
                roles.leadership().pauseReason().isEmpty() ? GroupReport.State.SERVING : GroupReport.State.PAUSED;
        };
    }

    private static Replicas.Row row(ReplicaTable.Row row, Predicate<NodeRef> mayBeUp, Predicate<NodeRef> hasCrashed) {
        NodeRef node = row.node();
        Replicas.Log log =
                switch (row.health() == Health.CONFIRMED_DEAD ? ReplicaTable.State.LOST : row.state()) {
                    case TRUSTED -> Replicas.Log.TRUSTED;
                    case DOUBTFUL -> Replicas.Log.DOUBTFUL;
                    case MOVED -> Replicas.Log.MOVED;
                    case LOST -> Replicas.Log.LOST;
                };
        return new Replicas.Row(
                node.uid().toString(),
                Long.toHexString(row.logId()),
                row.isAcceptor(),
                log,
                row.isForgotten(),
                !row.health().isDead() && mayBeUp.test(node),
                row.matchIndex(),
                !node.process().isLasting(),
                Replicas.Owner.of(node, hasCrashed.test(node)));
    }

    private static List<List<String>> changingVoters(GroupRoles roles) {
        Collection<Configuration> all = roles.replica().configurations().all();
        return all.size() < 2
                ? null
                : all.stream()
                        .map(one -> one.acceptors().stream()
                                .map(acceptor -> acceptor.node().uid().toString())
                                .toList())
                        .toList();
    }
}
