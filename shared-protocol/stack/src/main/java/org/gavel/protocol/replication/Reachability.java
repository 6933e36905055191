package org.gavel.protocol.replication;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Trust;

/** Applies {@link Quorum} to the replicas that this node can reach at present. */
final class Reachability {
    private final ConfigurationHistory configurations;
    private final ReplicaTable replicas;
    private final GroupListener listener;

    Reachability(ConfigurationHistory configurations, ReplicaTable replicas, GroupListener listener) {
        this.configurations = configurations;
        this.replicas = replicas;
        this.listener = listener;
    }

    /** Returns the rule of an epoch that begins now, and that does not count these log IDs. */
    Quorum quorumWithout(Set<Long> excluded) {
        return new Quorum(replicas.confirmedDead(), excluded, lostLogIds());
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
        boolean coversLost = replicas.acceptors().anyMatch(replicas::isForgotten)
                && replicas.acceptors()
                        .allMatch(one -> replicas.isForgotten(one) || isBeyondHelp(one) || replicas.isReachable(one));
        return replicas.acceptors()
                .filter(one -> replicas.isForgotten(one) || coversLost && isBeyondHelp(one))
                .map(Acceptor::logId)
                .collect(Collectors.toSet());
    }

    /** A node that is gone cannot confirm a loss. One that is only presumed dead may still have the log. */
    private boolean isBeyondHelp(Acceptor replica) {
        return replicas.isConfirmedLost(replica) || replicas.isLost(replica) && replicas.isGone(replica.node());
    }

    /**
     * Returns true if the reachable replicas form a quorum in every configuration, when these log IDs are not counted.
     */
    boolean isQuorumReachable(Set<Long> excluded) {
        return tallies(quorumWithout(excluded), replicas::isReachable).allMatch(Quorum.Tally::isReached);
    }

    /** Counts the acceptors that could vote now, in the configuration that has the fewest to spare. */
    Optional<Quorum.Tally<Acceptor>> weakestTally(Quorum quorum, Predicate<NodeRef> mayBeUp) {
        return tallies(quorum, one -> replicas.isReachable(one) && mayBeUp.test(one.node()))
                .min(Comparator.comparingInt(tally -> tally.margin() - tally.shortfall()));
    }

    private Stream<Quorum.Tally<Acceptor>> tallies(Quorum quorum, Predicate<Acceptor> isPresent) {
        boolean countsDoubtful = configurations.all().stream()
                .allMatch(one -> quorum.countsDoubtful(one.acceptors(), isPresent, replicas::trust));
        Predicate<Acceptor> canVote =
                one -> isPresent.test(one) && (countsDoubtful || replicas.trust(one) == Trust.TRUSTED);
        return configurations.all().stream().map(one -> quorum.tally(one.acceptors(), canVote));
    }

    /**
     * Returns true if this node and these peers form a quorum in any configuration, with or without the replicas that
     * an operator has removed. The test is lenient, because only the promises decide who leads.
     */
    boolean isQuorumWith(Set<PeerId> peers) {
        Predicate<Acceptor> isPresent =
                one -> replicas.isOwn(one) || peers.contains(one.node().peer());
        return Stream.of(Set.<Long>of(), givenUp())
                .map(this::quorumWithout)
                .anyMatch(quorum ->
                        configurations.all().stream().anyMatch(one -> quorum.isReached(one.acceptors(), isPresent)));
    }

    /** Returns the lost replica of each pair of acceptors. The other one has everything that the pair has committed. */
    Set<Long> lostLogIds() {
        return pairs().filter(replicas::isConfirmedLost).map(Acceptor::logId).collect(Collectors.toSet());
    }

    /** Returns the lost replicas that a quorum may do without, if their nodes confirm the loss. */
    List<Acceptor> relevantLosses() {
        Stream<Acceptor> relevant =
                replicas.acceptors().anyMatch(replicas::isForgotten) ? replicas.acceptors() : pairs();
        return relevant.filter(replicas::isLostElsewhere).distinct().toList();
    }

    private Stream<Acceptor> pairs() {
        return configurations.all().stream()
                .map(Configuration::acceptors)
                .filter(acceptors -> acceptors.size() == 2 && listener.survivesLostLog())
                .flatMap(List::stream);
    }
}
