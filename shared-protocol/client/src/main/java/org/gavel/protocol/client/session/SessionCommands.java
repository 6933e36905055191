package org.gavel.protocol.client.session;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/**
 * Tracks the unanswered commands of one session. They are sent in order to the current auctioneer, sent again after
 * every failover, and answered exactly once (protocol.md sections 7 and 10).
 */
final class SessionCommands {
    private static final long SWEEP_MS = 250;

    private enum Timer {
        SWEEP
    }

    private final ClientContext context;
    private final ServerCalls calls;
    private final String auctionId;
    /** The session's number in the auction's log. */
    private final long session;

    private final Attachment attachment;
    private final Timers<Timer> timers;
    private final ResendPace resends;
    private final SessionWindow window = new SessionWindow();
    private final UnansweredBids unansweredBids;
    /**
     * The last command sent to any auctioneer, and the last one sent to an earlier auctioneer. Commands up to the
     * latter may have taken effect, whatever the current auctioneer answers.
     */
    private long sentLast;

    private long sentBefore;

    SessionCommands(ClientContext context, ServerCalls calls, String auctionId, Attachment attachment) {
        this.context = context;
        this.calls = calls;
        this.auctionId = auctionId;
        session = context.host().random();
        this.attachment = attachment;
        unansweredBids = new UnansweredBids(auctionId, session);
        timers = new Timers<>(context.host(), timer -> onSweep());
        resends = new ResendPace(context.host(), session, this::resendFrom);
    }

    SessionWindow window() {
        return window;
    }

    <T> CompletableFuture<T> submit(Command<T> command) {
        if (window.isFull()) {
            command.fail(new RefusedException(SessionWindow.UNANSWERED_MAX + " of your commands are unanswered in "
                    + auctionId + "; wait for their answers"));
            return command.future;
        }
        if (context.settings().timeoutMs() > 0) {
            command.deadlineMs = context.host().nowMs() + context.settings().timeoutMs();
            timers.setIfIdle(Timer.SWEEP, SWEEP_MS);
        }
        command.sequence = window.add(command);
        pump();
        return command.future;
    }

    /** Sends pending commands while the session is attached and the link's window has room. */
    void pump() {
        if (!attachment.isAttached()) {
            return;
        }
        for (long sequence = window.nextToSend(); sequence != 0; sequence = window.nextToSend()) {
            Command<?> command = window.get(sequence);
            if (command != null) {
                if (command.body == null) {
                    return;
                }
                if (!attachment.send(new Message.Submit(
                        context.settings().bidder(), session, sequence, window.lowestUnanswered(), command.body))) {
                    return;
                }
                command.everSent = true;
                sentLast = Math.max(sentLast, sequence);
            }
            window.sent(sequence);
        }
    }

    /** Schedules all unanswered commands to be sent to a new auctioneer. */
    void resendUnanswered() {
        sentBefore = sentLast;
        window.resendFrom(window.lowestUnanswered());
    }

    void onResendFrom(Message.ResendFrom message) {
        resends.onResendFrom(message);
    }

    private void resendFrom(long sequence) {
        window.resendFrom(sequence);
        pump();
    }

    /** Returns true if the client and session number identify this session. */
    boolean isOwn(Uid client, long sessionNumber) {
        return sessionNumber == session && client.equals(context.settings().bidder());
    }

    /** Removes and returns an answered command. Returns null if the command is unknown or was already answered. */
    Command<?> answered(long sequence) {
        return window.answered(sequence);
    }

    void answer(Command<?> command, long index, ReportedOutcome outcome) {
        unansweredBids.answered(command.sequence, command.kind == BidKind.BID ? command.amountCents : 0, outcome);
        command.answer(index, outcome);
    }

    /** Returns true if no command that was sent is waiting for an answer. */
    boolean areAnswered() {
        return window.isEmpty() || sentLast == 0;
    }

    private void onSweep() {
        window.overdue(context.host().nowMs(), command -> {
            if (calls.hasHeard()) {
                command.timeOut("no answer from the auction within "
                        + context.settings().timeoutMs() + " ms; the command is still pending and may yet take effect");
            } else {
                command.fail(calls.noCluster());
            }
        });
        if (!window.isEmpty()) {
            timers.set(Timer.SWEEP, SWEEP_MS);
        }
    }

    /** Returns the last command that may have taken effect. It must be called before the attachment ends. */
    long mayBeTaken() {
        return attachment.isAttached() ? sentBefore : sentLast;
    }

    /**
     * Completes all remaining commands when the session ends.
     *
     * @param mayBeTaken the value of {@link #mayBeTaken} before the attachment ended
     * @param closing the event that ended the auction, or null
     * @param afterward the answer that the auction would give now
     * @param ofSale infers a command's outcome from the record of a sale, or returns null if it cannot
     */
    void end(
            ClientException failure,
            long mayBeTaken,
            AuctionEvent closing,
            ReportedOutcome afterward,
            Function<CommandId, ReportedOutcome> ofSale) {
        timers.cancelAll();
        for (Command<?> command : window.clear()) {
            ReportedOutcome inferred = !command.everSent || failure != null
                    ? null
                    : unansweredBids.judge(command.sequence, command.kind, command.amountCents, closing);
            if (command.everSent && inferred == null) {
                inferred = ofSale.apply(new CommandId(context.settings().bidder(), session, command.sequence));
            }
            if (inferred != null) {
                command.answer(0, inferred);
            } else if (failure instanceof RefusedException && command.sequence <= mayBeTaken) {
                command.fail(new NoAnswerException(
                        failure.getMessage() + "; commands that were already sent may have taken effect"));
            } else {
                command.end(failure, afterward);
            }
        }
    }
}
