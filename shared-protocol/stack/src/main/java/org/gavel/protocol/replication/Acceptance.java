package org.gavel.protocol.replication;

import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/**
 * The acceptor's side of the protocol (protocol.md section 7). It promises epochs to candidates, and stores and
 * acknowledges a leader's entries. It answers only once its disk has what the answer claims.
 */
final class Acceptance {
    /** Lets this class read and change the node's role. */
    interface Roles {
        /** Returns the leader of an epoch, or null if this node does not know it. */
        Uid leaderOf(long epoch);

        /** Ends this node's own leadership or candidacy, if it has one. */
        void stepDown(long higherEpoch);

        /** Follows the leader of an epoch that is not below the promised one. Returns false if it is ignored. */
        boolean follow(long epoch, PeerId leader);

        boolean follows(long epoch, PeerId leader);

        /** Returns true for an acceptor, a member or a learner of this group. */
        boolean isInGroup(PeerId peer);

        /** Reports that a node outside the group has sent a message about another log. */
        void onStranger(PeerId peer, String description);
    }

    private final Replica replica;
    private final GroupLinks links;
    private final Host host;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final Roles roles;
    private final Refill refill;
    private final SnapshotAssembly incomingSnapshot;

    /** The snapshot that a candidate is fetching, while its link is full. */
    private SnapshotSender outgoingSnapshot;

    /** The highest index at which this log is known to match that of the current leader. */
    private long matchIndex;

    /** The leader that is owed an acknowledgement, or null. */
    private PeerId ackDueTo;

    private long ackEpoch;
    private boolean isAckScheduled;

    /** The last promise to a candidate that has reached the disk. */
    private PeerId storedPromiseTo = PeerId.UNKNOWN;

    private long storedPromiseEpoch;
    private int unstoredPromises;

    /**
     * The epoch that was promised before the last candidate's, and the last round in which that candidate has asked.
     */
    private long earlierEpoch;

    private int round;

    Acceptance(
            Replica replica,
            GroupLinks links,
            Host host,
            GroupListener listener,
            GroupSettings settings,
            Roles roles,
            Refill refill) {
        this.replica = replica;
        this.links = links;
        this.host = host;
        this.listener = listener;
        this.settings = settings;
        this.roles = roles;
        this.refill = refill;
        incomingSnapshot = new SnapshotAssembly(settings);
    }

    // ---------------------------------------------------------------- answering a candidate

    /**
     * Takes step 2 of a {@link Failover}: it promises each epoch to one candidate only, and no lower epoch afterwards.
     */
    void promise(PeerId candidate, Message.Prepare prepare) {
        long epoch = prepare.epoch();
        // A doubtful replica that refuses may follow this epoch too, or its leader would begin new ones for ever.
        refill.onAsked(prepare, candidate);
        if (!replica.knowsConfiguration() || hasBeenRemoved(candidate.uid(), prepare)) {
            refuse(candidate, epoch);
            return;
        }
        if (epoch > replica.promisedEpoch()) {
            earlierEpoch = replica.promisedEpoch();
            round = prepare.round();
            roles.stepDown(epoch);
            storePromise(epoch, candidate, () -> {
                if (isPromised(epoch, candidate)) {
                    storedPromiseEpoch = epoch;
                    storedPromiseTo = candidate;
                    sendPromise(candidate, epoch);
                }
            });
        } else if (!isPromised(epoch, candidate)) {
            refuse(candidate, epoch);
        } else if (isPromiseStored(epoch, candidate)) {
            round = prepare.round();
            sendPromise(candidate, epoch);
        }
    }

    /** Repeats the promise that a candidate may have missed, because its link was renewed. */
    void repeatPromise(PeerId candidate) {
        if (isPromiseStored(replica.promisedEpoch(), candidate) && !roles.follows(storedPromiseEpoch, candidate)) {
            sendPromise(candidate, storedPromiseEpoch);
        }
    }

    private boolean isPromiseStored(long epoch, PeerId to) {
        return storedPromiseEpoch == epoch && storedPromiseTo.equals(to);
    }

    private boolean isPromised(long epoch, PeerId to) {
        return replica.promisedEpoch() == epoch && replica.promisedTo().equals(to);
    }

    /**
     * Acknowledgements wait for the promise too. A node that forgot it in a crash could help an earlier epoch commit.
     */
    void storePromise(long epoch, PeerId to, Runnable onPromiseStored) {
        unstoredPromises++;
        replica.promise(epoch, to, () -> {
            unstoredPromises--;
            onPromiseStored.run();
            onStored();
        });
    }

    /**
     * Returns true if the candidate's replica has missed its own removal. A promise would depose the leader for a node
     * that should not lead, so the candidate gets the newest configuration instead.
     */
    private boolean hasBeenRemoved(Uid candidate, Message.Prepare prepare) {
        return replica.configurations().committed().index() > prepare.configIndex()
                && replica.configurations().all().stream().noneMatch(one -> one.contains(candidate, prepare.logId()));
    }

