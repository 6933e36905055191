package org.gavel.node.server.context;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.heartbeat.HintKind;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;

/** Whom this node's duties make it watch: brings the detector and the crash hints in line with what is wanted now. */
public final class Watchlist {
    private static final String REASON = "duty";

    private final FailureDetector detector;
    private final Links links;
    private final Host host;
    private final Map<PeerId, NodeRef> watched = new LinkedHashMap<>();

    public Watchlist(FailureDetector detector, Links links, Host host) {
        this.detector = detector;
        this.links = links;
        this.host = host;
    }

    /** Watches exactly these from now on; of two starts of one node the older, until that is found dead: that there is a later one proves nothing. */
    public void set(Iterable<NodeRef> wanted) {
        Map<Uid, NodeRef> older = new LinkedHashMap<>();
        wanted.forEach(n -> older.merge(n.uid(), n, (one, other) -> one.incarnation() < other.incarnation() ? one : other));
        Map<PeerId, NodeRef> next = new LinkedHashMap<>();
        older.values().forEach(n -> next.put(n.peer(), n));
        for (NodeRef old : List.copyOf(watched.values())) {
            if (!next.containsKey(old.peer())) {
                watched.remove(old.peer());
                detector.forget(old, REASON);
                links.unwatch(old);
            }
        }
        for (NodeRef node : next.values()) {
            detector.monitor(node, REASON); // again, too: while a later start of its uid was watched, it could not be
            if (watched.putIfAbsent(node.peer(), node) == null) {
                links.watch(node);
            }
        }
    }

    /** Probes a watched node at once, because something that it should have sent is overdue. */
    public void doubt(NodeRef node, HintKind why) {
        detector.hint(node.peer(), why);
    }

    /** A verdict was given on this start, and stands. */
    public boolean isDead(NodeRef node) {
        return detector.isDead(node.peer());
    }

    /** See {@link FailureDetector#hasCrashed}. */
    public boolean hasCrashed(NodeRef node) {
        return detector.hasCrashed(node.peer());
    }

    /** See {@link FailureDetector#presumedDeadAlone}. */
    public Optional<NodeRef> presumedDeadAlone(Uid uid, Predicate<Set<PeerId>> areEnough) {
        return detector.presumedDeadAlone(uid, areEnough);
    }

    /** See {@link FailureDetector#graceMs}. */
    public long graceMs() {
        return detector.graceMs();
    }

    /** See {@link FailureDetector#probe}. */
    public void probe(NodeRef node, Runnable onAnswer) {
        detector.probe(node, onAnswer);
    }

    /** Verified just now: nobody to give a new duty to. */
    public boolean isDoubted(NodeRef node) {
        return detector.isSuspected(node.uid());
    }

    public boolean hasHeard(NodeRef node) {
        return detector.hasHeard(node.uid());
    }

    public List<NodeRef> nodes() {
        return new ArrayList<>(watched.values());
    }

    /** Age in ms of the last message of a watched party; -1 if it is not watched. */
    public long lastHeardAgoMs(Uid uid) {
        long at = detector.lastHeardMs(uid);
        return at < 0 ? -1 : Math.max(0, host.nowMs() - at);
    }
}
