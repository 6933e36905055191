package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Watches a whole cluster from outside (protocol.md section 11): finds its nodes by {@code Lookup}, {@code Announce} and {@code Hello},
 * subscribes to each and renews while it is heard. Single-threaded on its host. A host that hears broadcasts finds nodes even before they
 * are members of a ring.
 */
public final class ClusterWatcher {
    /** Nodes watched at once: a cluster has up to 100, and some may restart meanwhile. */
    public static final int NODES_MAX = 256;
    /** A subscription lasts so long without renewal. */
    public static final long LEASE_MS = 10_000;
    public static final long RENEW_MS = 3_000;
    /** Pause between two lookups while nodes are being found, and after. */
    public static final long SEARCH_MS = 250;
    public static final long REFRESH_MS = 1_000;
    /** A lost node is not taken in again for so long on the mere word of others, who may not have noticed yet. */
    private static final long LOST_MS = 4_000;

    private static final class Watched {
        private final RemoteClock clock = new RemoteClock();
        /** Its address when it was found. Crash hints may still concern this one after it has restarted on another port. */
        private final Address foundAt;
        private NodeRef node;
        private long heardMs;
        private long subscribedMs;

        private Watched(NodeRef node, long nowMs) {
            this.node = node;
            foundAt = node.address();
            heardMs = nowMs;
            subscribedMs = nowMs;
        }
    }

    /** When a node was lost, and at which address. */
    private record Loss(long atMs, Address address) { }

    private final Host host;
    private final Links links;
    private final PeerId self;
    private final WatchListener listener;
    private final boolean traces;
    private final Map<PeerId, Watched> nodes = new LinkedHashMap<>();
    private final Map<PeerId, Loss> losses = new LinkedHashMap<>();
    /** The nodes that fell silent. They are probed, because nobody names a node that has been evicted and cannot rejoin. */
    private final Map<PeerId, NodeRef> silent = BoundedCollections.map(NODES_MAX);
    private final HistoryFetcher memories;
    private Host.Cancellable next;
    /** Numbers lookups one by one: an answer names a few members only, and with the next number the next few. */
    private long lookups;
    /** Who answered last: the INM, or who stands in for it. */
    private NodeRef answerer;
    /** The last answers named a node that was not known: others may follow, they are asked for at once. */
    private boolean fresh;
    private boolean recalls;
    private boolean closed;

    /** @param traces events too, not only statuses */
    public ClusterWatcher(Host host, AuctionClient.LinksFactory factory, WatchListener listener, boolean traces) {
        NodeRef here = new NodeRef(new Uid(host.random() | 1), host.wallClockMs(), host.address(), "watcher", ProcessIdentity.UNKNOWN);
        this.host = host;
        this.self = here.peer();
        this.listener = listener;
        this.traces = traces;
        this.links = factory.create(here, new Incoming());
        this.lookups = host.random();
        this.memories = new HistoryFetcher(host, links, this::onMemory);
    }

    /** Starts to look for nodes, and goes on for ever. */
    public void start() {
        beat();
    }

    /** Asks each node once, now and as soon as it is found, for what it remembers of before: it comes by {@link WatchListener#onMemory}. */
    public void recall() {
        recalls = true;
        nodes.values().stream().filter(watched -> watched.clock.isKnown()).forEach(watched -> memories.call(watched.node));
    }

    /** Ends all subscriptions. */
    public void close() {
        closed = true;
        if (next != null) {
            next.cancel();
        }
        for (Watched watched : nodes.values()) {
            links.send(watched.node, Links.NODE_GROUP, new Message.Subscribe(0, false));
            links.unwatch(watched.node);
        }
        nodes.clear();
    }

    /** The nodes that are heard at present. */
    public List<NodeRef> nodes() {
        return nodes.values().stream().map(w -> w.node).toList();
    }

    private void beat() {
        // The same number until somebody is found: a seed passes on only what it hears again.
        Message lookup = new Message.Lookup(nodes.isEmpty() ? lookups : ++lookups, null);
        links.broadcast(Links.NODE_GROUP, lookup);
        if (answerer != null && nodes.containsKey(answerer.peer())) {
            links.sendUnreliable(answerer, Links.NODE_GROUP, lookup); // the broadcast may reach seeds only, who answer nothing
        }
        long now = host.nowMs();
        for (Watched watched : new ArrayList<>(nodes.values())) {
            if (now - watched.heardMs > LEASE_MS) {
                loseSilent(watched.node.peer(), "no response for " + LEASE_MS / 1_000 + " s");
            } else if (now - watched.subscribedMs >= RENEW_MS) {
                subscribe(watched);
            }
        }
        losses.values().removeIf(loss -> now - loss.atMs() > LOST_MS);
        silent.forEach((peer, node) -> links.sendUnreliable(node, Links.NODE_GROUP, new Message.Probe(lookups, peer)));
        memories.retryOverdue();
        next = host.schedule(nodes.isEmpty() || fresh ? SEARCH_MS : REFRESH_MS, this::beat);
        fresh = false;
    }