    private void refuse(PeerId candidate, long epoch) {
        byte[] newest = replica.knowsConfiguration()
                ? EntryBytes.ofConfigurations(List.of(replica.configurations().committed()))
                : new byte[0];
        reply(candidate, new Message.PromiseRefused(epoch, replica.promisedEpoch(), newest));
    }

    private void sendPromise(PeerId candidate, long epoch) {
        ReplicaLog log = replica.log();
        Trust trust = listener.trust();
        reply(
                candidate,
                new Message.Promise(
                        epoch,
                        replica.logId(),
                        log.lastEpoch(),
                        log.last(),
                        replica.committedIndex(),
                        log.base(),
                        listener.groupTimeMs(),
                        trust != Trust.TRUSTED,
                        trust == Trust.CONFIRMED,
                        earlierEpoch,
                        round,
                        roles.leaderOf(log.lastEpoch()),
                        EntryBytes.ofConfigurations(replica.configurations().all(), log)));
    }

    /** Sends the next part of the log to the candidate that has this node's promise, which describes that log. */
    void onFetch(PeerId from, Message.Fetch fetch) {
        if (!isPromised(fetch.epoch(), from)) {
            reply(from, new Message.Fenced(fetch.epoch(), replica.promisedEpoch()));
            return;
        }
        NodeRef candidate = links.sender(from);
        if (candidate == null || !isPromiseStored(fetch.epoch(), from)) {
            return;
        }
        ReplicaLog log = replica.log();
        long after = fetch.afterIndex();
        if (after < log.base()) {
            outgoingSnapshot = new SnapshotSender(
                    links,
                    candidate,
                    fetch.epoch(),
                    replica.committedIndex(),
                    replica.snapshot(),
                    replica.snapshotBytes(),
                    settings.snapshotPieceBytes());
            onRoom(candidate);
        } else if (after >= log.last()) {
            links.send(candidate, new Message.Fetched(fetch.epoch(), after, true, new byte[0]));
        } else {
            byte[] bytes = EntryBytes.join(log, after + 1, log.last(), settings.fetchBytesMax());
            links.send(
                    candidate,
                    new Message.Fetched(
                            fetch.epoch(),
                            after,
                            endsWith(bytes, log.entry(log.last()).bytes()),
                            bytes));
        }
    }

    private static boolean endsWith(byte[] bytes, byte[] end) {
        return bytes.length >= end.length
                && Arrays.equals(bytes, bytes.length - end.length, bytes.length, end, 0, end.length);
    }

    void onRoom(NodeRef node) {
        if (outgoingSnapshot != null && outgoingSnapshot.to().sameStart(node) && outgoingSnapshot.pump()) {
            outgoingSnapshot = null;
        }
    }

    // ---------------------------------------------------------------- following a leader

    /** Forgets how far the log matched that of the former leader. */
    void onLeaderChanged() {
        matchIndex = 0;
        ackDueTo = null;
        incomingSnapshot.clear();
        outgoingSnapshot = null;
    }

    /**
     * This is Raft's AppendEntries. The checksums are chained, so one equal checksum proves that all earlier entries
     * match.
     */
    void onAppend(PeerId from, Message.Append append) {
        ReplicaLog log = replica.log();
        long previous = append.prevIndex();
        boolean differs =
                previous >= log.base() && previous <= log.last() && log.checksumAt(previous) != append.prevChecksum();
        // The checksums before the snapshot are gone, so they cannot be compared. A new generation's leader begins at
        // the
        // end of its own log, so an append from before the snapshot shows that it lacks entries that are committed
        // here.
        boolean contradicts = differs && previous <= replica.committedIndex() && replica.knowsConfiguration()
                || previous < log.base() && isOfNewGeneration(append.epoch());
        if (contradicts && append.epoch() >= replica.promisedEpoch()) {
            onContradiction(from, previous, append.epoch());
            return;
        }
        if (!acceptLeader(from, append.epoch())) {
            return;
        }
        if (!replica.knowsConfiguration()) {
            reply(from, new Message.Mismatch(append.epoch(), -1, -1));
            return;
        }
        if (previous > log.last() || differs) {
            sendMismatch(from, append.epoch());
            return;
        }
        try {
            appendEntries(from, append);
        } catch (MalformedException e) {
            listener.onCorruption("an append of epoch " + append.epoch() + " cannot be read: " + e.getMessage());
            sendMismatch(from, append.epoch());
        }
        commitTo(Math.min(append.commitIndex(), matchIndex));
        scheduleAck(from, append.epoch());
    }

    /** Returns true if this node follows that leader. Otherwise it replies with the reason. */
    private boolean acceptLeader(PeerId leader, long epoch) {
        if (epoch < replica.promisedEpoch()) {
            reply(leader, new Message.Fenced(epoch, replica.promisedEpoch()));
            return false;
        }
        if (!refill.mayFollow(epoch, leader)) {
            reply(leader, new Message.Doubtful(epoch, refill.nonce()));
            return false;
        }
        return roles.follow(epoch, leader);
    }

