package org.gavel.protocol.heartbeat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Message;

/** Sends the probes of verifications and knows which are under way. */
final class Prober {
    /** Several rounds of probes to every member of the largest ring. The oldest is forgotten first. */
    private static final int CALLS_MAX = 1_024;

    private record Call(PeerId target, Runnable onAnswer) { }

    private final Uid self;
    private final Host host;
    private final Links links;
    /** True for one who is itself in doubt and so is no help. */
    private final Predicate<NodeRef> doubtful;
    /** At most four per verification and round, gone with it. */
    private final Map<Long, Watched> underWay = new LinkedHashMap<>();
    private final Map<Long, Call> calls = BoundedCollections.map(CALLS_MAX);
    private final Map<PeerId, Long> probedAgainMs = BoundedCollections.map(CALLS_MAX);
    private List<NodeRef> helpers = List.of();

    Prober(Uid self, Host host, Links links, Predicate<NodeRef> doubtful) {
        this.self = self;
        this.host = host;
        this.links = links;
        this.doubtful = doubtful;
    }

    void helpers(List<NodeRef> members) {
        helpers = List.copyOf(members);
    }

    /** Who is being asked with this nonce, or null. */
    Watched asked(long nonce) {
        return underWay.get(nonce);
    }

    void probe(Watched peer, Verification v, Verification.Kind kind) {
        boolean direct = kind == Verification.Kind.DIRECT;
        NodeRef helper = direct ? null : helperFor(peer, v);
        if (!direct && helper == null) {
            return;
        }
        long nonce = host.random();
        v.nonces.add(nonce);
        underWay.put(nonce, peer);
        if (direct) {
            send(peer.peer, nonce);
        } else {
            v.indirectSent++;
            links.sendUnreliable(helper, Links.NODE_GROUP, new Message.ProbeRequest(nonce, peer.peer));
        }
        if (v.reported && host.tracingMessages() && v.probesTraced++ < FailureDetector.TRACED_PROBES_MAX) {
            trace(direct ? TraceKind.PROBED : TraceKind.PROBE_REQUESTED, peer.peer, direct ? "probes " + peer.peer : "asks " + helper + " to probe " + peer.peer);
        }
    }

    /** A probe is not evidence of a failure, so it is not traced under "heartbeat" with the suspicions and verdicts. */
    private void trace(TraceKind kind, NodeRef suspect, String sentence) {
        host.trace(new TraceEvent(host.wallClockMs(), self, "probe", kind.word(), Links.NODE_GROUP, suspect.uid(), sentence));
    }

    /** Asks the witnesses whether they cannot reach the peer either. */
    void ask(List<NodeRef> witnesses, Watched peer, Verification v) {
        if (underWay.put(v.poll.nonce, peer) == null) {
            v.nonces.add(v.poll.nonce);
        }
        Message question = new Message.Overdue(v.poll.nonce, peer.peer, v.why);
        witnesses.stream().filter(witness -> !v.poll.hasAgreed(witness)).forEach(witness -> links.sendUnreliable(witness, Links.NODE_GROUP, question));
    }

    /** A probe outside of any verification: its answer counts as a message heard. */
    void probeOnce(Watched peer) {
        send(peer.peer, host.random());
    }

    /** Probes a node that was declared dead and is sending again, unless it was probed a moment ago. */
    void probeAgain(NodeRef node) {
        Long lastMs = probedAgainMs.get(node.peer());
        if (lastMs == null || host.nowMs() - lastMs >= Watched.HINTS_QUIET_MS) {
            probedAgainMs.put(node.peer(), host.nowMs());
            send(node, host.random());
        }
    }

    /** Sends one probe whose answer a role waits for. */
    void call(NodeRef node, Runnable onAnswer) {
        long nonce = host.random();
        calls.put(nonce, new Call(node.peer(), onAnswer));
        send(node, nonce);
    }

    /** Returns true if the reply belongs to a {@link #call}. */
    boolean onReply(Message.ProbeReply reply) {
        Call call = calls.remove(reply.nonce());
        if (call != null && call.target().equals(reply.target())) {
            call.onAnswer().run();
        }
        return call != null;
    }

    void forget(Verification v) {
        v.nonces.forEach(underWay::remove);
    }

    private void send(NodeRef node, long nonce) {
        links.sendUnreliable(links.current(node).address(), PeerId.UNKNOWN, Links.NODE_GROUP, new Message.Probe(nonce, node.peer()));
    }

    /** Another helper for each probe, from one on that depends on the case; null if there is none. */
    private NodeRef helperFor(Watched peer, Verification v) {
        int from = (int) Math.floorMod(v.beganMs + peer.peer.uid().value(), (long) Math.max(1, helpers.size())) + v.indirectSent;
        for (int i = 0; i < helpers.size(); i++) {
            NodeRef helper = helpers.get((from + i) % helpers.size());
            if (!helper.uid().equals(peer.peer.uid()) && !doubtful.test(helper)) {
                return helper;
            }
        }
        return null;
    }
}
