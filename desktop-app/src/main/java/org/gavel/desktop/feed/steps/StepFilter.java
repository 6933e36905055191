package org.gavel.desktop.feed.steps;

import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessageType;
import org.gavel.protocol.wire.MessageType;
import org.gavel.protocol.wire.WireType;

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
                        .allMatch(each -> isRoutine(each.message().wireType(), datagram.groupOf(each)))
                : isRoutine(datagram.fragmentOf());
    }

    private boolean isRoutine(WireType type, long group) {
        boolean replicates = type == MessageType.APPEND || type == MessageType.HELD;
        return isRoutine(type) || replicates && !ringLog && group == Links.RING_GROUP;
    }

    static boolean isRoutine(WireType type) {
        if (type instanceof AuctionMessageType ofAuctions) {
            return switch (ofAuctions) {
                case ASSIGN, ASSIGN_REPLY, ATTACHED, RECOVER, FINISHED -> false;
                default -> true;
            };
        }
        return switch ((MessageType) type) {
            case HELLO,
                    HELLO_REPLY,
                    ANNOUNCE,
                    HEARTBEAT,
                    PROBE,
                    PROBE_REPLY,
                    PROBE_REQUEST,
                    OVERDUE,
                    UNREACHABLE,
                    PATH_CHECK,
                    FITNESS,
                    PROCESS_CHECK,
                    TOKEN_ACK,
                    PRE_VOTE,
                    PRE_VOTE_REPLY,
                    MULTICAST,
                    MULTICAST_ACK,
                    STABILITY,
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