    /** Appends the entries that this log lacks, in place of any that conflict. It stops at the first wrong checksum. */
    private void appendEntries(PeerId from, Message.Append append) throws MalformedException {
        ReplicaLog log = replica.log();
        long index = append.prevIndex();
        matchIndex = Math.max(matchIndex, index);
        for (LogEntry entry : EntryBytes.read(append.bytes())) {
            index++;
            if (entry.index() != index || entry.epoch() > append.epoch()) {
                throw new MalformedException("found entry " + entry + " where index " + index + " was expected");
            }
            boolean isNew = index > log.base() && (index > log.last() || log.checksumAt(index) != entry.checksum());
            if (isNew && !entry.follows(log.checksumAt(index - 1))) {
                listener.onCorruption("entry " + entry + " does not match its checksum and is not acknowledged");
                sendMismatch(from, append.epoch());
                return;
            }
            if (isNew && index <= replica.committedIndex()) {
                onContradiction(from, index, append.epoch());
                return;
            }
            if (isNew) {
                replaceFrom(entry);
            }
            matchIndex = Math.max(matchIndex, index);
        }
    }

    private void replaceFrom(LogEntry entry) throws MalformedException {
        long index = entry.index();
        if (index <= replica.lastIndex()) {
            if (replica.log().epochAt(index) == entry.epoch()) {
                listener.onCorruption("entry " + entry + " differs from the local entry with the same epoch and index");
            }
            replica.truncateFrom(index);
            matchIndex = Math.min(matchIndex, index - 1);
        }
        replica.append(entry);
    }

    /**
     * The leader is waiting for the acknowledgement, so applying comes second. A configuration is applied at once,
     * because the leader assumes that a node knows of its commit if it acknowledges a later entry.
     */
    private void commitTo(long index) {
        if (settings.isPaced() && !replica.configurations().isPending()) {
            host.afterFlush(() -> replica.commitTo(index));
        } else {
            replica.commitTo(index);
        }
    }

    /**
     * Handles a leader whose log contradicts a committed entry. That is legitimate in a new generation, which an
     * operator has started without this replica. A stranger may be leading another log with the same group number,
     * unless disks may have been rolled back: it can then be a voter of a history that this replica does not know.
     */
    private void onContradiction(PeerId from, long index, long epoch) {
        String description =
                "entry " + index + " is committed on this node but differs at the leader of epoch " + epoch;
        if (isOfNewGeneration(epoch)) {
            listener.onOverruled();
        } else if (roles.isInGroup(from) || listener.expectsRollbacks()) {
            throw new InvariantViolation(InvariantViolation.COMMITTED_AGREE, description);
        } else {
            roles.onStranger(from, description);
        }
    }

    private boolean isOfNewGeneration(long epoch) {
        return EpochGeneration.isHigher(epoch, replica.log().epochAt(replica.committedIndex()));
    }

    void onSnapshotPiece(PeerId from, Message.SnapshotPiece piece) {
        // A leader always sends an append first, so any other sender is answering a fetch of an abandoned failover.
        boolean isLateAnswer = piece.epoch() >= replica.promisedEpoch() && !roles.follows(piece.epoch(), from);
        if (isLateAnswer || !acceptLeader(from, piece.epoch())) {
            return;
        }
        try {
            SnapshotImage image = incomingSnapshot.add(from, piece);
            if (image != null) {
                replica.install(image);
                matchIndex = Math.max(matchIndex, image.index());
                scheduleAck(from, piece.epoch());
            }
        } catch (MalformedException e) {
            listener.onCorruption("a snapshot from " + from + " was discarded: " + e.getMessage());
        }
    }

    private void sendMismatch(PeerId leader, long epoch) {
        reply(leader, new Message.Mismatch(epoch, replica.committedIndex(), replica.lastIndex()));
    }

    // ---------------------------------------------------------------- acknowledging

    /** All appends of one event-loop iteration share one fsync and one acknowledgement. */
    private void scheduleAck(PeerId leader, long epoch) {
        ackDueTo = leader;
        ackEpoch = epoch;
        if (!isAckScheduled) {
            isAckScheduled = true;
            host.atEndOfPass(this::flush);
        }
    }

    private void flush() {
        isAckScheduled = false;
        replica.flush();
        if (replica.storedIndex() >= matchIndex) {
            onStored(); // Nothing was written, so the store will not call back.
        }
    }

    /**
     * Acknowledges the entries that both match the leader's log and are on disk, unless a higher epoch has been
     * promised.
     */
    void onStored() {
        if (ackDueTo == null || unstoredPromises > 0) {
            return;
        }
        long index = Math.min(matchIndex, replica.storedIndex());
        PeerId leader = ackDueTo;
        if (index >= matchIndex) {
            ackDueTo = null;
        }
        if (ackEpoch == replica.promisedEpoch()) {
            reply(leader, new Message.Held(ackEpoch, index, replica.logId()));
        }
    }

    private void reply(PeerId to, Message message) {
        NodeRef node = links.sender(to);
        if (node != null) {
            links.send(node, message);
        }
    }
}
