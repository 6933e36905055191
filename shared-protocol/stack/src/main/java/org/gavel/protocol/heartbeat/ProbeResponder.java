package org.gavel.protocol.heartbeat;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/**
 * What a node does for the verifications of others: answers for itself, and probes for those who cannot reach a third one. That one's answer goes back to who asked, under
 * the nonce that it chose.
 */
final class ProbeResponder {
    /** Four requests from each of 64 members; beyond, the oldest is forgotten, which costs its asker one of several probes. */
    static final int RELAYS_MAX = 256;

    private record Relay(Address asker, PeerId askerId, long askersNonce) { }

    private final PeerId self;
    private final Host host;
    private final Links links;
    private final Map<Long, Relay> byNonce = new LinkedHashMap<>();
    /** The relayed probes that have provoked no crash hint yet, by their nonces, with their targets. */
    private final Map<Long, PeerId> targets = BoundedCollections.map(RELAYS_MAX);

    ProbeResponder(PeerId self, Host host, Links links) {
        this.self = self;
        this.host = host;
        this.links = links;
    }

    /** Answers with who is here: whoever asked for another start learns that it is gone from this address. */
    void onProbe(PeerId from, Address address, Message.Probe probe) {
        links.sendUnreliable(address, from, Links.NODE_GROUP, new Message.ProbeReply(probe.nonce(), self));
    }

    void onRequest(PeerId from, Address address, Message.ProbeRequest request) {
        NodeRef target = request.target();
        long nonce = host.random();
        byNonce.put(nonce, new Relay(address, from, request.nonce()));
        targets.put(nonce, target.peer());
        if (byNonce.size() > RELAYS_MAX) {
            Iterator<Long> oldest = byNonce.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        links.sendUnreliable(links.current(target).address(), PeerId.UNKNOWN, Links.NODE_GROUP, new Message.Probe(nonce, target.peer()));
    }

    /** Tells those for whom this node is probing a peer that its port is closed. The complement of their nonce sets that apart from a witness's agreement. */
    void onPortClosed(PeerId target) {
        targets.entrySet().stream().filter(probe -> probe.getValue().equals(target)).map(probe -> byNonce.get(probe.getKey())).filter(Objects::nonNull)
            .forEach(relay -> links.sendUnreliable(relay.asker(), relay.askerId(), Links.NODE_GROUP, new Message.Unreachable(~relay.askersNonce())));
        targets.values().removeIf(target::equals);
    }

    /** True if the reply was for another member. */
    boolean onReply(Message.ProbeReply reply) {
        Relay relay = byNonce.remove(reply.nonce());
        if (relay == null) {
            return false;
        }
        links.sendUnreliable(relay.asker(), relay.askerId(), Links.NODE_GROUP, new Message.ProbeReply(relay.askersNonce(), reply.target()));
        return true;
    }
}
