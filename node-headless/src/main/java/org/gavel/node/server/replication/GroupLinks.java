package org.gavel.node.server.replication;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/** The group's way out: who is known under which address, and whose copies are lost. */
final class GroupLinks {
    /** Parties remembered by address; the longest known goes first. */
    static final int KNOWN_MAX = 1_024;

    private final Links links;
    private final long group;
    private final MessageTrace trace;
    private final GroupListener listener;
    private final Map<Uid, NodeRef> known = BoundedCollections.map(KNOWN_MAX);
    /** The copies of forgotten nodes, for ever: such a start may have been asleep, and comes back with a fresh log that counts like any other's. */
    private final Set<Long> forgottenLogs = new HashSet<>();
    /** Copies that their nodes have given up, though these may live. */
    private final Set<Long> droppedLogs = BoundedCollections.set(KNOWN_MAX);
    /** The replicas whose last promise was doubtful, by log ID. */
    private final Map<Long, Trust> doubts = BoundedCollections.map(KNOWN_MAX);

    GroupLinks(Links links, long group, MessageTrace trace, GroupListener listener) {
        this.listener = listener;
        this.links = links;
        this.group = group;
        this.trace = trace;
    }

    /** Remembers where a party receives; of two starts the newer counts. */
    void learn(NodeRef node) {
        NodeRef before = known.get(node.uid());
        if (before == null || before.incarnation() < node.incarnation()) {
            admit(node);
        }
    }

    /** This very start is the one that counts, though a newer one was heard: that was a twin, refused since, and would have the older's place for ever. */
    void admit(NodeRef node) {
        known.put(node.uid(), node);
    }

    /** That start is gone, and is written to no more; an older one that a configuration names has its place again. True if it was the newest known. */
    boolean forget(PeerId gone) {
        NodeRef found = known.get(gone.uid());
        return found != null && found.peer().equals(gone) && known.remove(gone.uid(), found);
    }

    /** The newest start known of a node. */
    NodeRef newest(NodeRef node) {
        NodeRef found = known.get(node.uid());
        return found != null && found.incarnation() > node.incarnation() ? found : node;
    }

    /** The start that a message came from, or null if its address is unknown. */
    NodeRef sender(PeerId from) {
        NodeRef found = known.get(from.uid());
        return found != null && found.incarnation() == from.incarnation() ? found : null;
    }

    /** Queues a message; false if it is not (the window is full, or the peer is down). */
    boolean send(NodeRef to, Message message) {
        boolean queued = isUp(to) && links.send(to, group, message);
        if (queued) {
            trace.sent(to, message);
        }
        return queued;
    }

    /** Tells one ring from another, and auctions apart. */
    long logNumber() {
        return links.onTheWire(group);
    }

    MessageTrace trace() {
        return trace;
    }

    boolean isUp(NodeRef node) {
        return !listener.health().isDead(node);
    }

    /** Known ended, or forgotten by the operator and not heard since. */
    boolean isGone(NodeRef node) {
        return listener.health().of(node.peer()).isGone();
    }

    void setForgotten(Collection<Long> copies) {
        forgottenLogs.addAll(copies);
    }

    void setDropped(long logId) {
        droppedLogs.add(logId);
    }

    /** Its node says what that very copy holds: the word that it was given up came late, or was of another one. False if it did not count as dropped. */
    boolean setThere(long logId) {
        return droppedLogs.remove(logId);
    }

    boolean isDropped(long logId) {
        return droppedLogs.contains(logId);
    }

    /** That very copy can be asked: its node is up, and has not given it up. A later start of that node has another memory. */
    boolean isUp(Acceptor acceptor) {
        return !isDropped(acceptor.logId()) && isUp(acceptor.node());
    }

    /** Known ended (protocol.md section 5). */
    Set<PeerId> ended() {
        return listener.health().confirmedDead();
    }

    /** Log ids of the copies that count no more by the operator's word; live. */
    Set<Long> forgottenLogs() {
        return forgottenLogs;
    }

    void setTrust(long logId, Trust trust) {
        doubts.put(logId, trust);
    }

    /** Returns the trust with which a replica has last promised. */
    Trust trustOf(long logId) {
        return doubts.getOrDefault(logId, Trust.TRUSTED);
    }

    /** A leader refills the doubtful replicas, so their earlier promises say nothing more. */
    void clearDoubts() {
        doubts.clear();
    }
}
