package org.gavel.node.server.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.server.context.NodeContext;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.multicast.FifoMulticast;
import org.gavel.protocol.multicast.MulticastDelivery;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/**
 * Who confirms a death tells the other members by reliable FIFO multicast (protocol.md sections 3 and 5): if one correct member hears a verdict, all
 * do, even when its sender dies halfway.
 */
public final class Verdicts {
    private final PeerId self;
    private final FifoMulticast multicast;
    /** Those of this node that the multicast has not taken: it waits for a view with this node on its disk, or for others to hear what was said before. Bounded by the view. */
    private final Map<PeerId, Message.Verdict> untold = new LinkedHashMap<>();
    private final Consumer<Message.Verdict> onVerdict;
    private final VerdictWatcher watcher;
    private final Consumer<Runnable> whenViewIsStored;
    /** The view that this node's numbers begin with, 0 before it; and the newest such that no later process of this node can begin with again. */
    private long firstView;
    private long storedView;

    /** @param whenViewIsStored runs what it is given once a later process of this node would know that the present view was installed */
    public Verdicts(NodeContext context, Links links, Consumer<Runnable> whenViewIsStored, Consumer<Message.Verdict> onVerdict, VerdictWatcher watcher) {
        this.whenViewIsStored = whenViewIsStored;
        this.onVerdict = onVerdict;
        this.watcher = watcher;
        self = context.self().peer();
        multicast = new FifoMulticast(Links.RING_GROUP, context.self(), context.host(), links, new Heard());
        watcher.onSeat();
    }

    private final class Heard implements MulticastDelivery {
        @Override
        public void onDelivered(PeerId origin, Message message) {
            if (message instanceof Message.Verdict verdict && !origin.equals(self)) {
                onVerdict.accept(verdict);
            }
        }

        @Override
        public void onDelivered(Message.Multicast sent, Message message) {
            watcher.onDelivered(sent);
            onDelivered(sent.origin(), message);
        }
    }

    public void install(RingView view) {
        watcher.onView(view);
        multicast.installView(view.id(), view.nodes());
        untold.keySet().removeIf(peer -> !view.contains(peer));
        if (firstView == 0) {
            firstView = view.id().number();
            whenViewIsStored.accept(() -> {
                storedView = view.id().number();
                untold.values().removeIf(this::send);
            });
        }
        untold.values().removeIf(this::send);
    }

    private boolean send(Message.Verdict verdict) {
        return storedView == firstView && multicast.multicast(verdict);
    }

    /**
     * A view without this node: for the others its stay is over. Should it go on, as the INM that inherited this view, the next one begins another, with numbers of its
     * own: of those of a stay that is over nobody asks it for what was lost.
     */
    public void leave(RingView view) {
        watcher.onSeat();
        firstView = 0;
        untold.clear();
        multicast.installView(view.id(), view.nodes());
    }

    /** Tells all about a dead member, and passes on what the dead one had not finished telling. */
    public void tell(Message.Verdict verdict) {
        multicast.flush(List.of(verdict.dead().peer()));
        if (!send(verdict)) {
            untold.put(verdict.dead().peer(), verdict);
        }
    }

    /** Drops a notice that is still waiting, because its node has answered. */
    public void revoke(PeerId peer) {
        untold.remove(peer);
    }

    public void close() {
        multicast.close();
    }

    public void onMessage(PeerId from, Message message) {
        multicast.onMessage(from, message);
    }
}
