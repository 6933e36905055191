package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Watches a whole cluster from outside (protocol.md section 11): finds its nodes by {@code Lookup}, {@code Announce}
 * and {@code Hello}, subscribes to each and renews while it is heard. Single-threaded on its host. A host that hears
 * broadcasts finds nodes even before they are members of a ring.
 */
public final class ClusterWatcher {
    /** Nodes watched at once: a cluster has up to 100, and some may restart meanwhile. */
    public static final int NODES_MAX = 256;
    /** A node is lost after this much silence. Among few watchers, a subscription lasts equally long. */
    public static final long LEASE_MS = 10_000;

    public static final long RENEW_MS = 3_000;
    /** The intervals between lookups while nodes are being found, and afterwards. */
    public static final long SEARCH_MS = 250;

    public static final long REFRESH_MS = 1_000;
    /** For this long, a lost node is ignored when others name it, because they may not have noticed the loss. */
    private static final long LOST_MS = 4_000;

    /** A link holds no more messages than this ahead of an answer. */
    private static final int UNDATED_MAX = 1_024;

    private static final class Watched {
        private final RemoteClock clock = new RemoteClock();
        /**
         * Its address when it was found. Crash hints may still concern this one after it has restarted on another port.
         */
        private final Address foundAt;

        /** Batches that were sent for an earlier subscription, and wait until the node's clock is known. */
        private final List<Message.Traces> undated = new ArrayList<>();

        private NodeRef node;
        private long heardMs;
        private long subscribedMs;
        private long renewAtMs;
        private long statusMs;
        private WatchPace pace = WatchPace.PROMPT;

        /** The JSON of its last status, against which the next one is compressed. */
        private String json = "";

        private NodeStatus status;

        /** Why it refuses the subscription, or null. */
        private String refusal;

        private Watched(NodeRef node, long nowMs) {
            this.node = node;
            foundAt = node.address();
            heardMs = nowMs;
            subscribedMs = nowMs;
        }
    }

    /** When a node was lost, and at which address. */
    private record Loss(long atMs, Address address) {}

    private final Host host;
    private final Links links;
    private final PeerId self;
    private final WatchListener listener;
    private final boolean traces;
    private final Map<PeerId, Watched> nodes = new LinkedHashMap<>();
    private final Map<PeerId, Loss> losses = new LinkedHashMap<>();
    /**
     * The nodes that fell silent. They are probed, because nobody names a node that has been evicted and cannot rejoin.
     */
    private final Map<PeerId, NodeRef> silent = BoundedCollections.map(NODES_MAX);

    private final HistoryFetcher memories;
    private Host.Cancellable next;
    /** Numbers the lookups. Consecutive numbers get consecutive pages of the members. */
    private long lookups;
    /** The node that last answered a lookup. */
    private NodeRef answerer;
    /** Whether a node has just been found, so that more are likely to follow. */
    private boolean fresh;

    private boolean recalls;
    private boolean closed;
    private boolean lookupAnswered;
    private long broadcastMs;
    private String refusal = "";

    /** Creates a watcher of statuses, and of events too if {@code traces} is true. */
    public ClusterWatcher(Host host, AuctionClient.LinksFactory factory, WatchListener listener, boolean traces) {
        NodeRef here = new NodeRef(
                new Uid(host.random() | 1), host.wallClockMs(), host.address(), "watcher", ProcessIdentity.UNKNOWN);
        this.host = host;
        this.self = here.peer();
        this.listener = listener;
        this.traces = traces;
        this.links = factory.create(here, new Incoming());
        this.lookups = host.random();
        this.broadcastMs = host.nowMs();
        this.memories = new HistoryFetcher(host, links, this::onMemory);
    }

    /** Looks for nodes until the watcher is closed. */
    public void start() {
        beat();
    }

    /** Fetches the history of each present and future node, for {@link WatchListener#onMemory}. */
    public void recall() {
        recalls = true;
        nodes.values().stream()
                .filter(watched -> watched.clock.isKnown())
                .forEach(watched -> memories.call(watched.node));
    }

    /** Ends all subscriptions. */
    public void close() {
        closed = true;
        if (next != null) {
            next.cancel();
        }
        for (Watched watched : nodes.values()) {
            links.send(watched.node, Links.NODE_GROUP, new Message.Subscribe(0, false, 0));
            links.unwatch(watched.node);
        }
        nodes.clear();
    }

    /** The nodes that are heard at present. */
    public List<NodeRef> nodes() {
        return nodes.values().stream().map(w -> w.node).toList();
    }

