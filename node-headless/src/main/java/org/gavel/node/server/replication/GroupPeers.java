package org.gavel.node.server.replication;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;

/**
 * What becomes of a group's peers, as its node hears it: down, up again, ended, forgotten, with room in the window. Whoever takes over or leads stops asking those
 * who are gone, and asks those again who come back.
 */
final class GroupPeers {
    /** Pause before a peer is asked again to whom something got lost. */
    private static final long ASK_AGAIN_MS = 50;

    private final Host host;
    private final GroupLinks links;
    private final GroupRoles roles;
    private final Replica replica;
    private final Parties parties;
    /** Peers to whom something got lost a moment ago; no more than there are links. */
    private final Set<PeerId> askAgainDue = new HashSet<>();

    GroupPeers(Host host, GroupLinks links, GroupRoles roles) {
        this.host = host;
        this.links = links;
        this.roles = roles;
        this.replica = roles.replica();
        this.parties = roles.parties();
    }

    // ---------------------------------------------------------------- members and newcomers

    void setMembers(List<NodeRef> nodes) {
        parties.setMembers(nodes);
        if (roles.leadership() != null) {
            roles.leadership().refreshTargets();
            roles.wake();
        }
    }

    void addLearner(Acceptor learner) {
        parties.addLearner(learner);
        if (roles.leadership() != null) {
            roles.leadership().onLearner(learner);
            roles.wake();
        }
    }

    void removeLearner(Uid uid) {
        parties.removeLearner(uid);
        if (roles.leadership() != null) {
            roles.leadership().refreshTargets();
        }
    }

    // ---------------------------------------------------------------- gone

    /** True if the living cannot be enough in this node's own epoch but can in one asked for now. */
    boolean ended(NodeRef node) {
        lost(node, "it is confirmed dead");
        Quorum quorum = quorum();
        return quorum != null
                && replica.configurations().all().stream().anyMatch(c -> quorum.wouldGainByFreshEpoch(c.acceptors(), links.ended()));
    }

    /** True if this node leads, or wants to, and those in reach are enough only without the copies that the operator forgot. */
    boolean forgotten(NodeRef node) {
        links.setForgotten(replica.configurations().all().stream().flatMap(c -> c.acceptors().stream())
                .filter(a -> a.node().sameStart(node)).map(Acceptor::logId).toList());
        lost(node, "an operator removed it");
        Set<Long> leftOut = roles.reach().excludedLogIds();
        return quorum() != null && !leftOut.isEmpty() && !quorum().leavesOut(leftOut) && roles.reach().isQuorumReachable(leftOut);
    }

    /** Of this node's own epoch; null if it has none. */
    private Quorum quorum() {
        return roles.leadership() != null ? roles.leadership().quorum() : roles.takeOver() != null ? roles.takeOver().quorum() : null;
    }

    void down(NodeRef node) {
        lost(node, "it is down");
    }

    private void lost(NodeRef node, String reason) {
        if (roles.takeOver() != null) {
            roles.takeOver().peerDown(node, reason);
        }
        if (roles.leadership() != null) {
            roles.leadership().refreshTargets();
            roles.leadership().peerDown(node);
        }
    }

    /** Returns true if this node leads, or wants to, and needs a new epoch to do without that replica. */
    boolean dropped(long logId) {
        links.setDropped(logId);
        if (roles.leadership() != null) {
            roles.leadership().judgePause();
        }
        return quorum() != null && !quorum().knowsLossOf(roles.reach().lostLogIds());
    }

    void outsiderGone(PeerId gone) {
        boolean learnt = parties.isLearner(gone);
        if (learnt) {
            removeLearner(gone.uid());
        }
        if (links.forget(gone) || learnt) {
            Stream<NodeRef> acceptors = replica.configurations().all().stream().flatMap(c -> c.acceptors().stream()).map(Acceptor::node);
            Stream.concat(acceptors, parties.members().stream()).filter(n -> n.uid().equals(gone.uid())).findFirst().ifPresent(this::askAgain);
        }
    }

    // ---------------------------------------------------------------- there again

    void up(NodeRef node) {
        links.learn(node);
        askAgain(node);
    }

    /** Asks again a little later, so that a link that is just being closed is not opened by it. */
    void onUndelivered(NodeRef node) {
        if (askAgainDue.add(node.peer())) {
            host.schedule(ASK_AGAIN_MS, () -> {
                if (askAgainDue.remove(node.peer()) && links.isUp(node)) {
                    roles.acceptance().repeatPromise(node.peer());
                    askAgain(node);
                }
            });
        }
    }

    private void askAgain(NodeRef node) {
        if (roles.takeOver() != null) {
            roles.takeOver().reachable(node);
        }
        if (roles.leadership() != null) {
            roles.leadership().peerUp(node);
            roles.wake();
        }
    }

    void onRoom(NodeRef node) {
        roles.acceptance().onRoom(node);
        if (roles.takeOver() != null) {
            roles.takeOver().onRoom(node);
        }
        if (roles.leadership() != null) {
            roles.leadership().onRoom(node);
            roles.wake();
        }
    }
}
