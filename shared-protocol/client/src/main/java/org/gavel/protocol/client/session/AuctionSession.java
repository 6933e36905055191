package org.gavel.protocol.client.session;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.QuorumNotice;
import org.gavel.protocol.multicast.OrderedReceiver;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * One client's part in one auction: follows the total order, sends commands in session order, and does so again with every successor of
 * the active (protocol.md sections 7 and 10). Commands survive the connection: each is answered once, by its entry in the stream or, if
 * that was delivered long ago, by {@link Message.Answer}.
 */
public final class AuctionSession implements Attachment.Owner, OrderedReceiver.Sink {
    /** So long after the close this session answers whoever is late; then the house is asked, where another auction may have the name by now. */
    private static final long OVER_MS = 3_000;

    private final ClientContext context;
    private final ServerCalls calls;
    private final String auctionId;
    private final Attachment attachment;
    private final SessionCommands commands;
    private final OrderedEventStream stream = new OrderedEventStream(this);
    private final Audience audience;
    private final LogReplica replica = new LogReplica();
    private final SilenceDetector silence;
    private final ReplicaViews views;
    private final Participation part;
    private final AuctionEventRouter news;
    private final JoinCommands joins;

    private SessionObserver observer = SessionObserver.NONE;
    private boolean reconnecting;
    private boolean toldToWait;
    /** Null until one was. */
    private NodeRef followedLast;
    private long endedAtMs;
    /** A session ends with its auction, so a reservation does not outlive the ring that confirmed it. There are at most {@link SaleWord#PADDLE_MAX}. */
    private final Set<Integer> reservedPaddles = new HashSet<>();

    public AuctionSession(ClientContext context, ServerCalls calls, String auctionId, ObjLongConsumer<AuctionSession> onGroup) {
        this.context = context;
        this.calls = calls;
        this.auctionId = auctionId;
        audience = new Audience(auctionId);
        views = new ReplicaViews(auctionId, context.settings().bidder(), context.host(), audience, replica);
        silence = new SilenceDetector(context.host(), calls, audience);
        attachment = new Attachment(context, calls, auctionId, this, group -> onGroup.accept(this, group));
        commands = new SessionCommands(context, calls, auctionId, attachment);
        part = new Participation(commands.window());
        news = new AuctionEventRouter(auctionId, context.settings().bidder(), audience, replica, views, part);
        joins = new JoinCommands(context, calls, auctionId, this::pump);
        attachment.start();
    }

    public boolean isEnded() {
        return attachment.isEnded();
    }

    /** Returns true while the session has lost its auctioneer, so that its replica may be out of date. */
    public boolean isReconnecting() {
        return reconnecting;
    }

    /** Ended, and not because the auction has just closed: a further call deserves a fresh session. */
    public boolean isReplaceable() {
        return isEnded() && (audience.closing() == null || context.host().nowMs() - endedAtMs >= OVER_MS);
    }

    @Override
    public long nextIndex() {
        return stream.nextIndex();
    }

    @Override
    public long attachFrom() {
        return audience.isUntold() || needsSnapshot() ? 0 : stream.nextIndex();
    }

    @Override
    public boolean isRelay() {
        return observer != SessionObserver.NONE;
    }

    // ---------------------------------------------------------------- calls

    /** Whoever leaves, perhaps by another program, while something is unanswered, and wants more of the auction, goes on in the same session. */
    private void comeBack() {
        if (!isEnded() && part.isLeaving() && audience.closing() == null) {
            part.beginAnew();
        }
    }

    public CompletableFuture<JoinResult> join(AuctionListener listener) {
        comeBack();
        if (isEnded() || part.isOver()) {
            audience.tellEnd(listener);
            return CompletableFuture.completedFuture(new JoinResult(auctionId, 0, true));
        }
        if (audience.isFull()) {
            return CompletableFuture.failedFuture(audience.full());
        }
        CompletableFuture<JoinResult> answer = commands.submit(joinCommand());
        if (!answer.isCompletedExceptionally()) {
            listen(listener);
        }
        return answer;
    }

