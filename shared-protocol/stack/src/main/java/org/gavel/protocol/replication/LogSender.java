package org.gavel.protocol.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/** Sends a leader's log to the other replicas, and records their answers in the {@link ReplicaTable}. */
final class LogSender {
    private static final byte[] NO_ENTRIES = {};

    private final long epoch;
    private final NodeRef self;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final GroupLinks links;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final LeaderSnapshots snapshots;

    /** The first append to a node begins here, at the leader's first own entry. */
    private final long firstIndex;

    LogSender(
            long epoch,
            NodeRef self,
            Replica replica,
            ReplicaTable replicas,
            GroupLinks links,
            GroupListener listener,
            GroupSettings settings) {
        this.epoch = epoch;
        this.self = self;
        this.replica = replica;
        this.replicas = replicas;
        this.links = links;
        this.listener = listener;
        this.settings = settings;
        snapshots = new LeaderSnapshots(epoch, replica, links, settings);
        firstIndex = replica.lastIndex() + 1;
    }

    // ---------------------------------------------------------------- recipients

    /** Sends to every node of the group that is not gone, and to removed acceptors until they know of their removal. */
    void updateRecipients() {
        Map<Uid, NodeRef> wanted = new LinkedHashMap<>();
        replicas.nodes()
                .map(links::newest)
                .filter(node -> !node.uid().equals(self.uid()) && !replicas.isGone(node))
                .forEach(node -> wanted.put(node.uid(), node));
        replicas.progress().removeIf(peer -> !peer.isRemoved() && !wanted.containsKey(peer.node.uid()));
        for (NodeRef node : wanted.values()) {
            Progress peer = replicas.progress(node.peer());
            if (peer == null) {
                replicas.track(new Progress(node, Math.max(firstIndex, replica.firstIndex())));
            } else {
                peer.cancelRemoval();
            }
        }
    }

    void onLearnerAdded(Acceptor learner) {
        updateRecipients();
        Progress peer = replicas.progress(learner.node().uid());
        if (peer != null) {
            peer.beginCatchingUp(learner.logId());
            reportIfCaughtUp(peer);
        }
    }

    void onDown(NodeRef node) {
        updateRecipients();
        Progress peer = replicas.progress(node.peer());
        if (peer != null) {
            peer.isBlocked = true;
        }
    }

    /** Probes a node that is back or has a new link, because messages may have been lost. */
    void onUp(NodeRef node) {
        updateRecipients();
        Progress peer = replicas.progress(node.peer());
        if (peer != null) {
            peer.isBlocked = false;
            probeAgain(peer);
        }
    }

    private void probeAgain(Progress peer) {
        long from = peer.matchIndex >= 0 ? peer.matchIndex + 1 : Math.min(peer.nextIndex, replica.lastIndex() + 1);
        peer.probeFrom(Math.max(from, replica.firstIndex()));
    }

    void onRoom(NodeRef node) {
        Progress peer = replicas.progress(node.peer());
        if (peer != null && replicas.isUp(node)) {
            peer.isBlocked = peer.snapshot != null && !peer.snapshot.pump();
        }
    }

    // ---------------------------------------------------------------- answers

    /** Records an acknowledgement. Returns false if this leader sends nothing to its sender. */
    boolean onHeld(PeerId from, Message.Held held) {
        Progress peer = replicas.progress(from);
        if (peer == null) {
            return false;
        }
        if (held.index() > replica.lastIndex()) {
            throw new InvariantViolation(
                    InvariantViolation.COMMITTED_AGREE,
                    peer.node + " acknowledged entry " + held.index() + " of epoch " + epoch
                            + ", but the leader's log ends at " + replica.lastIndex());
        }
        peer.onAcknowledged(held.index(), held.logId());
        return true;
    }

    void reportIfCaughtUp(Progress peer) {
        if (peer.isCatchingUp
                && peer.matchIndex >= 0
                && replica.lastIndex() - peer.matchIndex <= settings.nearlyThereEntries()) {
            peer.isCatchingUp = false;
            listener.onCaughtUp(peer.node);
        }
    }