    private void subscribe(Watched watched) {
        watched.subscribedMs = host.nowMs();
        watched.clock.onSubscribed(host.wallClockMs());
        links.send(watched.node, Links.NODE_GROUP, new Message.Subscribe(LEASE_MS, traces));
    }

    private void found(NodeRef node) {
        PeerId peer = node.peer();
        Watched known = nodes.get(peer);
        // A node that restarts from its disk keeps its incarnation. Only its new address shows that it has forgotten the subscription.
        boolean lost = losses.containsKey(peer) && losses.get(peer).address().equals(node.address());
        if (known != null) {
            boolean moved = !known.node.address().equals(node.address());
            known.node = node;
            if (moved && !closed) {
                subscribe(known);
            }
        } else if (!closed && !lost && nodes.size() < NODES_MAX) {
            Watched watched = new Watched(node, host.nowMs());
            nodes.put(peer, watched);
            silent.keySet().removeIf(former -> former.uid().equals(peer.uid()));
            fresh = true;
            links.watch(node);
            subscribe(watched);
        }
    }

    private void onMemory(PeerId peer, List<TraceEvent> events) {
        Watched watched = nodes.get(peer);
        listener.onMemory(watched.node, events.stream().map(watched.clock::toLocalTime).toList());
    }

    private void loseSilent(PeerId peer, String why) {
        if (nodes.containsKey(peer)) {
            silent.put(peer, nodes.get(peer).node);
        }
        lose(peer, why);
    }

    private void lose(PeerId peer, String why) {
        memories.onLost(peer);
        Watched watched = nodes.remove(peer);
        if (watched != null) {
            losses.put(peer, new Loss(host.nowMs(), links.current(watched.node).address()));
            links.unwatch(watched.node);
            links.close(watched.node);
            listener.onLost(watched.node, why);
        }
    }

    private void onLookupReply(Message.LookupReply reply) {
        answerer = reply.answerer();
        reply.servers().forEach(this::found);
        found(reply.answerer());
    }

    /** What a node of another version says may not be readable here; then it is counted, and nothing else is lost. */
    private void read(PeerId from, Message message) {
        Watched watched = nodes.get(from);
        if (watched == null) {
            return;
        }
        try {
            if (message instanceof Message.Status status) {
                NodeStatus read = MonitorJson.readStatus(status.status());
                boolean first = !watched.clock.isKnown();
                watched.clock.onStatus(read.sentAtMs(), host.wallClockMs(), host.staysHere(watched.node.address()));
                listener.onStatus(watched.node, read);
                if (first && recalls) {
                    memories.call(watched.node);
                }
            } else if (message instanceof Message.Traces traced) {
                listener.onTraces(watched.node, MonitorJson.readEvents(traced.events()).stream().map(watched.clock::toLocalTime).toList(), traced.dropped());
            } else if (message instanceof Message.Recalled recalled) {
                memories.onRecalled(from, recalled);
            }
        } catch (MalformedException e) {
            if (host.tracing()) {
                host.trace(new TraceEvent(host.wallClockMs(), self.uid(), "monitor", TraceKind.UNREADABLE.word(), Links.NODE_GROUP, from.uid(), e.getMessage()));
            }
        }
    }

    private final class Incoming implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            Watched watched = nodes.get(from);
            if (watched != null) {
                watched.heardMs = host.nowMs();
            }
            switch (message.type()) {
                case LOOKUP_REPLY -> onLookupReply((Message.LookupReply) message);
                case ANNOUNCE -> found(((Message.Announce) message).inm());
                case HELLO -> found(((Message.Hello) message).node());
                case STATUS, TRACES, RECALLED -> read(from, message);
                case GOODBYE -> lose(((Message.Goodbye) message).leaver(), "shut down");
                case PROBE_REPLY -> Optional.ofNullable(silent.get(from)).ifPresent(ClusterWatcher.this::found);
                case PROBE -> answerProbe(from, address, group, (Message.Probe) message);
                default -> { }
            }
        }

        private void answerProbe(PeerId from, Address address, long group, Message.Probe probe) {
            if (self.equals(probe.target())) {
                links.sendUnreliable(address, from, group, new Message.ProbeReply(probe.nonce(), probe.target()));
            }
        }

        @Override
        public void onUnacknowledged(PeerId peer) {
            loseSilent(peer, "does not acknowledge messages");
        }

        @Override
        public void onCrashHint(PeerId peer) {
            Watched watched = nodes.get(peer);
            lose(peer, "its port is closed");
            if (watched != null && !watched.foundAt.equals(watched.node.address())) {
                losses.remove(peer);
                found(watched.node);
            }
        }
    }
}
