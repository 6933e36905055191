package org.gavel.node.server.api;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.client.status.KeptDownNode;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/** Remembers which nodes are kept down, for as long as their supervisors keep saying so. */
public final class KeptDownNodes {
    private static final long VALID_MS = 3 * DownedNode.ANNOUNCE_MS + DownedNode.ANNOUNCE_MS / 2;
    private static final int NODES_MAX = 256;

    private record Heard(Message.KeptDown news, long atMs) {}

    private final Host host;
    private final Map<Uid, Heard> nodes = BoundedCollections.map(NODES_MAX);

    KeptDownNodes(Host host) {
        this.host = host;
    }

    public void onKeptDown(Message.KeptDown news) {
        nodes.put(news.node().uid(), new Heard(news, host.nowMs()));
    }

    boolean contains(Uid node) {
        Heard heard = nodes.get(node);
        return heard != null && host.nowMs() - heard.atMs < Math.min(VALID_MS, heard.news.forMs());
    }

    List<KeptDownNode> all() {
        return List.copyOf(nodes.keySet()).stream()
                .filter(this::contains)
                .sorted()
                .map(nodes::get)
                .map(this::describe)
                .toList();
    }

    private KeptDownNode describe(Heard heard) {
        NodeRef node = heard.news.node();
        return new KeptDownNode(
                node.uid().toString(),
                node.name(),
                node.address().toString(),
                heard.news.forMs() - (host.nowMs() - heard.atMs));
    }
}
