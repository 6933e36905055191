package org.gavel.protocol.replication;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/** Passes news about the other nodes on to the {@link ReplicaTable}, and to this node's failover or leadership. */
final class GroupPeers {
    /** A lost message is repeated after this pause, so that it does not reopen a link that is just being closed. */
    private static final long RESEND_PAUSE_MS = 50;

    private final Host host;
    private final GroupLinks links;
    private final GroupRoles roles;
    private final ReplicaTable replicas;
    private final Set<PeerId> resendsDue = new HashSet<>();

    GroupPeers(Host host, GroupLinks links, GroupRoles roles) {
        this.host = host;
        this.links = links;
        this.roles = roles;
        replicas = roles.replicas();
    }

    // ---------------------------------------------------------------- members and learners

    void setMembers(List<NodeRef> nodes) {
        nodes.forEach(links::learn);
        replicas.setMembers(nodes);
        if (roles.leadership() != null) {
            roles.leadership().sender().updateRecipients();
            roles.scheduleSend();
        }
    }

    void addLearner(Acceptor learner) {
        links.admit(learner.node());
        replicas.addLearner(learner);
        if (roles.leadership() != null) {
            roles.leadership().sender().onLearnerAdded(learner);
            roles.scheduleSend();
        }
    }

    void removeLearner(Uid uid) {
        replicas.removeLearner(uid);
        if (roles.leadership() != null) {
            roles.leadership().sender().updateRecipients();
        }
    }

    // ---------------------------------------------------------------- failures

    void onDown(NodeRef node, String reason) {
        if (roles.failover() != null) {
            roles.failover().onDown(node, reason);
        }
        if (roles.leadership() != null) {
            roles.leadership().sender().onDown(node);
        }
        updatePause();
    }

    /** Returns true if this node's epoch has no quorum without the dead node, and a new epoch would have one. */
    boolean onConfirmedDead(NodeRef node) {
        onDown(node, "it is confirmed dead");
        Quorum quorum = ownQuorum();
        return countsExcluded()
                || quorum != null
                        && roles.replica().configurations().all().stream()
                                .anyMatch(one -> quorum.needsNewEpoch(one.acceptors(), replicas.confirmedDead()));
    }

    /**
     * Returns true if this node's epoch still counts forgotten replicas, and a quorum is reachable only without them.
     */
    boolean onForgotten(NodeRef node) {
        replicas.markForgotten(node);
        onDown(node, "an operator removed it");
        askAboutLosses();
        return countsExcluded();
    }

    private boolean countsExcluded() {
        return ownQuorum() != null
                && !ownQuorum().excludesAll(roles.reachability().excludedLogIds());
    }

    void onLost(Acceptor replica) {
        boolean isNews = !replicas.isLost(replica);
        replicas.markLost(replica.logId());
        updatePause();
        if (isNews) {
            askAboutLosses();
        }
    }

    void askAboutLosses() {
        roles.reachability().relevantLosses().forEach(links::askAboutLoss);
    }

    /** Returns true if the answer makes the quorum of this node's epoch too large or too small. */
    boolean onLossReply(PeerId from, Message.LossReply reply) {
        Acceptor replica = replicas.acceptors()
                .filter(one -> one.logId() == reply.logId() && one.node().peer().equals(from))
                .findFirst()
                .orElse(null);
        if (replica == null) {
            return false;
        }
        replicas.onLossReply(reply);
        updatePause();
        Quorum quorum = ownQuorum();
        if (quorum == null) {
            return false;
        }
        return reply.lost()
                ? !quorum.knowsLossOf(roles.reachability().lostLogIds()) || countsExcluded()
                : quorum.knowsLossOf(Set.of(reply.logId()))
                        || quorum.excludes(replica) && !replicas.isForgotten(replica);
    }

    void onFound(long logId) {
        if (replicas.markFound(logId)) {
            updatePause();
        }
    }

    /** Returns null unless this node leads or is a candidate. */
    private Quorum ownQuorum() {
        return roles.leadership() != null
                ? roles.leadership().quorum()
                : roles.failover() != null ? roles.failover().quorum() : null;
    }

    private void updatePause() {
        if (roles.leadership() != null) {
            roles.leadership().updatePause();
        }
    }

    /** If the outsider had a member's node ID, that member gets its messages again. */
    void onOutsiderGone(PeerId outsider) {
        boolean wasLearner = replicas.isLearner(outsider);
        if (wasLearner) {
            removeLearner(outsider.uid());
        }
        if (links.drop(outsider) || wasLearner) {
            replicas.nodes()
                    .filter(node -> node.uid().equals(outsider.uid()))
                    .findFirst()
                    .ifPresent(this::resend);
        }
    }

    // ---------------------------------------------------------------- resending

    void onUp(NodeRef node) {
        links.learn(node);
        resend(node);
    }

    void onUndelivered(NodeRef node) {
        if (resendsDue.add(node.peer())) {
            host.schedule(RESEND_PAUSE_MS, () -> {
                if (resendsDue.remove(node.peer()) && replicas.isUp(node) && roles.role() != GroupStatus.Role.CLOSED) {
                    roles.acceptance().repeatPromise(node.peer());
                    resend(node);
                }
            });
        }
    }

    private void resend(NodeRef node) {
        if (roles.failover() != null) {
            roles.failover().askAgain(node);
        }
        if (roles.leadership() != null) {
            roles.leadership().sender().onUp(node);
            updatePause();
            roles.scheduleSend();
        }
    }

    void onRoom(NodeRef node) {
        roles.acceptance().onRoom(node);
        if (roles.failover() != null) {
            roles.failover().onRoom(node);
        }
        if (roles.leadership() != null) {
            roles.leadership().sender().onRoom(node);
            roles.scheduleSend();
        }
    }
}