    private void listen(AuctionListener listener) {
        audience.add(listener, stream.nextIndex() > 0);
        views.changed();
        if (audience.isUntold()) {
            rejoin();
        }
    }

    public void watch(AuctionListener listener) {
        comeBack();
        if (isEnded() || part.isOver()) {
            audience.tellEnd(listener);
        } else if (audience.isFull()) {
            listener.onEnd(audience.full());
        } else {
            listen(listener);
        }
    }

    public CompletableFuture<Quote> quote() {
        comeBack();
        return isEnded() || part.isOver() ? CompletableFuture.completedFuture(Quote.UNKNOWN) : views.quote();
    }

    /** Of a sale of many lots, as this client's own copy has it, also once it is over. */
    public CompletableFuture<SaleInfo> sale() {
        CompletableFuture<SaleInfo> answer = views.sale();
        if (isEnded()) {
            views.end(null);
        }
        return answer;
    }

    /** Whatever is said to a sale of many lots; a bidder joins first. */
    public CompletableFuture<BidResult> say(SaleWord word) {
        boolean joinsFirst = !word.isClerks();
        CompletableFuture<BidResult> answer = submit(Command.of(word.sentAt(context.host().wallClockMs()), context.settings().name()), joinsFirst);
        return word.action() == SaleAction.CLOSE_LOTS ? answer.thenCompose(this::afterClosing) : answer;
    }

    /** Holds back the answer to a close until its lots are sold or passed, so that bills saved next have them all. */
    private CompletableFuture<BidResult> afterClosing(BidResult result) {
        return result.accepted() && !isEnded() ? views.whenClosed(result.seq()).thenApply(closed -> result) : CompletableFuture.completedFuture(result);
    }

    /** @param note null for none */
    public CompletableFuture<BidResult> bid(long amountCents, String note) {
        return submit(Command.bid(AuctionCommand.bid(amountCents, note), amountCents), true);
    }

    private CompletableFuture<BidResult> submit(Command<BidResult> command, boolean joinsFirst) {
        comeBack();
        if (isEnded() || part.isOver()) {
            return CompletableFuture.completedFuture(new BidResult(0, afterTheEnd()));
        }
        if (joinsFirst && !part.isJoinAsked()) {
            commands.submit(joinCommand());
        }
        return commands.submit(command);
    }

    /** Follows the auction for an observer, which takes the place of any earlier one. */
    public void observe(SessionObserver next) {
        observer.onEnd();
        observer = next;
        rejoin();
    }

    public LogReplica replica() {
        return replica;
    }

    /** Submits a guest's bid without joining. */
    public CompletableFuture<BidResult> submitRelayed(byte[] body) {
        return submit(Command.bid(body, 0), false);
    }

    public CompletableFuture<LeaveResult> leave() {
        if (isEnded() || part.isOver()) {
            return CompletableFuture.completedFuture(new LeaveResult(auctionId, 0));
        }
        part.askToLeave();
        return commands.submit(Command.leave(auctionId));
    }

    public void close() {
        end(new NoAnswerException("the client was closed before the answer arrived"));
    }

    private Command<JoinResult> joinCommand() {
        part.askToJoin();
        return joins.create();
    }

    public void pump() {
        commands.pump();
    }

    // ---------------------------------------------------------------- the active

    public Attachment attachment() {
        return attachment;
    }

    @Override
    public void onLooking(String why) {
        observer.onConnected(false);
        if (!reconnecting && stream.nextIndex() > 0) {
            reconnecting = true;
            silence.begin();
            audience.notice(NoticeKind.RECONNECTING, why + "; looking for the auctioneer of " + auctionId);
        }
    }

    @Override
    public void onFailed(ClientException failure) {
        end(failure);
    }

    @Override
    public boolean isWaiting() {
        return !commands.areAnswered();
    }

    @Override
    public void onBeat() {
        pump();
        if (needsSnapshot()) {
            rejoin();
        }
    }

