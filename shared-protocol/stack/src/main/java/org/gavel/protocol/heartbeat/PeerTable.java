package org.gavel.protocol.heartbeat;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.FailureCause;

/** A node's only record of its peers' health (protocol.md section 5). A peer without a row counts as alive. */
public final class PeerTable implements PeerHealth {
    /** Beyond this many rows, the oldest dead nodes that belong to no group are dropped. */
    private static final int ROWS_MAX = 512;

    private final Host host;
    private final Map<PeerId, Peer> rows = new LinkedHashMap<>();

    /** The other members of this node's groups. */
    private Map<PeerId, NodeRef> members = Map.of();

    PeerTable(Host host) {
        this.host = host;
    }

    @Override
    public Health of(PeerId peer) {
        Peer row = rows.get(peer);
        return row == null ? Health.ALIVE : row.health;
    }

    @Override
    public Set<PeerId> confirmedDead() {

        return rows.keySet().stream()
                .filter(peer -> of(peer) == Health.CONFIRMED_DEAD)
                .collect(Collectors.toSet());
    }

    public boolean isSuspected(NodeRef node) {
        return of(node.peer()) == Health.SUSPECTED;
    }

    /** Returns true if the node has left probes unanswered for most of this node's patience. */
    public boolean isSilent(NodeRef node) {
        return isSuspected(node) && find(node.peer()).suspicion.isSilent();
    }

    /** Returns the suspected peers with their causes. */
    public Map<NodeRef, FailureCause> suspects() {
        Map<NodeRef, FailureCause> suspects = new LinkedHashMap<>();
        rows(row -> row.health == Health.SUSPECTED).forEach(row -> suspects.put(row.node, row.suspicion.cause));
        return suspects;
    }

    public Optional<Death> death(PeerId peer) {
        return Optional.ofNullable(find(peer)).map(row -> row.death);
    }

    /** Returns true if the node is dead, and the verdict rests on more than silence. */
    public boolean hasCrashed(NodeRef node) {
        return death(node.peer()).filter(Death::crashed).isPresent();
    }

    /** Returns the other nodes that cannot reach a dead one either. */
    public Set<PeerId> witnesses(NodeRef node) {
        return isDead(node) ? find(node.peer()).suspicion.poll.agreeing() : Set.of();
    }

    public List<NodeRef> monitored() {
        return rows(row -> row.monitored).stream().map(row -> row.node).toList();
    }

    public boolean hasHeard(NodeRef node) {
        Peer row = find(node.peer());
        return row != null && row.monitored && row.everHeard;
    }

    /** Returns the age in ms of a node's last message, or -1 if it is not monitored. */
    public long lastHeardAgoMs(Uid uid) {
        for (Peer row : rows.values()) {
            if (row.monitored && row.node.uid().equals(uid)) {
                return Math.max(0, host.nowMs() - row.lastHeardMs);
            }
        }
        return -1;
    }

    /** Returns when the peer's last message arrived, by the monotonic clock. */
    public Optional<Long> lastMessageMs(PeerId peer) {
        return Optional.ofNullable(find(peer)).map(row -> row.lastMessageMs).filter(ms -> ms != Peer.NEVER);
    }

    Peer find(PeerId peer) {
        return rows.get(peer);
    }

    Peer findOrAdd(NodeRef node) {
        return rows.computeIfAbsent(node.peer(), any -> {
            Peer row = new Peer(node, host.nowMs());
            row.nonce = host.random();
            row.runsHere = host.processState(node.process()) == Host.ProcessState.RUNNING;
            return row;
        });
    }

    /** Returns a copy, because a listener's reaction to one row may change the others. */
    List<Peer> rows(Predicate<Peer> isWanted) {
        return rows.values().stream().filter(isWanted).toList();
    }

    /** Drops the rows that say nothing, and the oldest ones if there are too many. */
    void prune() {
        rows.values()
                .removeIf(row -> !row.monitored
                        && (row.health == Health.ALIVE
                                || rows.size() > ROWS_MAX && row.health.isDead() && !isMember(row)));
    }

    void setMembers(Map<PeerId, NodeRef> others) {
        members = others;
    }

    boolean isMember(Peer row) {
        return row.monitored || members.containsKey(row.node.peer());
    }

    /** Returns the peer if it is monitored or a member of this node's groups, and otherwise null. */
    NodeRef member(PeerId peer) {
        Peer row = find(peer);
        return row != null && row.monitored ? row.node : members.get(peer);
    }

    Collection<NodeRef> members() {
        return members.values();
    }

    /** Returns those of the nodes that are neither suspected nor dead. */
    List<NodeRef> responsive(Collection<NodeRef> nodes) {
        return nodes.stream()
                .filter(node -> of(node.peer()).compareTo(Health.SUSPECTED) < 0)
                .toList();
    }
}
