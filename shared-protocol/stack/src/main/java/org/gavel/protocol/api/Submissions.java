package org.gavel.protocol.api;

import java.util.ArrayDeque;
import java.util.Deque;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Origin;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.membership.RingParticipant;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * Carries a member's commands to the manager, one at a time, and repeats each until it is applied. The log recognises a
 * repetition by its session and sequence number, so each command takes effect exactly once.
 */
final class Submissions {
    private final NodeContext context;
    private final RingParticipant<?> participant;
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long session;
    /** The sequence number of the first waiting command. */
    private long sequence;

    Submissions(NodeContext context, RingParticipant<?> participant) {
        this.context = context;
        this.participant = participant;
    }

    /** Begins a session with a ring that this node enters. */
    void onRingEntered() {
        session = context.randomId();
        sequence = 1;
    }

    void add(byte[] command) {
        waiting.add(command);
        if (waiting.size() == 1) {
            send();
        }
    }

    /** Sends the first waiting command, if the ring has a manager. */
    void send() {
        NodeRef manager = participant.leader();
        if (waiting.isEmpty() || manager == null || participant.ring() == null) {
            return;
        }
        Message.Submit submit = new Message.Submit(context.self().uid(), session, sequence, sequence, waiting.peek());
        if (context.isSelf(manager)) {
            if (isApplied(submit)) {
                onApplied(session, sequence);
            }
        } else {
            participant.ring().links().send(manager, Links.RING_GROUP, submit);
        }
    }

    /** Answers a repeated command, because a member that has caught up by a snapshot has not seen its entry. */
    void onSubmit(Origin from, Message.Submit submit) {
        if (participant.isRingGroup(from.group()) && isApplied(submit)) {
            context.links()
                    .send(from.node(), from.group(), new Message.Answer(submit.session(), submit.sequence(), 0, ""));
        }
    }

    /** Appends a command to the log unless it is there already, and returns true if it has been applied before. */
    private boolean isApplied(Message.Submit submit) {
        RingGroup<?> ring = participant.ring();
        return ring.group().submit(submit, 0).kind() == SubmitResult.Kind.ANSWERED
                && ring.state().hasUsersData();
    }

    void onApplied(LogEntry entry) {
        onApplied(entry.session(), entry.sequence());
    }

    void onApplied(long itsSession, long itsSequence) {
        if (itsSession == session && itsSequence == sequence) {
            waiting.remove();
            sequence++;
            context.host().atEndOfPass(this::send);
        }
    }
}
