package org.gavel.protocol.replication;

import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;

/** Checks each incoming message of a replicated group and passes it to the role that handles it. */
final class GroupDispatcher {
    private final GroupLinks links;
    private final MessageTrace messages;
    private final GroupRoles roles;
    private final GroupPeers peers;

    GroupDispatcher(GroupLinks links, MessageTrace messages, GroupRoles roles, GroupPeers peers) {
        this.links = links;
        this.messages = messages;
        this.roles = roles;
        this.peers = peers;
    }

    /**
     * Handles one message.
     *
     * @param fromNode the sender's address, or null if it is unknown; then only known acceptors and members are
     *     answered
     * @param highestEpoch the highest epoch that this node has seen
     * @return false if the message was ignored
     */
    boolean receive(PeerId from, NodeRef fromNode, Message message, long highestEpoch) {
        long epoch = epochOf(message);
        if (roles.replica().knowsConfiguration() && !EpochGeneration.isPlausible(epoch, roles.highestEpoch())) {
            // A promise for the highest possible epoch would be the group's last, because no node could ask for more.
            roles.trace(
                    TraceKind.IMPLAUSIBLE,
                    from.uid(),
                    message.type() + " names epoch " + epoch + ", which is too high to result from elections");
            return false;
        }
        if (!isFromLeaderOrCandidate(message) && EpochGeneration.isHigher(epoch, highestEpoch)) {
            // An operator has restarted the group in a new generation without this node. The leader of that generation
            // decides what happens next, and no election here may reach a higher epoch.
            return false;
        }
        if (fromNode != null) {
            links.learn(fromNode);
            if (links.sender(from) == null && isAcceptor(fromNode)) {
                // This acceptor is alive, so the later incarnation was a duplicate node ID, which all members refuse.
                links.admit(fromNode);
            }
        }
        messages.received(from, message);
        dispatch(from, message);
        return true;
    }

    private boolean isAcceptor(NodeRef node) {
        return roles.replicas().acceptors().anyMatch(acceptor -> acceptor.node().sameStart(node));
    }

    /** Returns true if the message comes from a leader or a candidate. */
    private static boolean isFromLeaderOrCandidate(Message message) {
        return message.type() == MessageType.PREPARE
                || message.type() == MessageType.APPEND
                || message.type() == MessageType.SNAPSHOT_PIECE;
    }

    /** Returns the highest epoch that the message names, or 0 if it names none. */
    private static long epochOf(Message message) {
        return switch (message.type()) {
            case PREPARE -> ((Message.Prepare) message).epoch();
            case APPEND -> ((Message.Append) message).epoch();
            case SNAPSHOT_PIECE -> ((Message.SnapshotPiece) message).epoch();
            case FENCED -> ((Message.Fenced) message).promisedEpoch();
            case PROMISE_REFUSED -> ((Message.PromiseRefused) message).promisedEpoch();
            default -> 0; // The other messages name an epoch that this node asked for, or one that does not matter.
        };
    }

    private void dispatch(PeerId from, Message message) {
        switch (message.type()) {
            case PREPARE -> onPrepare(from, (Message.Prepare) message);
            case PROMISE -> {
                if (roles.failover() != null) {
                    roles.successions().onPromise((Message.Promise) message);
                    roles.failover().onPromise(from, (Message.Promise) message);
                }
            }
            case PROMISE_REFUSED -> onPromiseRefused(from, (Message.PromiseRefused) message);
            case FETCH -> roles.acceptance().onFetch(from, (Message.Fetch) message);
            case FETCHED -> onFetched(from, (Message.Fetched) message);
            case TOOK_OVER -> roles.successions().onRecord(from.uid(), (Message.TookOver) message);
            case APPEND -> onAppend(from, (Message.Append) message);
            case SNAPSHOT_PIECE -> onSnapshotPiece(from, (Message.SnapshotPiece) message);
            case HELD -> onHeld(from, (Message.Held) message);
            case MISMATCH -> onMismatch(from, (Message.Mismatch) message);
            case FENCED -> onFenced(from, (Message.Fenced) message);
            case DOUBTFUL -> onDoubtful(from, (Message.Doubtful) message);
            case LOSS_REPLY -> onLossReply(from, (Message.LossReply) message);
            default ->
                roles.trace(TraceKind.UNEXPECTED, from.uid(), message.wireType() + " is not a replication message");
        }
    }

    private void onPrepare(PeerId from, Message.Prepare m) {
        roles.noteEpoch(m.epoch());
        roles.acceptance().promise(from, m);
    }

    private void onPromiseRefused(PeerId from, Message.PromiseRefused m) {
        roles.noteEpoch(m.promisedEpoch());
        Failover failover = roles.failover();
        if (failover != null && m.epoch() == failover.epoch()) {
            if (m.promisedEpoch() > m.epoch()) {
                roles.stepDown(m.promisedEpoch());
            } else {
                failover.onRefused(from, m);
            }
        }
    }

    private void onFetched(PeerId from, Message.Fetched m) {
        if (roles.failover() != null) {
            roles.failover().onFetched(from, m);
        }
    }

    private void onAppend(PeerId from, Message.Append m) {
        roles.noteEpoch(m.epoch());
        roles.acceptance().onAppend(from, m);
    }

    private void onSnapshotPiece(PeerId from, Message.SnapshotPiece m) {
        if (roles.failover() != null && m.epoch() == roles.failover().epoch()) {
            roles.failover().onSnapshotPiece(from, m);
        } else {
            roles.acceptance().onSnapshotPiece(from, m);
        }
    }

    private void onHeld(PeerId from, Message.Held m) {
        peers.onFound(m.logId());
        Leadership leadership = roles.leadership();

        if (leadership != null && m.epoch() == leadership.epoch() && leadership.onHeld(from, m)) {
            roles.onAcknowledged();
        }
    }

    private void onMismatch(PeerId from, Message.Mismatch m) {
        Leadership leadership = roles.leadership();
        if (leadership != null && m.epoch() == leadership.epoch()) {
            leadership.sender().onMismatch(from, m);
        }
    }

    private void onFenced(PeerId from, Message.Fenced m) {
        roles.noteEpoch(m.promisedEpoch());
        // An evicted node is ignored, whatever it has promised. It must not depose the leader that could tell it of its
        // eviction.
        if (m.epoch() == roles.ownEpoch() && roles.isInGroup(from)) {
            roles.outdatedBy(m.promisedEpoch());
        }
    }

    private void onLossReply(PeerId from, Message.LossReply m) {
        if (peers.onLossReply(from, m)) {
            String change = m.lost() ? "stops counting a lost log" : "counts a restored log again";
            roles.startNewEpoch(
                    TraceKind.FRESH_EPOCH,
                    Uid.NOBODY,
                    change + " towards the quorum, in epoch " + (roles.highestEpoch() + 1));
        }
    }

    private void onDoubtful(PeerId from, Message.Doubtful m) {
        NodeRef node = links.sender(from);
        if (node != null) {
            roles.onDoubtful(node, m);
        }
    }
}
