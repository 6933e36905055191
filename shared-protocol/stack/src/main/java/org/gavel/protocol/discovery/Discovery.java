package org.gavel.protocol.discovery;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/**
 * Finds rings and other nodes without any configured address (protocol.md section 4).
 *
 * <p>A searching node broadcasts a {@code Hello}. Each member of a ring answers with a {@code HelloReply} that names
 * its manager, and a manager's periodic {@code Announce} says the same. Other searching nodes remember the sender, so
 * that they can bootstrap a ring together if none answers. The listener decides what follows from a find.
 */
public final class Discovery {
    /** This many searching nodes are remembered. Any others join the ring afterwards. */
    private static final int SEARCHERS_MAX = 200;

    /** A node that knows this many others does not greet every further one. */
    private static final int MANY = 8;

    /** Each Hello also goes directly to this many former fellow members, in case broadcasts do not reach them. */
    private static final int FORMER_ASKED = 5;

    /** This pause ends an exchange between two nodes that name each other as the manager. */
    private static final long REFERRAL_PAUSE_MS = 1_000;

    private record Search(PeerId node, ViewId lastView) {}

    private final NodeRef self;
    private final Host host;
    private final Links links;
    private final DiscoveryListener listener;
    private final BroadcastSchedule hellos;
    private final Map<Uid, NodeRef> searchers = new TreeMap<>();

    private final Set<Search> answered = BoundedCollections.set(SEARCHERS_MAX);
    private ViewId lastView = ViewId.NONE;
    private List<NodeRef> formerMembers = List.of();
    private int formerAsked;
    private long nextReferralMs = Long.MIN_VALUE;
    private long lastHelloMs = Long.MIN_VALUE / 2;

    /** Creates a discovery that only answers until {@link #start} is called. */
    public Discovery(NodeRef self, Host host, Links links, DiscoveryListener listener) {
        this.self = self;
        this.host = host;
        this.links = links;
        this.listener = listener;
        hellos = new BroadcastSchedule(host, this::sayHello);
    }

    /** Broadcasts until this node is a member and knows its manager. */
    public void start() {
        hellos.start();
    }

    /** Stops broadcasting, because this view includes the node. */
    public void onJoined(ViewId view) {
        lastView = view;
        hellos.stop();
    }

    /** Remembers the members of the ring that this node is leaving. */
    public void onLeaving(List<NodeRef> members) {
        formerMembers = members.stream().filter(node -> !node.sameStart(self)).toList();
    }

    /** Returns the last view that this process was a member of. */
    public ViewId lastView() {
        return lastView;
    }

    /** Returns the searching nodes that have been heard, and this one, in the order of their IDs. */
    public List<NodeRef> searchers() {
        return List.copyOf(searchers.values());
    }

    /** Forgets all other searching nodes. */
    public void forgetSearchers() {
        searchers.clear();
        searchers.put(self.uid(), self);
    }

    /** Returns the Hello with which this node makes itself known. */
    public Message.Hello hello(ViewId view) {
        return new Message.Hello(self, view, listener.boundTo(), hearsMany());
    }

    private boolean hearsMany() {
        return searchers.size() > MANY;
    }

    private void sayHello() {
        if (listener.isMember() && listener.manager() != null) {
            hellos.stop();
            return;
        }
        if (!listener.isHelloDue(host.nowMs() - lastHelloMs)) {
            return;
        }
        lastHelloMs = host.nowMs();
        Message.Hello hello = hello(lastView);
        links.broadcast(Links.NODE_GROUP, hello);
        for (int i = 0; i < Math.min(FORMER_ASKED, formerMembers.size()); i++) {
            send(formerMembers.get(formerAsked++ % formerMembers.size()), hello);
        }
    }

    /** Answers a node that searches for a ring. */
    public void onHello(Message.Hello hello) {
        NodeRef node = hello.node();
        switch (HelloRule.apply(hello, self, listener.isMember(), listener.boundTo() != 0)) {
            case NAME_MANAGER -> {
                send(node, new Message.HelloReply(self, listener.view(), listener.manager()));
                traceAnswer(hello);
            }
            case REMEMBER -> {
                // Where broadcasts are blocked, the sender would not hear of this node, and each would bootstrap a
                // ring.
                if (addSearcher(hello)) {
                    send(node, hello(lastView));
                }
            }
            case AWAIT_ITS_RING -> listener.onBoundNodeFound(node);
            case OFFER_OWN_RING -> send(node, hello(lastView));
            case REFUSE -> send(node, Message.Refused.uidTaken(self));
            case IGNORE -> {}
        }
    }

    /** A search may last all night, so only its first answer is reported. A fellow member is no newcomer. */
    private void traceAnswer(Message.Hello hello) {
        if (host.tracingMessages()
                && !listener.isFellowMember(hello.node())
                && answered.add(new Search(hello.node().peer(), hello.view()))) {
            host.trace(StepTrace.of(
                            TraceProtocol.DISCOVERY,
                            TraceKind.HELLO_ANSWERED,
                            Links.RING_GROUP,
                            hello.node(),
                            "answers the broadcast of " + hello.node())
                    .at(host.wallClockMs(), self.uid()));
        }
    }

    /**
     * Returns true if the node needs a direct answer. Among many nodes, that is one that says again that it hears few.
     */
    private boolean addSearcher(Message.Hello hello) {
        if (searchers.size() >= SEARCHERS_MAX) {
            return false;
        }
        boolean heardMany = hearsMany();
        NodeRef previous = searchers.put(hello.node().uid(), hello.node());
        boolean isNew = previous == null || !previous.sameStart(hello.node());
        if (isNew) {
            listener.onSearcherFound();
        }
        return heardMany ? !isNew && !hello.hearsMany() : isNew;
    }

    /** Handles a member's answer. */
    public void onHelloReply(Message.HelloReply reply) {
        if (reply.view().isNone()) {
            return;
        }
        long boundTo = listener.boundTo();
        if (boundTo != 0 && boundTo != reply.view().foundation()) {
            greetOtherManager(reply);
        } else if (!listener.isMember()) {
            listener.onRingFound(reply.member(), reply.view(), reply.inm());
        }
    }

    /** Handles a manager's periodic announcement. */
    public void onAnnounce(Message.Announce announce) {
        onHelloReply(new Message.HelloReply(announce.inm(), announce.view(), announce.inm()));
    }

    /** An empty ring dissolves when its manager hears of users' data, and it may not receive this node's broadcasts. */
    private void greetOtherManager(Message.HelloReply reply) {
        NodeRef manager = reply.inm();
        if (manager != null && !manager.sameStart(reply.member()) && host.nowMs() >= nextReferralMs) {
            nextReferralMs = host.nowMs() + REFERRAL_PAUSE_MS;
            send(manager, hello(lastView));
        }
    }

    private void send(NodeRef node, Message message) {
        links.sendUnreliable(node, Links.NODE_GROUP, message);
    }
}
