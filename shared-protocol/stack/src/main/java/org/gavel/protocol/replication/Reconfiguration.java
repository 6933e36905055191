package org.gavel.protocol.replication;

import java.util.List;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;

/**
 * Changes the acceptors, on the leader (protocol.md section 7, "Changing voters"). A change has four stages:
 *
 * <ol>
 *   <li>{@link #begin} makes new commands wait, so that the new acceptors can get the last entries.
 *   <li>{@link #appendIfReady} appends the configuration entry once they have the whole log.
 *   <li>The old acceptors commit that entry. Commands then continue, and the new acceptors count
 *       ({@link #onCommitted}).
 *   <li>{@link #releaseRemovedAcceptors} ends the time in which the commit is withheld from the removed ones, and
 *       {@link #isDoneWithout} allows the caller to let them discard their logs.
 * </ol>
 */
final class Reconfiguration {
    private final long epoch;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final LogSender sender;
    private final Quorum quorum;
    private final GroupSettings settings;

    /** The configuration that is waiting for its new acceptors, or null. It has no index or epoch yet. */
    private Configuration waiting;

    /** Every entry after this index was sent with the news that the current configuration is committed. */
    private long unannouncedIndex;

    Reconfiguration(
            long epoch,
            Replica replica,
            ReplicaTable replicas,
            LogSender sender,
            Quorum quorum,
            GroupSettings settings) {
        this.epoch = epoch;
        this.replica = replica;
        this.replicas = replicas;
        this.sender = sender;
        this.quorum = quorum;
        this.settings = settings;
        unannouncedIndex = replica.lastIndex();
    }

    /** Returns true if no command may be appended. */
    boolean isBlocking() {
        return isWaiting() || replica.configurations().isPending();
    }

    boolean isWaiting() {
        return waiting != null;
    }

    /** Returns false, and changes nothing, if another change is in progress or a new acceptor is far behind. */
    boolean begin(List<Acceptor> acceptors, String payload) {
        if (isBlocking() || acceptors.isEmpty() || !haveCaughtUp(acceptors, settings.nearlyThereEntries())) {
            return false;
        }
        waiting = new Configuration(0, 0, acceptors, payload);
        appendIfReady();
        return true;
    }

    /** Returns true if it has appended the configuration entry. */
    boolean appendIfReady() {
        if (waiting == null || !haveCaughtUp(waiting.acceptors(), 0)) {
            return false;
        }
        byte[] body = waiting.body();
        waiting = null;
        replica.sequence(epoch, 0, LogEntry.Kind.CONFIG, Uid.NOBODY, 0, 0, 0, body);
        sender.updateRecipients();
        return true;
    }

    private boolean haveCaughtUp(List<Acceptor> acceptors, long lagMax) {
        return acceptors.stream()
                .filter(one ->
                        !replica.configurations().latest().contains(one.node().uid(), one.logId()))
                .mapToLong(replicas::matchIndex)
                .allMatch(index -> index >= 0 && replica.lastIndex() - index <= lagMax);
    }

    void cancel() {
        waiting = null;
    }

    /** Sends each acceptor that has left the group nothing after the entry that removes it. */
    void onCommitted(Configuration before) {
        unannouncedIndex = replica.lastIndex();
        for (Acceptor acceptor : before.acceptors()) {
            Progress peer = replicas.progress(acceptor.node().uid());
            if (peer != null && !replicas.contains(acceptor.node().uid()) && replicas.isUp(peer.node)) {
                peer.removalIndex = replica.configurations().committed().index();
            }
        }
    }

    /** Until a quorum knows of the change, a candidate may start from the old configuration, and need its acceptors. */
    void releaseRemovedAcceptors() {
        if (isKnownToQuorum()) {
            replicas.progress().forEach(peer -> peer.isReleased |= peer.isRemoved());
        }
    }

    /** Returns true if a quorum of the current acceptors knows that their configuration is committed. */
    boolean isKnownToQuorum() {
        return replica.committedIndex() > unannouncedIndex;
    }

    /** Returns how many of the current acceptors know that. */
    int informedAcceptors() {
        return (int) replica.configurations().committed().acceptors().stream()
                .filter(acceptor -> replicas.matchIndex(acceptor) > unannouncedIndex)
                .count();
    }

    /** Returns true if no candidate can need the log or the promise of that incarnation any more. */
    boolean isDoneWithout(NodeRef node) {
        Configuration current = replica.configurations().committed();
        return isKnownToQuorum()
                && replicas.acceptors().noneMatch(acceptor -> acceptor.node().sameStart(node))
                && quorum.isReached(current.acceptors(), acceptor -> replicas.matchIndex(acceptor) >= current.index());
    }
}
