package org.gavel.protocol.heartbeat;

import java.util.List;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/** Sends the probes of one round (protocol.md section 5, rule 2). */
final class Prober {
    private final Uid self;
    private final Host host;
    private final Links links;
    private final PeerTable table;
    private long probedAllMs = Peer.NEVER;

    Prober(Uid self, Host host, Links links, PeerTable table) {
        this.self = self;
        this.host = host;
        this.links = links;
        this.table = table;
    }

    /** Probes the peer directly, and through this many other members. */
    void probe(Peer peer, boolean isFirst, int relayed) {
        peer.lastProbeMs = host.nowMs();
        peer.firstProbeMs = isFirst ? host.nowMs() : peer.firstProbeMs;

        for (int i = 0; i < Math.max(1, relayed); i++) {
            // Whichever node has that address now may reply.
            links.sendUnreliable(
                    links.current(peer.node).address(),
                    PeerId.UNKNOWN,
                    Links.NODE_GROUP,
                    new Message.Probe(isFirst ? ~peer.nonce : peer.nonce, peer.node.peer()));
            trace(TraceKind.PROBED, peer, null);
        }
        List<NodeRef> helpers = relayed == 0 ? List.of() : table.responsive(table.members());
        for (int i = 0; i < Math.min(relayed, helpers.size()); i++) {
            NodeRef helper = helpers.get(Math.floorMod(peer.nonce + peer.suspicion.probesRelayed++, helpers.size()));
            links.sendUnreliable(helper, Links.NODE_GROUP, new Message.ProbeRequest(peer.nonce, peer.node));
            trace(TraceKind.PROBE_REQUESTED, peer, helper);
        }
    }

    void probeUnlessJustProbed(Peer peer) {
        if (host.nowMs() - peer.lastProbeMs >= Waits.ROUND_MS_MIN) {
            probe(peer, false, 0);
        }
    }

    /**
     * Handles a dead peer's message. If most monitored peers are missing, the network has probably returned for them
     * too.
     */
    void probeAllAfterOutage(long pauseMs) {
        if (host.nowMs() - probedAllMs >= pauseMs) {
            probedAllMs = host.nowMs();
            List<Peer> missing = table.rows(
                    row -> table.isMember(row) && row.health != Health.ALIVE && row.health != Health.CONFIRMED_DEAD);
            if (2 * missing.stream().filter(row -> row.monitored).count()
                    > table.monitored().size()) {
                missing.forEach(this::probeUnlessJustProbed);
            }
        }
    }

    /** A probe is not evidence of a failure, so it is not traced under "heartbeat" with the suspicions and verdicts. */
    private void trace(TraceKind kind, Peer peer, NodeRef helper) {
        if (peer.health == Health.SUSPECTED
                && host.tracingMessages()
                && peer.suspicion.probesTraced++ < FailureDetector.TRACED_PROBES_MAX) {
            String sentence = (helper == null ? "probes " : "asks " + helper + " to probe ") + peer.node;
            host.trace(TraceEvent.of(
                    host.wallClockMs(),
                    self,
                    TraceProtocol.PROBE.word(),
                    kind.word(),
                    Links.NODE_GROUP,
                    peer.node.uid(),
                    sentence));
        }
    }
}
