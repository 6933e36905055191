package org.gavel.protocol.explain;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * Collects the names of nodes and auctions from status reports. The name of a dead node comes from other nodes' failure
 * notices.
 */
public final class NodeNameIndex implements ElectionAccount.Names {
    private final Map<Uid, String> nodes = new HashMap<>();
    private final Map<Long, String> auctions = new HashMap<>();

    /** The names as they are shown, or null if a name has changed since they were derived. */
    private Map<Uid, String> distinct;

    public void learn(Uid node, String name) {
        if (!name.isEmpty() && !name.equals(nodes.put(node, name))) {
            distinct = null;
        }
    }

    public void learn(NodeStatus status) {
        learn(Uid.parseHex(status.uid()), status.name());
        status.perAuction().forEach(this::learnAuction);
    }

    private void learnAuction(NodeStatus status) {
        if (!status.auctionId().isEmpty()
                && status.details() != null
                && status.details().elections() != null) {
            status.details().elections().stream()
                    .filter(election -> election.group() > Links.RING_GROUP || election.group() < 0)
                    .forEach(election -> learnAuction(election.group(), status.auctionId()));
        }
    }

    public void learn(ClusterStatus status) {
        status.nodes().forEach(node -> learn(Uid.parseHex(node.uid()), node.name()));
        status.auctions().forEach(auction -> learnAuction(auction.group(), auction.auctionId()));
    }

    /** Learns the name of the node that a suspicion or a failure notice is about. */
    public void learn(TraceEvent event) {
        if (event.isFrom(TraceProtocol.HEARTBEAT) && !nodes.containsKey(event.subject())) {
            learn(event.subject(), event.peerName());
        }
    }

    public void learnAuction(long group, String auctionId) {
        auctions.put(group, auctionId);
    }

    @Override
    public String node(Uid uid) {
        if (distinct == null) {
            distinct = NodeNames.distinct(nodes);
        }
        return distinct.getOrDefault(uid, uid.shortForm());
    }

    @Override
    public String auction(long group) {
        return auctions.getOrDefault(group, "auction " + HexFormat.of().toHexDigits(group, 4));
    }
}
