package org.gavel.protocol.replication;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;
import org.gavel.protocol.wire.Worded;

/**
 * Holds everything that this node knows about the replicas of its group: who they are, what state each log is in, and,
 * on the leader, how far each has got. protocol.md section 7 has the state diagram.
 *
 * <p>A replica is identified by its log ID. A node that has lost its log comes back with a new one, and is then another
 * replica. Whether a node responds is not stored here: the table asks the failure detector.
 *
 * <p>The table holds only what this node has heard. A leader commits by its progress, and a candidate builds its
 * epoch's quorum from the confirmed losses and the forgotten replicas.
 */
public final class ReplicaTable {
    /** The state of a replica's log. Nothing is stored for a trusted one. */
    public enum State implements Worded {
        TRUSTED,
        /** It may lack something that it has promised or acknowledged, so its promises do not count. */
        DOUBTFUL,
        /** It is doubtful, but the user has accepted it with {@code --moved}. */
        MOVED,
        /** A message has shown its node with no log, or another one. That message may have been late. */
        LOST
    }

    /**
     * One replica, as watchers see it.
     *
     * @param logId 0 for a member that has not acknowledged anything yet
     * @param isAcceptor whether any configuration in the log counts it
     * @param isForgotten whether an operator has allowed the group to continue without it
     * @param matchIndex the highest index that it has stored, or -1 if this node does not know
     */
    public record Row(
            NodeRef node,
            long logId,
            boolean isAcceptor,
            State state,
            boolean isForgotten,
            Health health,
            long matchIndex) {}

    /** Only the replicas of the current configurations matter, so the oldest states may be dropped. */
    private static final int STATES_MAX = 1_024;

    private final NodeRef self;
    private final Replica own;
    private final GroupListener listener;
    private final Map<Long, State> states = BoundedCollections.map(STATES_MAX);

    /** The lost replicas whose nodes have confirmed the loss. A mere report makes no quorum smaller. */
    private final Set<Long> confirmedLost = BoundedCollections.set(STATES_MAX);

    /** The last nonce with which each node has reported a doubtful replica. */
    private final Map<PeerId, Long> nonces = BoundedCollections.map(STATES_MAX);

    /** An operator's decision holds in any state, because a forgotten node may wake up and then discard that log. */
    private final Set<Long> forgotten = new HashSet<>();

    /** The joining replicas, which receive the log until they become acceptors. */
    private final Map<Uid, Acceptor> learners = new TreeMap<>();

    /** This is kept by node, because the leader may learn a log ID only from the first acknowledgement. */
    private final Map<Uid, Progress> progress = new TreeMap<>();

    /** The nodes that receive the log whether or not they are acceptors. */
    private List<NodeRef> members = List.of();

    ReplicaTable(NodeRef self, Replica own, GroupListener listener) {
        this.self = self;
        this.own = own;
        this.listener = listener;
    }

    // ---------------------------------------------------------------- who belongs to the group

    /** Returns the acceptors of the committed configuration and of all later ones. An acceptor may appear twice. */
    Stream<Acceptor> acceptors() {
        return own.configurations().all().stream().flatMap(configuration -> configuration.acceptors().stream());
    }

    /** Returns the nodes of the acceptors, the members and the learners. A node may appear more than once. */
    Stream<NodeRef> nodes() {
        return Stream.of(
                        acceptors().map(Acceptor::node),
                        members.stream(),
                        learners.values().stream().map(Acceptor::node))
                .flatMap(nodes -> nodes);
    }

    boolean contains(Uid uid) {
        return nodes().anyMatch(node -> node.uid().equals(uid));
    }

    void setMembers(List<NodeRef> nodes) {
        members = List.copyOf(nodes);
    }

    void addLearner(Acceptor learner) {
        learners.put(learner.node().uid(), learner);
    }

    void removeLearner(Uid uid) {
        learners.remove(uid);
    }

    boolean isLearner(PeerId peer) {
        Acceptor learner = learners.get(peer.uid());
        return learner != null && learner.node().peer().equals(peer);
    }

    /** Removes the learners that have become acceptors, so that they leave the group if they are removed later. */
    void onConfigurationCommitted() {
        learners.values().removeIf(own.configurations().committed().acceptors()::contains);
    }

    // ---------------------------------------------------------------- the state of each log

    public State state(Acceptor replica) {
        if (isOwn(replica)) {
            return stateOf(listener.trust());
        }
        // A node has one replica of a group, so it knows without being told that an earlier one of its own is lost.
        return replica.node().sameStart(self) ? State.LOST : states.getOrDefault(replica.logId(), State.TRUSTED);
    }

    private static State stateOf(Trust trust) {
        return switch (trust) {
            case TRUSTED -> State.TRUSTED;
            case DOUBTFUL -> State.DOUBTFUL;
            case CONFIRMED -> State.MOVED;
        };
    }

