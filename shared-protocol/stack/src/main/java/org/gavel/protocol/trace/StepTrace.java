package org.gavel.protocol.trace;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.wire.Worded;

/**
 * A step that a node has taken with one other party. The desktop app tells its stories from such steps.
 *
 * @param sentence plain words, without the node's own name
 * @param entry the index of the log entry that the step concerns, or 0
 * @param facts see {@link TraceEvent.Facts}; may be null
 */
public record StepTrace(
        TraceSource protocol,
        Worded kind,
        long group,
        NodeRef peer,
        String sentence,
        long entry,
        TraceEvent.Facts facts) {
    public static StepTrace of(TraceSource protocol, Worded kind, long group, NodeRef peer, String sentence) {
        return new StepTrace(protocol, kind, group, peer, sentence, 0, null);
    }

    public StepTrace about(long index) {
        return new StepTrace(protocol, kind, group, peer, sentence, index, facts);
    }

    /** Returns this step with the nodes that it names. */
    public StepTrace naming(List<Uid> nodes) {
        return with(group, 0, 0, nodes);
    }

    /** Returns this step with the index from which its peer lacks the log. */
    public StepTrace from(long index) {
        return with(group, 0, index, null);
    }

    /** Returns this step with the view that it concerns, in the form in which the event {@code view} has it. */
    public StepTrace in(ViewId view) {
        return with(view.foundation(), view.epoch(), view.number(), null);
    }

    private StepTrace with(long log, long epoch, long index, List<Uid> nodes) {
        return new StepTrace(
                protocol,
                kind,
                group,
                peer,
                sentence,
                entry,
                new TraceEvent.Facts(log, epoch, index, nodes, null, null, null, null, null, 0));
    }

    /** Returns the event in which this node reports the step. */
    public TraceEvent at(long wallClockMs, Uid node) {
        TraceEvent event = TraceEvent.ofMessage(
                        wallClockMs,
                        node,
                        protocol.word(),
                        kind.word(),
                        group,
                        peer.uid(),
                        sentence,
                        peer.uid(),
                        0,
                        peer.name())
                .with(facts);
        return entry == 0 ? event : event.about(entry);
    }
}