    private boolean needsSnapshot() {
        return replica.hasDiverged() || observer.needsSnapshot();
    }

    public void onAttached(PeerId from, long group, AuctionMessage.Attached attached) {
        if (isEnded() || attached.active() == null || !attached.active().peer().equals(from) || attachment.isOfAnother(group)) {
            return;
        }
        if (!attachment.hasAskedLast(from)) {
            return; // a former active stood still, and answers what it was asked before its successor was found
        }
        if (attached.nextIndex() < stream.nextIndex()) {
            if (attachment.isAttached() && attachment.isWith(from)) {
                return; // the late answer to an attach that was asked twice; what it delivers again is known
            }
            // Whoever leads has all that was committed before it began; this one was deposed and does not know.
            attachment.onTurnedAway();
            return;
        }
        boolean snapshot = attached.snapshot() != null && !attached.snapshot().isEmpty();
        if (!snapshot && stream.nextIndex() > 0 && attached.nextIndex() > stream.nextIndex()) {
            attachment.becomeAttaching(attached.active(), group);
            return;
        }
        attachment.becomeAttached(attached.active(), group);
        commands.resendUnanswered();
        goOn(attached.nextIndex(), snapshot ? attached.snapshot() : null);
        observer.onConnected(true);
        boolean successor = followedLast != null && !followedLast.sameStart(attached.active()); // one that spoke up before the silence of the former was noticed
        followedLast = attached.active();
        if (reconnecting || successor || toldToWait) {
            reconnecting = false;
            toldToWait = false;
            silence.end();
            audience.notice(NoticeKind.RESUMED, "continuing with " + attached.active() + " at event " + stream.nextIndex());
        }
        endIfDone(); // whoever comes after the end is told the result, not refused
        pump();
        endIfDone();
    }

    private void goOn(long nextIndex, String snapshot) {
        boolean anew = nextIndex > stream.nextIndex() || snapshot != null && audience.isUntold();
        if (anew) {
            stream.startAt(nextIndex);
        } else {
            stream.resume();
        }
        if (snapshot != null) {
            news.onSnapshot(nextIndex - 1, snapshot, anew);
            if (replica.isCurrent() && replica.state().participant(context.settings().bidder()).isEmpty()) {
                part.onUnknownToAuction();
            }
            observer.onSnapshot();
        }
        joins.onAttached(snapshot);
    }

    public void onDetached(PeerId from, AuctionMessage.Detached detached) {
        if (!attachment.isWith(from)) {
            return;
        }
        switch (detached.code()) {
            case FINISHED -> { // the group is gone; the INM, or a former member, answers with the stored result
                news.onResult(ReportedOutcome.of(detached.body()));
                observer.onResult(ReportedOutcome.of(detached.body()));
                end(null);
            }
            case REFUSED -> end(new RefusedException(detached.body()));
            case DROPPED -> rejoin(); // it had given this client up, and serves it again once asked
            default -> attachment.onTurnedAway();
        }
    }

    private void rejoin() {
        if (attachment.isAttached()) {
            attachment.attachAgain();
        }
    }

    // ---------------------------------------------------------------- the stream

    public void onStream(PeerId from, Message message) {
        if (!attachment.isWith(from)) {
            return;
        }
        attachment.heard();
        switch (message.type()) {
            case DELIVERED -> onDelivered((Message.Delivered) message);
            case ANSWER -> onAnswer((Message.Answer) message);
            case RESEND_FROM -> commands.onResendFrom((Message.ResendFrom) message);
            case HEARTBEAT -> onHeartbeat((Message.Heartbeat) message);
            case NOTICE -> onNotice((Message.Notice) message);
            case GOODBYE -> attachment.onSuspicion(from, "shut down");
            default -> { }
        }
    }

    private void onDelivered(Message.Delivered delivered) {
        if (!attachment.isAttached()) {
            return;
        }
        try {
            stream.onDelivered(delivered);
        } catch (MalformedException e) {
            attachment.trace(TraceKind.MALFORMED, e.getMessage());
            attachment.attachAgain();
        }
        endIfDone();
    }

