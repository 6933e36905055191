package org.gavel.desktop.feed.steps;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.WireType;

/**
 * A datagram in flight, as the production codec reads it.
 *
 * @param messages the messages in it, or the one of which it is a part; a bare acknowledgement has none
 * @param part its number among the fragments of that message, or 0
 * @param fragmentOf the type of a message that is not known in full and begins in this fragment, or null
 * @param ring the group number that the sender's ring has on the wire, or 0
 * @param doomed whether its receiver is down, or a fault keeps the receiver from hearing it
 */
public record DatagramView(
        long id,
        Endpoint from,
        Endpoint to,
        DatagramHeader header,
        List<Envelope> messages,
        int part,
        WireType fragmentOf,
        long ring,
        boolean held,
        boolean doomed) {
    /** A sender or receiver. A client has {@link Uid#NOBODY} as its node. */
    public record Endpoint(String name, Uid node) {}

    /** Returns a message's group, with {@link Links#RING_GROUP} for the sender's ring. */
    public long groupOf(Envelope envelope) {
        return ring != 0 && envelope.group() == ring ? Links.RING_GROUP : envelope.group();
    }

    /** Returns the message after which the datagram is named: the first one that is not routine, if there is one. */
    public Optional<Envelope> main() {
        return messages.stream()
                .min(Comparator.comparing((Envelope each) ->
                                StepFilter.isRoutine(each.message().wireType()))
                        .thenComparing(each -> groupOf(each) == Links.RING_GROUP)
                        .thenComparing(each -> each.message() instanceof Message.TookOver)
                        .thenComparing(each -> each.message() instanceof Message.Append append && append.count() == 0));
    }
}
