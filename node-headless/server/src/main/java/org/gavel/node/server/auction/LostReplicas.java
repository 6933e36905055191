package org.gavel.node.server.auction;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/**
 * Works out which replicas of an auction's log no longer exist, and marks them in the table of replicas so that a
 * leader does not wait for them. A replica is lost when its process is confirmed dead, when its node reports having
 * none, or when its node uses another log ID (protocol.md sections 5 and 9). Such a message may be late, so the group
 * asks that node before its quorum shrinks.
 */
final class LostReplicas {

    private static final long NO_LOG_ID = 0;

    private final ReplicatedGroup log;
    private final Roster roster;

    LostReplicas(ReplicatedGroup log, Roster roster) {
        this.log = log;
        this.roster = roster;
    }

    /** Returns true if the node is a member that was believed to have a replica. */
    boolean onNoReplica(NodeRef node) {
        markLostExcept(log, node, NO_LOG_ID);
        return roster.setHasReplica(node.peer(), false);
    }

    /**
     * Looks for proof that the sender has a replica. An earlier report that it had none then dates from before a
     * delayed assignment, or was about another replica.
     *
     * @return true if the sender was believed to have no replica and this message proves that it has one
     */
    boolean onMessage(NodeRef sender, Message message) {
        return switch (message.type()) {
            case PREPARE -> onReplicaSeen(sender, ((Message.Prepare) message).logId());
            case PROMISE -> onReplicaSeen(sender, ((Message.Promise) message).logId());
            case PRE_VOTE -> onReplicaSeen(sender, ((Message.PreVote) message).logId());
            case PRE_VOTE_REPLY -> onReplicaSeen(sender, ((Message.PreVoteReply) message).logId());
            case HELD -> onReplicaSeen(sender, ((Message.Held) message).logId());
            case LOSS_REPLY -> !((Message.LossReply) message).lost() && onReplicaSeen(sender, NO_LOG_ID);
            case TOKEN, ELECTED, APPEND -> onReplicaSeen(sender, NO_LOG_ID);
            case HEARTBEAT -> isFromMember((Message.Heartbeat) message) && onReplicaSeen(sender, NO_LOG_ID);
            default -> false;
        };
    }

    /** A client's heartbeat has no view, and one that the manager sends as a query has no epoch. */
    private static boolean isFromMember(Message.Heartbeat heartbeat) {
        return !heartbeat.view().isNone() && heartbeat.epoch() > 0;
    }

    private boolean onReplicaSeen(NodeRef node, long logId) {
        if (logId != NO_LOG_ID) {
            markLostExcept(log, node, logId);
        }
        return roster.setHasReplica(node.peer(), true);
    }

    /** A node has one replica of a group at a time, so any other that a configuration lists is gone. */
    static void markLostExcept(ReplicatedGroup log, NodeRef node, long presentLogId) {
        for (Configuration configuration : log.configurations()) {
            for (Acceptor acceptor : configuration.acceptors()) {
                if (acceptor.logId() != presentLogId && acceptor.node().sameStart(node)) {
                    log.onLost(acceptor);
                }
            }
        }
        log.onFound(presentLogId);
    }
}
