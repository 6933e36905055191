package org.gavel.protocol.replication;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/**
 * Describes the log that an acceptor had when it promised.
 *
 * @param timeMs the group's clock, as the acceptor last heard it from the leader of its last entry
 * @param earlierEpoch the epoch that the acceptor had promised before
 * @param configurations the newest one that it knows to be committed, and all later ones
 * @param encoded those configurations as they arrived, one character for each byte; null for the candidate's own log
 */
record PromisedLog(
        NodeRef node,
        long logId,
        long lastEpoch,
        long lastIndex,
        long commitIndex,
        long timeMs,
        Trust trust,
        long earlierEpoch,
        List<Configuration> configurations,
        String encoded) {
    /** Reads a promise. Most promises list the same configurations, and those of a large ring take long to parse. */
    static PromisedLog of(NodeRef node, Message.Promise promise, Collection<PromisedLog> earlier)
            throws MalformedException {
        String encoded = new String(promise.bytes(), StandardCharsets.ISO_8859_1);
        PromisedLog alike = earlier.stream()
                .filter(other -> encoded.equals(other.encoded))
                .findFirst()
                .orElse(null);
        return new PromisedLog(
                node,
                promise.logId(),
                promise.lastEpoch(),
                promise.lastIndex(),
                promise.commitIndex(),
                promise.timeMs(),
                promise.trust(),
                promise.earlierEpoch(),
                alike == null ? EntryBytes.configurations(promise.bytes()) : alike.configurations,
                encoded);
    }

    /** Compares logs as Raft does. The longer log may be that of a deposed leader, so the epoch comes first. */
    boolean isMoreUpToDateThan(PromisedLog other) {
        return lastEpoch != other.lastEpoch ? lastEpoch > other.lastEpoch : lastIndex > other.lastIndex;
    }

    boolean isRepeatedBy(Message.Promise promise) {
        return logId == promise.logId()
                && lastEpoch == promise.lastEpoch()
                && lastIndex == promise.lastIndex()
                && trust == promise.trust();
    }

    boolean contains(Configuration change) {
        return configurations.stream().anyMatch(one -> one.index() == change.index() && one.epoch() == change.epoch());
    }
}
