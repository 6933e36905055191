package org.gavel.protocol.multicast;

/**
 * What a receiver does with a numbered message. Both multicasts use this rule, and differ in who gives the numbers. In
 * {@link FifoMulticast} each sender numbers its own messages, so only these keep their order. In
 * {@link TotalOrderMulticast} the leader's log numbers those of all senders, so everybody delivers them in one order.
 */
enum OrderRule {
    /** The message is the next one. */
    DELIVER,
    /** It has been delivered before, so delivering it again would break "exactly once". */
    DISCARD,
    /** An earlier one is missing, which must be sent again and delivered first. */
    WAIT;

    /** @param next the number of the first message that has not been delivered */
    static OrderRule apply(long number, long next) {
        if (number == next) {
            return DELIVER;
        }
        return number < next ? DISCARD : WAIT;
    }
}
