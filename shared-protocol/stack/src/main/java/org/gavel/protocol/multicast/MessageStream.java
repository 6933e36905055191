package org.gavel.protocol.multicast;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/**
 * What one member has of one origin's messages, and what it knows about the other members' progress. A member that
 * leaves and joins again is a new origin, with a stream of its own.
 */
final class MessageStream {
    /** The upper bits of a sequence number are the view in which its origin joined, and the lower ones count from 1. */
    private static final int COUNT_BITS = 32;

    record Id(PeerId origin, long joinedInView) {
        static Id of(PeerId origin, long sequence) {
            return new Id(origin, sequence >> COUNT_BITS);
        }

        /** Returns the number before the stream's first message. */
        long start() {
            return joinedInView << COUNT_BITS;
        }
    }

    final Id id;
    final OriginWatch watch = new OriginWatch();
    /** Whether this member is the origin, or has taken its place. */
    boolean actsAsOrigin;
    /** Whether the application has been given a message. */
    boolean hasDelivered;

    /** The messages that have arrived in order, but that some member may lack. */
    private final TreeMap<Long, Message.Multicast> unstable = new TreeMap<>();
    /** The messages that wait for an earlier one. */
    private final TreeMap<Long, Message.Multicast> heldBack = new TreeMap<>();
    /** Each member's latest acknowledgement. It may be lower than an earlier one, if that member has joined again. */
    private final Map<PeerId, Long> acknowledged = new HashMap<>();
    /** The members whose next acknowledgement answers a repeated message. */
    private final Set<PeerId> asked = new HashSet<>();

    private long received;
    private long lastView;

    MessageStream(Id id) {
        this.id = id;
        received = id.start();
    }

    /** Returns the number up to which no message is missing here. */
    long received() {
        return received;
    }

    /** Returns the number up to which every member has the messages. */
    long stable() {
        return unstable.isEmpty() ? received : unstable.firstKey() - 1;
    }

    int unstableCount() {
        return unstable.size();
    }

    /** Returns the number of the view in which the latest message was sent. */
    long lastView() {
        return lastView;
    }

    /** Ignores a duplicate. It also ignores a message for which there is no room, which its sender then repeats. */
    void offer(Message.Multicast message) {
        OrderRule rule = OrderRule.apply(message.sequence(), received + 1);
        if (rule != OrderRule.DISCARD
                && unstable.size() < FifoMulticast.UNSTABLE_MAX
                && (heldBack.size() < FifoMulticast.HELD_BACK_MAX || rule == OrderRule.DELIVER)) {
            heldBack.put(message.sequence(), message);
        }
    }

    /** Returns the messages that are now in order, and keeps them until they are stable. */
    List<Message.Multicast> takeInOrder() {
        List<Message.Multicast> next = new ArrayList<>();
        while (heldBack.containsKey(received + 1)) {
            Message.Multicast message = heldBack.remove(++received);
            unstable.put(received, message);
            lastView = message.view().number();
            next.add(message);
        }
        return next;
    }

    /** Discards the messages that every member has. A member that has joined since begins after them. */
    void onStable(long upTo) {
        if (upTo <= stable()) {
            return;
        }
        received = Math.max(received, upTo);
        unstable.headMap(upTo, true).clear();
        heldBack.headMap(upTo, true).clear();
        watch.reset();
        if (unstable.isEmpty()) {
            acknowledged.clear();
            asked.clear();
        }
    }

    // ---------------------------------------------------------------- for the origin, or a member in its place

    /** Returns true if the acknowledgement answers a repeated message. */
    boolean onAcknowledged(PeerId member, long upTo) {
        if (!unstable.isEmpty()) {
            acknowledged.put(member, Math.min(upTo, received));
        }
        return asked.remove(member);
    }

    void onAsked(PeerId member) {
        asked.add(member);
    }

    void retainMembers(Set<PeerId> members) {
        acknowledged.keySet().retainAll(members);
        asked.retainAll(members);
    }

    /** Returns the unstable messages that a member has not acknowledged. The origin needs none of its own. */
    Collection<Message.Multicast> lackedBy(PeerId member) {
        return member.equals(id.origin)
                ? List.of()
                : unstable.tailMap(acknowledged.getOrDefault(member, id.start()), false)
                        .values();
    }

    /** Returns the number up to which all these members have acknowledged. */
    long acknowledgedByAll(Collection<PeerId> members) {
        return members.stream()
                .flatMap(member -> lackedBy(member).stream().limit(1))
                .mapToLong(lacked -> lacked.sequence() - 1)
                .reduce(received, Math::min);
    }

    /** Returns a message as this member sends it, which tells a new member where to begin. */
    Message.Multicast copyOf(Message.Multicast message) {
        return new Message.Multicast(id.origin, message.view(), message.sequence(), stable(), message.bytes());
    }
}
