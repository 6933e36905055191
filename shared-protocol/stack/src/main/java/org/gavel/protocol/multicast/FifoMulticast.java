package org.gavel.protocol.multicast;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/**
 * Reliable FIFO multicast to the members of a view (protocol.md section 3).
 *
 * <p>The textbook's algorithm has every receiver forward every message, which takes n² datagrams. Here a receiver
 * forwards only if the origin fails, so a message usually takes three datagrams for each member:
 *
 * <ol>
 *   <li>The origin sends a {@code Multicast} to each member, and repeats it until it is acknowledged.
 *   <li>A member delivers in the order of the sequence numbers, answers {@code MulticastAck}, and keeps the message.
 *   <li>Once all have acknowledged, the message is <i>stable</i>. The origin announces that with {@code Stability}, and
 *       everybody discards the message.
 *   <li>A member that has not heard so after a while reminds the origin. If the origin still waits for a member, its
 *       answer names that one, and the reminding member sends it the message too, in case only the origin is cut off.
 * </ol>
 *
 * <p>If the origin is dead, has left or does not answer, each member that keeps a message takes its place in steps 1
 * and 3. That gives <i>agreement</i>: what one correct member has delivered, all will deliver.
 */
public final class FifoMulticast {
    /** The limit of one origin's messages that some member may lack. */
    public static final int UNSTABLE_MAX = 1024;
    /** The limit of one origin's messages that wait for an earlier one. */
    public static final int HELD_BACK_MAX = 1024;
    /** The limit of the messages from views that are not installed here yet. */
    public static final int FUTURE_MAX = 1024;
    /** The limit of the origins that are remembered, which is well above the size of a ring. */
    static final int ORIGINS_MAX = 512;

    /** A member that lags is sent this many messages in one round. */
    private static final int REPAIRS_MAX = 64;

    private enum Timer {
        ROUND
    }

    private final long group;
    private final NodeRef self;
    private final Host host;
    private final Links links;
    private final Predicate<NodeRef> isDead;
    private final IntToLongFunction roundMs;
    private final MulticastDelivery delivery;
    private final MessageCodec codec = new MessageCodec();
    private final Timers<Timer> timers;
    private final Map<PeerId, NodeRef> others = new LinkedHashMap<>();
    private final Map<MessageStream.Id, MessageStream> streams = new LinkedHashMap<>();
    private final FutureMessages future = new FutureMessages(FUTURE_MAX);

    private ViewId view = ViewId.NONE;
    /** This member's own messages, or null while it is not in the view. */
    private MessageStream own;
    /** The messages of an origin that is new here are delivered only if they were sent in this view or a later one. */
    private long firstViewToDeliver;

