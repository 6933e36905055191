package org.gavel.protocol.client.session;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;

/**
 * One command of a session on its way: its bytes, and the future that its one answer completes.
 *
 * @param <T> what the caller is told
 */
public final class Command<T> {
    /** Makes what the caller is told of the entry's place and outcome. */
    interface Result<T> {
        T of(long seq, ReportedOutcome outcome);
    }

    /** Null for a join that still waits for its paddle; it and all later commands are held back until then. */
    byte[] body;
    final boolean join;
    final boolean leave;
    /** Of a bid on a single item, else null. */
    final BidKind kind;
    /** Of a bid on a single item, else 0. */
    final long amountCents;
    /** Its number in the session. */
    long sequence;
    public final CompletableFuture<T> future = new CompletableFuture<>();
    private final Result<T> result;
    /** Host time after which the caller is told that no answer came; the command itself stays under way. */
    long deadlineMs = Long.MAX_VALUE;
    /** It left for an active at least once: if no answer comes, nobody here knows whether it took effect. */
    boolean everSent;
    /** Null until the caller has been told that no answer came in time. */
    private CompletableFuture<BidResult> lateAnswer;

    private Command(byte[] body, boolean join, boolean leave, BidKind kind, long amountCents, Result<T> result) {
        this.body = body;
        this.join = join;
        this.leave = leave;
        this.kind = kind;
        this.amountCents = amountCents;
        this.result = result;
    }

    public static Command<BidResult> bid(byte[] body, long amountCents) {
        return new Command<>(body, false, false, amountCents == 0 ? null : BidKind.BID, amountCents, BidResult::new);
    }

    /** Creates a command to a sale, or a maximum or buy-now for a single item. The fate of a lot's bid does not follow from the sale's total. */
    static Command<BidResult> of(SaleWord word, String sender) {
        boolean forItem = word.lot().isEmpty() && !word.isClerks();
        return new Command<>(word.toBytesSignedBy(sender), false, false, forItem ? word.bidKind() : null, forItem ? word.amountCents() : 0, BidResult::new);
    }

    static Command<JoinResult> join(String auctionId) {
        return new Command<>(null, true, false, null, 0, (seq, outcome) -> {
            refuseUnlessDone(seq, outcome);
            return new JoinResult(auctionId, seq, seq == 0);
        });
    }

    static Command<LeaveResult> leave(String auctionId) {
        return new Command<>(Commands.LEAVE, false, true, null, 0, (seq, outcome) -> {
            refuseUnlessDone(seq, outcome);
            return new LeaveResult(auctionId, seq);
        });
    }

    /** Number 0 stands for 'the auction was over': nothing to refuse then. */
    private static void refuseUnlessDone(long seq, ReportedOutcome outcome) {
        if (seq != 0 && outcome.reason() != null && !outcome.isAccepted()) {
            throw new RefusedException(outcome.reason());
        }
    }

    public void answer(long seq, ReportedOutcome outcome) {
        if (lateAnswer != null) {
            lateAnswer.complete(new BidResult(seq, outcome.asAnswerTo(body)));
            return;
        }
        T told;
        try {
            told = result.of(seq, outcome.asAnswerTo(body));
        } catch (RefusedException e) {
            future.completeExceptionally(e);
            return;
        }
        future.complete(told);
    }

    /**
     * Nothing more is heard of its auction.
     *
     * @param failure   why, or null: it is over
     * @param afterward what the auction would answer now
     */
    void end(ClientException failure, ReportedOutcome afterward) {
        if (failure != null) {
            fail(failure);
        } else if (join || leave || !everSent) {
            answer(0, afterward);
        } else {
            fail(new NoAnswerException("the auction ended before this command was answered; its result shows the winner"));
        }
    }

    /** Tells the caller that no answer came in time. The command stays under way. */
    void timeOut(String sentence) {
        lateAnswer = join || leave ? null : new CompletableFuture<>();
        future.completeExceptionally(new NoAnswerException(sentence, lateAnswer));
    }

    void fail(ClientException failure) {
        (lateAnswer == null ? future : lateAnswer).completeExceptionally(failure);
    }
}