    /** Returns the pace of the node that has the most watchers. */
    public WatchPace pace() {
        return new WatchPace(nodes.values().stream()
                .mapToInt(watched -> watched.pace.watchers())
                .max()
                .orElse(0));
    }

    /** In a crowd, a watcher that misses no node rarely asks, and one that misses some avoids broadcasts. */
    private void lookUp() {
        boolean routine = host.nowMs() - broadcastMs >= pace().broadcastMs();
        if (!routine && hearsWholeRing()) {
            return;
        }
        // The number stays the same until a node is found, because a seed forwards only repeated lookups.
        Message lookup = new AuctionMessage.Lookup(nodes.isEmpty() ? lookups : ++lookups, null, null);
        boolean hasAnswerer = answerer != null && nodes.containsKey(answerer.peer());
        if (routine || !hasAnswerer || !lookupAnswered) {
            broadcastMs = host.nowMs();
            links.broadcast(Links.NODE_GROUP, lookup);
        }
        if (hasAnswerer) {
            // The broadcast may reach only seeds, which do not answer.
            links.sendUnreliable(answerer, Links.NODE_GROUP, lookup);
        }
        lookupAnswered = false;
    }

    private boolean hearsWholeRing() {
        List<NodeStatus> heard = nodes.values().stream()
                .filter(watched -> !isQuiet(watched))
                .map(watched -> watched.status)
                .toList();
        Set<String> uids = heard.stream().map(NodeStatus::uid).collect(Collectors.toSet());
        return !heard.isEmpty() && heard.stream().allMatch(status -> uids.contains(status.successor()));
    }

    private boolean isQuiet(Watched watched) {
        return watched.status == null || host.nowMs() - watched.statusMs >= RENEW_MS;
    }

    /** A node that sends no statuses may have refused or dropped the subscription. */
    private boolean needsRenewal(Watched watched) {
        return host.nowMs() >= watched.renewAtMs || isQuiet(watched) && host.nowMs() - watched.subscribedMs >= RENEW_MS;
    }

    private void reportRefusal() {
        String current = nodes.values().stream()
                .map(watched -> watched.refusal)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
        if (!current.equals(refusal)) {
            refusal = current;
            listener.onRefusal(current);
        }
    }

