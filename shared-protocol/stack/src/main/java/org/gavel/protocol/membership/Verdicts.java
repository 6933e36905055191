package org.gavel.protocol.membership;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.Turns;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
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

    private final NodeContext context;
    private final PeerId self;
    /** The notices that wait for this node's turn, and are dropped if another member is first. */
    private final Map<PeerId, Host.Cancellable> waiting = new HashMap<>();
    private List<NodeRef> members = List.of();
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
        this.context = context;
        this.onVerdict = onVerdict;
        this.watcher = watcher;
        self = context.self().peer();
        multicast = new FifoMulticast(Links.RING_GROUP, context.self(), context.host(), links, context.health()::isDead,
            size -> context.detector().waits(size).noticeRoundMs(), new Heard());
        watcher.onSeat();
    }

    private final class Heard implements MulticastDelivery {
        @Override
        public void onDelivered(PeerId origin, Message message) {
            if (message instanceof Message.Verdict verdict && !origin.equals(self)) {
                stopWaiting(verdict.dead().peer());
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
        members = view.nodes();
        untold.keySet().removeIf(peer -> !view.contains(peer));
        List.copyOf(waiting.keySet()).stream().filter(peer -> !view.contains(peer)).forEach(this::stopWaiting);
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
        List.copyOf(waiting.keySet()).forEach(this::stopWaiting);
        multicast.installView(view.id(), view.nodes());
    }

    /**
     * Multicasts a failure notice, unless another member is first, and forwards the dead member's unstable messages.
     *
     * @param takesTurns whether many members monitor the dead one; they then take turns in ring order
     */
    public void tell(Message.Verdict verdict, boolean takesTurns) {
        PeerId dead = verdict.dead().peer();
        multicast.flush(List.of(dead));
        stopWaiting(dead);
        int turns = takesTurns ? Turns.before(context.self(), livingAfter(verdict.dead()), 1) : 0;
        if (turns == 0) {
            sendOrKeep(verdict);
        } else {
            long turnMs = context.detector().waits(members.size()).noticeTurnMs(verdict.crashed());
            waiting.put(dead, context.host().schedule(turns * turnMs, () -> {
                waiting.remove(dead);
                sendOrKeep(verdict);
            }));
        }
    }

    private List<NodeRef> livingAfter(NodeRef dead) {
        List<NodeRef> order = Turns.from(dead, members);
        order.removeIf(context.health()::isDead);
        return order;
    }

    private void sendOrKeep(Message.Verdict verdict) {
        if (!send(verdict)) {
            untold.put(verdict.dead().peer(), verdict);
        }
    }

    private void stopWaiting(PeerId dead) {
        Optional.ofNullable(waiting.remove(dead)).ifPresent(Host.Cancellable::cancel);
    }

    /** Drops a notice that is still waiting, because its node has answered. */
    public void revoke(PeerId peer) {
        untold.remove(peer);
        stopWaiting(peer);
    }

    public void close() {
        List.copyOf(waiting.keySet()).forEach(this::stopWaiting);
        multicast.close();
    }

    public void onMessage(PeerId from, Message message) {
        multicast.onMessage(from, message);
    }
}