    /** Goes back to the follower's commit index, up to which the logs must match, or sends a snapshot. */
    void onMismatch(PeerId from, Message.Mismatch mismatch) {
        Progress peer = replicas.progress(from);
        if (peer == null || peer.mode == Progress.Mode.SNAPSHOT) {
            return;
        }
        long commitIndex = mismatch.commitIndex();
        if (commitIndex > replica.lastIndex()) {
            throw new InvariantViolation(
                    InvariantViolation.COMMITTED_SEEN,
                    peer.node + " has committed entry " + commitIndex + ", but the log of the leader of epoch " + epoch
                            + " ends at " + replica.lastIndex());
        }
        if (mismatch.lastIndex() >= 0 && mismatch.lastIndex() < peer.matchIndex) {
            peer.matchIndex = commitIndex; // Its disk was rolled back, so its earlier acknowledgements no longer hold.
        }
        SnapshotSender snapshot = snapshots.senderTo(peer, commitIndex);
        if (snapshot != null && peer.visibleCommitIndex(snapshot.index()) < snapshot.index()) {
            // The snapshot would tell a removed acceptor too early. It is probed again when it counts as stalled.
            peer.probeFrom(peer.nextIndex);
            peer.isProbeInFlight = true;
        } else if (snapshot != null) {
            peer.mode = Progress.Mode.SNAPSHOT;
            peer.snapshot = snapshot;
            peer.isBlocked = !snapshot.pump();
        } else if (peer.mode != Progress.Mode.PROBE || peer.nextIndex != commitIndex + 1) {
            peer.probeFrom(commitIndex + 1); // Otherwise that very probe is in flight already.
        }
    }

    // ---------------------------------------------------------------- sending

    /** Sends each node what it lacks. Nodes with the same next index share one message. */
    void sendAppends() {
        long last = replica.lastIndex();
        for (Progress first = furthestBehind(last); first != null; first = furthestBehind(last)) {
            if (first.nextIndex < replica.firstIndex()) {
                first.probeFrom(replica.firstIndex()); // A snapshot has replaced those entries.
                continue;
            }
            Message.Append append = append(first, Math.min(last, first.removalIndex));
            long nextIndex = first.nextIndex;
            for (Progress peer : replicas.progress()) {
                boolean mayShare = peer == first || !peer.isRemoved() && !first.isRemoved();
                if (mayShare && peer.nextIndex == nextIndex && peer.isReady(last)) {
                    send(peer, append);
                }
            }
        }
    }

    private Progress furthestBehind(long last) {
        Progress furthest = null;
        for (Progress peer : replicas.progress()) {
            if (peer.isReady(last) && (furthest == null || peer.nextIndex < furthest.nextIndex)) {
                furthest = peer;
            }
        }
        return furthest;
    }

    private Message.Append append(Progress peer, long last) {
        ReplicaLog log = replica.log();
        long previous = peer.nextIndex - 1;
        byte[] bytes = peer.nextIndex > last
                ? NO_ENTRIES
                : EntryBytes.join(log, peer.nextIndex, last, settings.appendBytesMax());
        int count = 0;
        for (int length = 0; length < bytes.length; count++) {
            length += log.entry(peer.nextIndex + count).bytes().length;
        }
        return new Message.Append(
                epoch,
                previous,
                log.checksumAt(previous),
                peer.visibleCommitIndex(replica.committedIndex()),
                count,
                bytes);
    }

    private void send(Progress peer, Message.Append append) {
        if (!links.send(peer.node, append)) {
            peer.isBlocked = true;
            return;
        }
        peer.sentCommitIndex = append.commitIndex();
        if (peer.mode == Progress.Mode.PROBE) {
            peer.isProbeInFlight = true;
        } else {
            peer.nextIndex += append.count();
        }
    }

    /** Sends the commit index alone to the nodes that have not got it with entries. */
    void sendCommitIndex() {
        for (Progress peer : List.copyOf(replicas.progress())) {
            if (lacksCommitIndex(peer)) {
                send(peer, append(peer, -1));
            }
        }
        replicas.progress().removeIf(peer -> peer.isReleased && (peer.knowsItsRemoval() || !replicas.isUp(peer.node)));
    }

    boolean hasUnsentCommitIndex() {
        return replicas.progress().stream().anyMatch(this::lacksCommitIndex);
    }

    private boolean lacksCommitIndex(Progress peer) {
        return peer.mode == Progress.Mode.STREAM
                && !peer.isBlocked
                && peer.nextIndex >= replica.firstIndex()
                && peer.sentCommitIndex < peer.visibleCommitIndex(replica.committedIndex());
    }

    /**
     * Probes the nodes that are behind and have made no progress since the last call. Returns true if any is behind.
     */
    boolean probeStalled() {
        boolean isAnyBehind = false;
        for (Progress peer : replicas.progress()) {
            if (replicas.isUp(peer.node) && peer.matchIndex < Math.min(replica.lastIndex(), peer.removalIndex)) {
                isAnyBehind = true;
                if (peer.matchIndex == peer.checkedIndex && !peer.isBlocked) {
                    probeAgain(peer);
                }
                peer.checkedIndex = peer.matchIndex;
            }
        }
        return isAnyBehind;
    }
}
