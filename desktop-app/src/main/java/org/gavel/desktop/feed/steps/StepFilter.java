package org.gavel.desktop.feed.steps;

import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.MessageType;

/**
 * Decides what the user sees, and therefore where a step stops.
 *
 * @param routine whether heartbeats, bare acknowledgements and other routine are shown
 * @param ringLog whether the manager's group is in focus; otherwise the replication of its log counts as routine
 */
public record StepFilter(boolean routine, boolean ringLog) {
    public static final StepFilter DEFAULT = new StepFilter(false, false);

    public boolean shows(DatagramView datagram) {
        return routine || datagram.held() || !isRoutine(datagram);
    }

    public boolean isRoutine(DatagramView datagram) {
        return datagram.fragmentOf() == null
                ? datagram.messages().stream()
                        .allMatch(each -> isRoutine(each.message().type(), datagram.groupOf(each)))
                : isRoutine(datagram.fragmentOf());
    }

    private boolean isRoutine(MessageType type, long group) {
        boolean replicates = type == MessageType.APPEND || type == MessageType.HELD;
        return isRoutine(type) || replicates && !ringLog && group == Links.RING_GROUP;
    }

    static boolean isRoutine(MessageType type) {
        return switch (type) {
            case HELLO,
                    HELLO_REPLY,
                    ANNOUNCE,
                    LOOKUP,
                    LOOKUP_REPLY,
                    HEARTBEAT,
                    PROBE,
                    PROBE_REPLY,
                    PROBE_REQUEST,
                    OVERDUE,
                    UNREACHABLE,
                    PATH_CHECK,
                    PROCESS_CHECK,
                    TOKEN_ACK,
                    PRE_VOTE,
                    PRE_VOTE_REPLY,
                    MULTICAST,
                    MULTICAST_ACK,
                    STABILITY,
                    ACTIVE_REPORT,
                    COPY_REPORT,
                    NEED_MEMBER,
                    REPLACEMENT,
                    REQUEST,
                    REPLY,
                    CROWD_REPLY,
                    ATTACH,
                    DETACHED,
                    NOTICE,
                    DELIVERED_UP_TO,
                    SUBSCRIBE,
                    STATUS,
                    TRACES,
                    RECALL,
                    RECALLED -> true;
            default -> false;
        };
    }
}
