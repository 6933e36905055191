package org.gavel.node.server.api;

import java.util.List;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;
import org.gavel.protocol.wire.Message;

/**
 * Stands in for a node that was killed and is kept down, so that it can be restarted from another machine. It answers
 * fault consoles only. The node's supervisor runs it on a port of its own, so the node's port stays closed.
 */
public final class DownedNode implements LinkListener {
    /** The stand-in tells the cluster of itself this often. */
    static final long ANNOUNCE_MS = 1_000;

    /** The restart waits this long, so that the acknowledgement leaves first. */
    private static final long RESTART_DELAY_MS = 60;

    private final Host host;
    private final NodeRef self;
    private final LinkLayer links;
    /** This has another ID, because the nodes would take a datagram under the node's own for its next incarnation. */
    private final LinkLayer herald;

    private long untilMs;
    private final Runnable restart;

    /** Creates the stand-in, which calls {@code restart} if a console asks for it. */
    public DownedNode(Host host, String cluster, Uid uid, String name, long forMs, Runnable restart) {
        this.host = host;
        this.restart = restart;
        self = new NodeRef(uid, host.wallClockMs(), host.address(), name, ProcessIdentity.UNKNOWN);
        untilMs = host.nowMs() + forMs;
        links = new LinkLayer(host, self, cluster, this);
        links.impair(List.of(InjectedFault.of(Kind.ISOLATE, forMs)));
        herald = new LinkLayer(
                host,
                new NodeRef(
                        new Uid(host.random() | 1),
                        host.wallClockMs(),
                        host.address(),
                        "supervisor",
                        ProcessIdentity.UNKNOWN),
                cluster,
                this);
    }

    /** Announces the node until it is restarted. Call it once, on the host's thread. */
    public void announce() {
        if (host.nowMs() < untilMs) {
            herald.broadcast(Links.NODE_GROUP, new Message.KeptDown(links.current(self), untilMs - host.nowMs()));
            host.schedule(ANNOUNCE_MS, this::announce);
        }
    }

    public DatagramReceiver receiver() {
        return links;
    }

    @Override
    public void onMessage(PeerId from, Address address, long group, Message message) {
        NodeRef console = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
        if (message instanceof Message.FaultSurvey survey) {
            InjectedFault down = InjectedFault.of(Kind.KEEP_DOWN, Math.max(1, untilMs - host.nowMs()));
            links.sendUnreliable(
                    console,
                    Links.NODE_GROUP,
                    new Message.FaultSurveyReply(survey.nonce(), links.current(self), true, List.of(down), List.of()));
        } else if (message instanceof Message.Fault command) {
            boolean heals = command.fault().equals(Kind.HEAL.word());
            String refusal = heals ? "" : self.name() + " is down; restart it first";
            links.send(console, Links.NODE_GROUP, new Message.FaultReply(command.requestId(), heals, refusal));
            if (heals) {
                untilMs = host.nowMs();
                herald.broadcast(Links.NODE_GROUP, new Message.KeptDown(links.current(self), 0));
                links.impair(List.of()); // The other nodes must hear which operator has asked.
                host.atEndOfPass(() -> host.schedule(RESTART_DELAY_MS, restart));
            }
        }
    }
}