    @Override
    public void needFrom(long index) {
        attachment.attachAgain();
    }

    @Override
    public void onEntry(LogEntry entry, byte[] answer) {
        ReportedOutcome outcome = ReportedOutcome.of(Recomputed.detachedFrom(answer));
        boolean own = commands.isOwn(entry.client(), entry.session());
        Command<?> answered = own ? commands.answered(entry.sequence()) : null;
        boolean wasCurrent = replica.isCurrent();
        Outcome applied = news.onEntry(entry, answer, outcome, own);
        if (wasCurrent && replica.hasDiverged()) {
            attachment.trace(TraceKind.MALFORMED, "this client's replica of " + auctionId + " differs from the nodes'; reloading it from a snapshot");
            attachment.attachAgain();
        }
        observer.onEntry(entry, applied);
        if (answered != null) {
            endIfDone(); // first: whoever hears that it has left may join again at once
            answer(answered, entry.index(), outcome);
        }
    }

    private void onAnswer(Message.Answer answer) {
        Command<?> answered = commands.isOwn(context.settings().bidder(), answer.session()) ? commands.answered(answer.sequence()) : null;
        if (answered != null) {
            ReportedOutcome outcome = ReportedOutcome.of(Recomputed.detachedFrom(answer.outcome().getBytes(StandardCharsets.UTF_8)));
            part.note(answered, outcome);
            endIfDone();
            answer(answered, answer.index(), outcome);
        }
    }

    /** Who joins behind the close is told the result, as by the manager later on: that is no refusal. */
    private void answer(Command<?> command, long index, ReportedOutcome outcome) {
        if (command.join && outcome.isRejected() && audience.closing() != null) {
            command.end(null, afterTheEnd());
        } else {
            commands.answer(command, index, outcome);
        }
    }

    @Override
    public void onStandstill(String sentence) {
        toldToWait = true;
        audience.notice(NoticeKind.WAITING, sentence);
    }

    private void onNotice(Message.Notice notice) {
        boolean isPaused = QuorumNotice.PAUSED.isCodeOf(notice);
        attachment.onPaused(isPaused);
        observer.onConnected(!isPaused);
        audience.notice(isPaused ? NoticeKind.PAUSED : NoticeKind.RESUMED, notice.sentence());
    }

    private void onHeartbeat(Message.Heartbeat heartbeat) {
        if (attachment.isAttached()) {
            views.onAuctionTime(heartbeat.timeMs());
            observer.onAuctionTime(heartbeat.timeMs());
            if (stream.hasLostTail(heartbeat.commitIndex())) {
                attachment.attachAgain();
            }
        }
    }

    // ---------------------------------------------------------------- the end

    private void endIfDone() {
        if (part.isOver() && commands.areAnswered() && attachment.isAttached()) {
            attachment.send(new Message.DeliveredUpTo(stream.nextIndex() - 1));
            end(null);
        }
    }

    private void end(ClientException failure) {
        if (isEnded()) {
            return;
        }
        long mayBeTaken = commands.mayBeTaken();
        attachment.becomeEnded(failure == null ? "is over" : failure.getMessage());
        endedAtMs = context.host().nowMs();
        silence.end();
        commands.end(failure, mayBeTaken, audience.closing(), afterTheEnd(), views::inferOutcome);
        views.end(failure);
        audience.end(failure);
        observer.onEnd();
    }

    private ReportedOutcome afterTheEnd() {
        return ReportedOutcome.tooLate((part.hasLeft() ? ReasonCode.AUCTION_LEFT : ReasonCode.AUCTION_OVER).with(auctionId),
                audience.closing() == null ? ReportedOutcome.ABSENT : audience.closing().outcome().priceCents());
    }

    /** Returns the paddles that the ring has reserved for this session's commands, for {@code PaddleReservations} to add to. */
    public Set<Integer> reservedPaddles() {
        return reservedPaddles;
    }
}