    private void beat() {
        lookUp();
        reportRefusal();
        long now = host.nowMs();
        for (Watched watched : new ArrayList<>(nodes.values())) {
            if (now - watched.heardMs > LEASE_MS) {
                loseSilent(watched.node.peer());
            } else if (needsRenewal(watched)) {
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
        watched.renewAtMs = host.nowMs() + watched.pace.renewMs();
        links.send(
                watched.node,
                Links.NODE_GROUP,
                new Message.Subscribe(watched.pace.leaseMs(), traces, host.wallClockMs()));
    }

    private void found(NodeRef node) {
        PeerId peer = node.peer();
        Watched known = nodes.get(peer);
        // A node that restarts from its disk keeps its incarnation. Only its new address shows that it has forgotten
        // the subscription.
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
        listener.onMemory(nodes.get(peer).node, events);
    }

    private void loseSilent(PeerId peer) {
        if (nodes.containsKey(peer)) {
            silent.put(peer, nodes.get(peer).node);
        }
        lose(peer, DownCause.SILENT);
    }

    private void lose(PeerId peer, DownCause cause) {
        memories.onLost(peer);
        Watched watched = nodes.remove(peer);
        if (watched != null) {
            losses.put(peer, new Loss(host.nowMs(), links.current(watched.node).address()));
            links.unwatch(watched.node);
            links.close(watched.node);
            listener.onLost(watched.node, cause);
        }
    }

    /**
     * A node that speaks for itself is back, however recently it was lost. A member that searches may have restarted.
     */
    private void onHello(PeerId from, NodeRef node) {
        losses.remove(from);
        found(node);
        Watched watched = nodes.get(from);
        if (watched != null
                && watched.status != null
                && watched.status.isMember()
                && host.nowMs() - watched.subscribedMs >= SEARCH_MS) {
            subscribe(watched);
        }
    }

    private void onLookupReply(AuctionMessage.LookupReply reply) {
        answerer = reply.answerer();
        lookupAnswered = true;
        reply.servers().forEach(this::found);
        found(reply.answerer());
    }

    /** Hands a report to the listener. One that cannot be read is traced and skipped. */
    private void read(PeerId from, Message message) {
        Watched watched = nodes.get(from);
        if (watched == null) {
            return;
        }
        try {
            if (message instanceof Message.Status status) {
                onStatus(watched, status);
            } else if (message instanceof Message.Traces traced) {
                watched.undated.add(traced);
                deliverDated(watched);
            } else if (message instanceof Message.Recalled recalled) {
                memories.onRecalled(from, recalled, decode(watched, recalled.bytes(), recalled.jumpedMs()));
            } else if (message instanceof Message.Refused refused
                    && refused.code().equals(Message.Refused.TOO_MANY_WATCHERS)) {
                watched.refusal = refused.sentence();
                watched.pace = new WatchPace(Watchers.WATCHERS_MAX);
            }
        } catch (MalformedException e) {
            if (host.tracing()) {
                host.trace(TraceEvent.of(
                        host.wallClockMs(),
                        self.uid(),
                        TraceProtocol.MONITOR.word(),
                        TraceKind.UNREADABLE.word(),
                        Links.NODE_GROUP,
                        from.uid(),
                        e.getMessage()));
            }
        }
    }

    private void deliverDated(Watched watched) throws MalformedException {
        while (!watched.undated.isEmpty() && (watched.clock.isKnown() || watched.undated.size() > UNDATED_MAX)) {
            Message.Traces batch = watched.undated.remove(0);
            listener.onTraces(watched.node, decode(watched, batch.bytes(), batch.jumpedMs()), batch.dropped());
        }
    }

    private List<TraceEvent> decode(Watched watched, byte[] batch, long jumpedMs) throws MalformedException {
        watched.clock.onJumps(jumpedMs);
        return watched.clock.toLocalTime(EventBatches.decode(batch), host.wallClockMs());
    }

    private void onStatus(Watched watched, Message.Status message) throws MalformedException {
        try {
            watched.json = Compression.expand(message.bytes(), watched.json);
        } catch (MalformedException e) {
            // The previous status was lost with its link. A renewal is answered with a whole one.
            watched.renewAtMs = host.nowMs();
            throw e;
        }
        watched.status = MonitorJson.readStatus(watched.json);
        watched.pace = new WatchPace(message.watchers());
        watched.refusal = null;
        watched.statusMs = host.nowMs();
        boolean first = !watched.clock.isKnown();
        watched.clock.onJumps(message.jumpedMs());
        watched.clock.onStatus(
                message.askedAtMs(),
                watched.status.sentAtMs(),
                host.wallClockMs(),
                host.staysHere(watched.node.address()));
        listener.onStatus(watched.node, watched.status);
        if (first && recalls && watched.clock.isKnown()) {
            memories.call(watched.node);
        }
        deliverDated(watched);
    }

    private final class Incoming implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            Watched watched = nodes.get(from);
            if (watched != null) {
                watched.heardMs = host.nowMs();
            }
            if (message instanceof AuctionMessage.LookupReply reply) {
                onLookupReply(reply);
            }
            switch (message.type()) {
                case ANNOUNCE -> found(((Message.Announce) message).inm());
                case HELLO -> onHello(from, ((Message.Hello) message).node());
                case STATUS, TRACES, RECALLED, REFUSED -> read(from, message);
                case GOODBYE -> lose(((Message.Goodbye) message).leaver(), DownCause.SHUT_DOWN);
                case PROBE_REPLY -> Optional.ofNullable(silent.get(from)).ifPresent(ClusterWatcher.this::found);
                case PROBE -> answerProbe(from, address, group, (Message.Probe) message);
                default -> {}
            }
        }

        private void answerProbe(PeerId from, Address address, long group, Message.Probe probe) {
            if (self.equals(probe.target())) {
                links.sendUnreliable(address, from, group, new Message.ProbeReply(probe.nonce(), probe.target()));
            }
        }

        @Override
        public void onUnacknowledged(PeerId peer) {
            loseSilent(peer);
        }

        /** A node that has restarted at its former address refuses the old link, and has not seen the subscription. */
        @Override
        public void onUndelivered(NodeRef peer, long group, Message message) {
            Watched watched = nodes.get(peer.peer());
            if (watched != null && !closed && message instanceof Message.Subscribe) {
                subscribe(watched);
            }
        }

        @Override
        public void onCrashHint(PeerId peer) {
            Watched watched = nodes.get(peer);
            lose(peer, DownCause.CRASHED);
            if (watched != null && !watched.foundAt.equals(watched.node.address())) {
                losses.remove(peer);
                found(watched.node);
            }
        }
    }
}