    /**
     * Returns the trust with which a replica has last promised. That of a lost one does not matter, because it is
     * absent.
     */
    Trust trust(Acceptor replica) {
        return switch (state(replica)) {
            case TRUSTED, LOST -> Trust.TRUSTED;
            case DOUBTFUL -> Trust.DOUBTFUL;
            case MOVED -> Trust.CONFIRMED;
        };
    }

    public boolean isLost(Acceptor replica) {
        return state(replica) == State.LOST;
    }

    boolean isLostElsewhere(Acceptor replica) {
        return isLost(replica) && !replica.node().sameStart(self);
    }

    boolean isConfirmedLost(Acceptor replica) {
        return isLost(replica) && (replica.node().sameStart(self) || confirmedLost.contains(replica.logId()));
    }

    /** Returns true if nobody expects the replica back, because its log or its node is gone. */
    public boolean isGone(Acceptor replica) {
        return isLost(replica) || isGone(replica.node());
    }

    boolean isForgotten(Acceptor replica) {
        return forgotten.contains(replica.logId());
    }

    boolean isOwn(Acceptor replica) {
        return replica.logId() == own.logId();
    }

    void onPromise(long logId, Trust trust) {
        if (states.get(logId) != State.LOST) {
            states.compute(logId, (id, before) -> trust == Trust.TRUSTED ? null : stateOf(trust));
        }
    }

    void onDoubt(PeerId node, long nonce) {
        nonces.put(node, nonce);
    }

    Map<PeerId, Long> nonces() {
        return Map.copyOf(nonces);
    }

    /** Drops all doubts, because a leader refills the doubtful replicas. */
    void onLeader() {
        states.values().removeIf(state -> state != State.LOST);
    }

    void markLost(long logId) {
        states.put(logId, State.LOST);
    }

    /**
     * Takes an unconfirmed loss back, because the report was late or the log has only now been created. Returns true if
     * there was one.
     */
    boolean markFound(long logId) {
        return !confirmedLost.contains(logId) && states.remove(logId, State.LOST);
    }

    /** Records the node's own answer. It contradicts a confirmed loss only after its folder was restored. */
    void onLossReply(Message.LossReply reply) {
        if (reply.lost()) {
            markLost(reply.logId());
            confirmedLost.add(reply.logId());
        } else {
            confirmedLost.remove(reply.logId());
            markFound(reply.logId());
        }
    }

    void markForgotten(NodeRef node) {
        acceptors()
                .filter(acceptor -> acceptor.node().sameStart(node))
                .forEach(acceptor -> forgotten.add(acceptor.logId()));
    }

    // ---------------------------------------------------------------- health

    /** Returns true if the replica can be expected to answer. */
    boolean isReachable(Acceptor replica) {
        return isOwn(replica) || !isLost(replica) && isUp(replica.node());
    }

    boolean isUp(NodeRef node) {
        return !listener.health().isDead(node);
    }

    boolean isGone(NodeRef node) {
        return listener.health().of(node.peer()).isGone();
    }

    Set<PeerId> confirmedDead() {
        return listener.health().confirmedDead();
    }

    // ---------------------------------------------------------------- progress

    /**
     * Returns the progress of every node to which this leader sends, in the order of node IDs. The caller may remove
     * some.
     */
    Collection<Progress> progress() {
        return progress.values();
    }

    /** Returns null if this node sends nothing to that one. */
    Progress progress(Uid uid) {
        return progress.get(uid);
    }

    /** Returns null if this node sends nothing to that incarnation. */
    Progress progress(PeerId peer) {
        Progress found = progress.get(peer.uid());
        return found != null && found.node.incarnation() == peer.incarnation() ? found : null;
    }

    void track(Progress peer) {
        progress.put(peer.node.uid(), peer);
    }

    /** Forgets all acknowledgements, which count only for the epoch in which they were given. */
    void clearProgress() {
        progress.clear();
    }

    /**
     * Returns the highest index that a replica has stored of this leader's log, or -1. An acknowledgement with another
     * log ID does not count, so a node with a wiped disk cannot stand in for its former replica.
     */
    long matchIndex(Acceptor replica) {
        if (replica.node().uid().equals(self.uid())) {
            return isOwn(replica) ? own.storedIndex() : -1;
        }
        Progress peer = progress.get(replica.node().uid());
        return peer != null && peer.logId == replica.logId() ? peer.matchIndex : -1;
    }

    /** Returns the acceptors, followed by the other replicas to which this node sends. */
    public List<Row> rows() {
        List<Acceptor> acceptors = acceptors().distinct().toList();
        Stream<Acceptor> others = progress.values().stream()
                .filter(peer -> acceptors.stream().noneMatch(peer::mayBeOf))
                .map(peer -> new Acceptor(peer.node, peer.logId));
        return Stream.concat(acceptors.stream(), others)
                .map(one -> new Row(
                        one.node(),
                        one.logId(),
                        acceptors.contains(one),
                        state(one),
                        isForgotten(one),
                        listener.health().of(one.node().peer()),
                        matchIndex(one)))
                .toList();
    }
}