    /**
     * Creates a member that is in no view yet.
     *
     * @param isDead says whom this member presumes dead; their messages wait until they answer again
     * @param roundMs gives the time between two repetitions, for a number of members
     */
    public FifoMulticast(
            long group,
            NodeRef self,
            Host host,
            Links links,
            Predicate<NodeRef> isDead,
            IntToLongFunction roundMs,
            MulticastDelivery delivery) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.links = links;
        this.isDead = isDead;
        this.roundMs = roundMs;
        this.delivery = delivery;
        timers = new Timers<>(host, timer -> onRound());
    }

    /**
     * Sends a message to all members. This one delivers it at the end of the event-loop iteration.
     *
     * @return false, without sending, if this member is in no view or has {@link #UNSTABLE_MAX} unstable messages
     */
    public boolean multicast(Message content) {
        if (own == null || own.unstableCount() >= UNSTABLE_MAX) {
            return false;
        }
        Message.Multicast message = new Message.Multicast(
                self.peer(), view, own.received() + 1, own.stable(), codec.encode(group, content));
        own.offer(message);
        own.takeInOrder();
        host.atEndOfPass(() -> delivery.onDelivered(message, content));
        others.values().forEach(other -> send(other, message));
        timers.setIfIdle(Timer.ROUND, roundMs());
        return true;
    }

    /** Handles a {@code Multicast}, a {@code MulticastAck} or a {@code Stability}. */
    public void onMessage(PeerId from, Message message) {
        if (message instanceof Message.Multicast multicast && isAhead(multicast.view())) {
            future.keep(multicast);
        } else if (!others.containsKey(from)) {
            return; // A sender that is new in the next view will repeat its message.
        } else if (message instanceof Message.Multicast multicast) {
            onMulticast(from, multicast);
        } else if (message instanceof Message.MulticastAck ack) {
            onAck(others.get(from), ack);
        } else if (message instanceof Message.Stability stability) {
            onStability(stability);
        }
    }

    /** Returns the number of messages that are kept because some member may lack them. */
    public int unstable() {
        return streams.values().stream().mapToInt(MessageStream::unstableCount).sum();
    }

    // ---------------------------------------------------------------- views

    /** Takes the place of these dead origins at once, without waiting for the view that excludes them. */
    public void flush(Collection<PeerId> dead) {
        streams.values().stream()
                .filter(stream -> dead.contains(stream.id.origin()))
                .forEach(this::takeOver);
    }

    /** Installs a view. Views may be skipped. A member that was not in the last one begins as a new origin. */
    public void installView(ViewId id, List<NodeRef> members) {
        if (id.equals(view)) {
            return;
        }
        boolean isMember = members.stream().anyMatch(self::sameStart);
        if (!isMember || id.foundation() != view.foundation()) {
            close();
        }
        view = id;
        if (!isMember) {
            return;
        }
        if (own == null) {
            firstViewToDeliver = id.number();
            own = open(new MessageStream.Id(self.peer(), id.number()));
            own.actsAsOrigin = true;
        }
        others.clear();
        members.stream().filter(node -> !node.sameStart(self)).forEach(node -> others.put(node.peer(), node));
        for (MessageStream stream : streams.values()) {
            stream.retainMembers(others.keySet());
            if (!others.containsKey(stream.id.origin())) {
                takeOver(stream);
            }
        }
        for (Message.Multicast message : future.take(id.foundation())) {
            if (isAhead(message.view())) {
                future.keep(message);
            } else {
                onMulticast(message.origin(), message);
            }
        }
    }

    /** Leaves the group, and forgets its messages. */
    public void close() {
        own = null;
        others.clear();
        streams.clear();
        timers.cancelAll();
    }

    private boolean isAhead(ViewId other) {
        return other.foundation() != view.foundation() || other.number() > view.number();
    }

    // ---------------------------------------------------------------- receiving

    private void onMulticast(PeerId from, Message.Multicast message) {
        MessageStream.Id id = MessageStream.Id.of(message.origin(), message.sequence());
        if (message.origin().equals(self.peer())
                || message.stableUpTo() < id.start()
                || message.stableUpTo() >= message.sequence()) {
            return;
        }
        MessageStream stream = streams.containsKey(id) ? streams.get(id) : open(id);
        if (message.stableUpTo() > stream.received()) {
            stream.onStable(message.stableUpTo()); // Only a member that has joined since can lack a stable message.
        }
        stream.offer(message);
        deliverInOrder(stream);
        if (others.containsKey(from)) {
            acknowledge(others.get(from), stream, false);
        }
    }

    /**
     * Adds an origin. If there are too many, it forgets the one whose last message is oldest, and never delivers a
     * message of that age from an unknown origin again.
     */
    private MessageStream open(MessageStream.Id id) {
        if (streams.size() >= ORIGINS_MAX) {
            MessageStream oldest = streams.values().stream()
                    .filter(stream -> stream != own)
                    .min(Comparator.comparingLong(MessageStream::lastView))
                    .orElseThrow();
            streams.remove(oldest.id);
            firstViewToDeliver = Math.max(firstViewToDeliver, oldest.lastView() + 1);
        }
        return streams.computeIfAbsent(id, MessageStream::new);
    }

    /**
     * A message from before this member joined is not delivered. It is kept, because another member may need it before
     * it can deliver later ones.
     */
    private void deliverInOrder(MessageStream stream) {
        List<Message.Multicast> next = stream.takeInOrder();
        if (next.isEmpty()) {
            return;
        }
        timers.setIfIdle(Timer.ROUND, roundMs());
        if (stream.actsAsOrigin) {
            others.values().forEach(other -> forward(stream, next, other));
        } else if (!others.containsKey(stream.id.origin())) {
            takeOver(stream);
        }
        for (Message.Multicast message : next) {
            if (stream.hasDelivered || message.view().number() >= firstViewToDeliver) {
                stream.hasDelivered = true;
                deliver(message);
            }
        }
    }

    private void deliver(Message.Multicast message) {
        try {
            Envelope content = codec.decode(message.bytes(), 0, message.bytes().length);
            delivery.onDelivered(message, content.message());
        } catch (MalformedException e) {
            trace(TraceKind.DROPPED, message.origin(), e.getMessage());
        }
    }

    private void acknowledge(NodeRef to, MessageStream stream, boolean isReminder) {
        links.sendUnreliable(
                to, group, new Message.MulticastAck(view, stream.id.origin(), stream.received(), isReminder));
    }

    /**
     * Ignores an announcement from a later view. A member that this view still has may lack those messages, and would
     * skip them if this one passed the news on.
     */
    private void onStability(Message.Stability stability) {
        MessageStream stream = find(stability.view(), stability.origin(), stability.stableUpTo());
        if (stream == null || stream == own || isAhead(stability.view())) {
            return;
        }
        stream.onStable(stability.stableUpTo());
        if (!stability.lagging().equals(PeerId.UNKNOWN)) {
            stream.watch.onOriginWaiting();
        }
        if (others.containsKey(stability.lagging())) {
            repeat(stream, others.get(stability.lagging()), REPAIRS_MAX);
        }
        deliverInOrder(stream);
    }

    private MessageStream find(ViewId ofSender, PeerId origin, long sequence) {
        return ofSender.foundation() == view.foundation() ? streams.get(MessageStream.Id.of(origin, sequence)) : null;
    }

    // ---------------------------------------------------------------- sending, as the origin or in its place

    private void takeOver(MessageStream stream) {
        if (!stream.actsAsOrigin && stream.unstableCount() > 0) {
            stream.actsAsOrigin = true;
            others.values().forEach(other -> forward(stream, stream.lackedBy(other.peer()), other));
            trace(
                    TraceKind.FLUSHED,
                    stream.id.origin(),
                    "forwarded " + stream.unstableCount() + " of its messages that may not have reached every member");
        }
    }

    private void forward(MessageStream stream, Collection<Message.Multicast> messages, NodeRef to) {
        if (!to.peer().equals(stream.id.origin())) {
            messages.forEach(message -> send(to, stream.copyOf(message)));
        }
    }

    /** A reliable link would keep sending to an unreachable member, even after this one has left the view. */
    private void send(NodeRef to, Message message) {
        if (!isDead.test(to)) {
            links.sendUnreliable(to, group, message);
        }
    }

    private void repeat(MessageStream stream, NodeRef to, int messagesMax) {
        stream.lackedBy(to.peer()).stream().limit(messagesMax).forEach(message -> send(to, stream.copyOf(message)));
    }

    private void onAck(NodeRef from, Message.MulticastAck ack) {
        MessageStream stream = find(ack.view(), ack.origin(), ack.receivedUpTo());
        if (stream == null) {
            return;
        }
        if (stream.onAcknowledged(from.peer(), ack.receivedUpTo())) {
            repeat(stream, from, REPAIRS_MAX);
        }
        if (ack.isReminder()) {
            List<NodeRef> lagging = lagging(stream);
            PeerId next = lagging.isEmpty()
                    ? PeerId.UNKNOWN
                    : lagging.get(Math.floorMod(host.random(), lagging.size())).peer();
            links.sendUnreliable(from, group, new Message.Stability(view, ack.origin(), stream.stable(), next));
        }
    }

    private List<NodeRef> lagging(MessageStream stream) {
        return others.values().stream()
                .filter(other -> !stream.lackedBy(other.peer()).isEmpty())
                .toList();
    }

    private long roundMs() {
        return roundMs.applyAsLong(others.size() + 1);
    }

    private void onRound() {
        for (MessageStream stream : streams.values()) {
            if (stream.unstableCount() > 0 && stream.actsAsOrigin) {
                announceOrRepeat(stream);
            } else if (stream.unstableCount() > 0) {
                awaitOrigin(stream);
            }
            stream.actsAsOrigin &= stream == own || stream.unstableCount() > 0;
        }
        if (unstable() > 0) {
            timers.set(Timer.ROUND, roundMs());
        }
    }

    /** A member that lags is sent one message, and the remaining messages only once it answers. */
    private void announceOrRepeat(MessageStream stream) {
        long stable = stream.acknowledgedByAll(others.keySet());
        if (stable > stream.stable()) {
            stream.onStable(stable);
            Message.Stability stability = new Message.Stability(view, stream.id.origin(), stable, PeerId.UNKNOWN);
            others.values().forEach(other -> send(other, stability));
        }
        for (NodeRef other : lagging(stream)) {
            stream.onAsked(other.peer());
            repeat(stream, other, 1);
        }
    }

    private void awaitOrigin(MessageStream stream) {
        switch (stream.watch.onRound()) {
            case WAIT -> {}
            case REMIND -> acknowledge(others.get(stream.id.origin()), stream, true);
            case TAKE_OVER -> {
                stream.actsAsOrigin = true;
                announceOrRepeat(stream);
            }
        }
    }

    private void trace(TraceKind kind, PeerId subject, String sentence) {
        if (host.tracing()) {
            host.trace(TraceEvent.of(
                    host.wallClockMs(),
                    self.uid(),
                    TraceProtocol.MULTICAST.word(),
                    kind.word(),
                    group,
                    subject.uid(),
                    sentence));
        }
    }
}
