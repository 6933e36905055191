package org.gavel.protocol.api;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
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
    private final Consumer<String> onRefused;
    private long foundation;
    private long session;
    /** The sequence number of the first waiting command. */
    private long sequence;

    Submissions(NodeContext context, RingParticipant<?> participant, Consumer<String> onRefused) {
        this.onRefused = onRefused;
        this.context = context;
        this.participant = participant;
    }

    /**
     * Begins a session with another ring. A member that was evicted keeps its session, because its command may have
     * been committed.
     */
    void onRingEntered(long itsFoundation) {
        if (itsFoundation != foundation) {
            foundation = itsFoundation;
            session = context.randomId();
            sequence = 1;
        }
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
            append(submit).ifPresent(this::onAnswer);
        } else {
            participant.ring().links().send(manager, Links.RING_GROUP, submit);
        }
    }

    void onSubmit(Origin from, Message.Submit submit) {
        if (participant.isRingGroup(from.group())) {
            append(submit).ifPresent(answer -> context.links().send(from.node(), from.group(), answer));
        }
    }

    /**
     * Appends a command to the log unless it is there already. A member learns the result from the log, and needs an
     * answer only if the command is refused, or if a snapshot has hidden its entry.
     */
    private Optional<Message> append(Message.Submit submit) {
        RingGroup<?> ring = participant.ring();
        SubmitResult result = ring.group().submit(submit, 0);
        return switch (result.kind()) {
            case ANSWERED ->
                ring.state().hasUsersData()
                        ? Optional.of(new Message.Answer(submit.session(), submit.sequence(), result.index(), ""))
                        : Optional.empty();
            case REFUSED -> Optional.of(new Message.Notice("refused", result.sentence()));
            default -> Optional.empty();
        };
    }

    void onAnswer(Message message) {
        if (message instanceof Message.Answer answer) {
            onApplied(answer.session(), answer.sequence());
        } else if (message instanceof Message.Notice refusal) {
            onRefused.accept("the manager has refused a command: " + refusal.sentence());
        }
    }

    void onApplied(LogEntry entry) {
        onApplied(entry.session(), entry.sequence());
    }

    private void onApplied(long itsSession, long itsSequence) {
        if (itsSession == session && itsSequence == sequence) {
            waiting.remove();
            sequence++;
            context.host().atEndOfPass(this::send);
        }
    }
}
