package org.gavel.node.server.auction;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.ClockStamp;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.multicast.TotalOrderMulticast;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * The auctioneer opens and closes the auction, takes bids, delivers the log to the participants and reports to the
 * manager. Every member has an instance, which works between {@link #start} and {@link #stop}. At other times it turns
 * clients away.
 */
public final class Auctioneer {
    /** How long a finished group keeps answering its participants after the ring has committed the result. */
    public static final long LINGER_MS = 30_000;
    /** The most participants that can be attached to one auction. */
    static final int ATTACHED_MAX = 10_000;

    /** A heartbeat tick that is later than this means that the process was frozen. */
    private static final int LATE_MS = 500;
    /** After this many silent heartbeat periods the failure detector has decided whether there is a quorum. */
    private static final int SILENCE_MAX_HEARTBEATS = 4;
    /** How often a close that is due checks again whether it must wait. */
    private static final int QUORUM_CHECK_MS = 50;
    /** How soon a close is checked again after it was proposed. */
    private static final int CLOSE_RETRY_MS = 200;

    private enum Timer {
        END,
        LINGER
    }

    private final NodeContext context;
    private final Auctions.Listener node;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    private final AuctionClock clock;
    private final Roster roster;
    private final DirectoryView directory;
    private final Staffing replacement;
    private final HeartbeatSender heartbeats;
    private final ResultReporter results;
    private final ReplicaReporter reporter;
    private final PendingLookups lookups;
    private final Timers<Timer> timers;
    private final BidTrace trace;
    private final AccessControl access;
    private final BlockedMaximums blockedMaximums;
    private final LedgerCopy ledgerCopy;

    /** The attached clients, under the names that they gave. */
    private final Map<PeerId, NodeRef> attached = new LinkedHashMap<>();
    /** The highest index that each attached client has acknowledged. */
    private final Map<PeerId, Long> deliveredUpTo = new LinkedHashMap<>();
    /**
     * The first command of each client that was turned away because too many were in flight. A client sends a command
     * only once to each auctioneer, so the last command of a session would never come again unless it is requested.
     */
    private final Map<PeerId, Message.ResendFrom> turnedAway = new LinkedHashMap<>();

    private TotalOrderMulticast delivery;
    private ClockStamp stamps = new ClockStamp();
    /** The manager that received the latest report, or null if none has. */
    private NodeRef reportedTo;

    private List<Uid> reportedAcceptors = List.of();
    private List<Uid> reportedVoters = List.of();

    private boolean serving;
    private boolean proposedClose;
    /** Whether the lots' extension after an interruption has yet to be taken by the log. No lot closes before that. */
    private boolean owesExtension;
    /** The auction time at which the end timer fires. */
    private long endTimerAtMs;

    Auctioneer(
            NodeContext context,
            Auctions.Listener node,
            AuctionReplica replica,
            Roster roster,
            DirectoryView directory,
            Staffing replacement,
            HeartbeatSender heartbeats,
            ResultReporter results,
            ReplicaReporter reporter,
            PendingLookups lookups) {
        this.context = context;
        this.node = node;
        this.replica = replica;
        this.roster = roster;
        this.directory = directory;
        this.replacement = replacement;
        this.heartbeats = heartbeats;
        this.results = results;
        this.reporter = reporter;
        this.lookups = lookups;
        log = replica.log();
        clock = replica.clock();
        timers = new Timers<>(context.host(), this::onTimer);
        trace = new BidTrace(context, replica, attached::get);
        access = new AccessControl(context, replica.machine(), node);
        blockedMaximums = new BlockedMaximums(replica, node::lastKnownRingState);
        ledgerCopy = new LedgerCopy(replica, directory, node::ringState);
    }

    // ---------------------------------------------------------------- starting and stopping

    void start() {
        // The node may be elected again while it serves. Commands that were not yet appended are lost with the old
        // epoch, and clients resend them only when they attach again, so all clients are detached first.
        stop();
        serving = true;
        proposedClose = false;
        stamps = new ClockStamp();
        replacement.start();
        delivery = new TotalOrderMulticast(context.links(), replica.number(), log, this::onTooSlow);
        context.trace(
                "auction",
                TraceKind.SERVING,
                replica.number(),
                Uid.NOBODY,
                "is the auctioneer of " + replica.auctionId());
        if (state().phase() == AuctionPhase.PENDING) {
            propose(AuctionCommand.open(replica.terms()), 0);
        }
        extendLotsAfterInterruption();
        setEndTimer();
        lookups.announceSelf();
        onHeartbeatTick();
    }

    void stop() {
        if (serving) {
            serving = false;
            timers.cancelAll();
            attached.values()
                    .forEach(c -> detach(
                            c,
                            DetachReason.NOT_AUCTIONEER,
                            "this node is no longer the auctioneer of " + replica.auctionId()));
            attached.clear();
            deliveredUpTo.clear();
            turnedAway.clear();
            trace.clear();
            delivery = null;
        }
    }

    /** Returns the number of clients to which this node delivers the log. */
    public int participants() {
        return delivery == null ? 0 : delivery.participants();
    }

    /** Returns the number of clients whose acknowledgements are being tracked. */
    public int acknowledgements() {
        return deliveredUpTo.size();
    }

    private boolean isRunning() {
        return state().phase() == AuctionPhase.RUNNING;
    }

    private AuctionState state() {
        return replica.state();
    }

    // ---------------------------------------------------------------- closing

    private void onTimer(Timer timer) {
        if (timer == Timer.END) {
            closeIfDue();
        } else {
            sendReport("over");
            timers.set(Timer.LINGER, context.settings().heartbeatMs());
        }
    }

    /**
     * Proposes the close once it is due. The state machine judges the entry by its timestamp, so an extension that is
     * earlier in the log wins (protocol.md section 9).
     */
    private void closeIfDue() {
        if (!serving || !isRunning() || replica.isPaused()) {
            return;
        }
        long leftMs = state().dueAtMs() - clock.nowMs();
        if (leftMs > 0) {
            setEndTimer();
        } else if (mustCloseWait(-leftMs)) {
            timers.set(Timer.END, QUORUM_CHECK_MS);
        } else if (!proposedClose) {
            proposedClose = propose(AuctionCommand.close(), clock.nowMs()) >= 0;
            timers.set(Timer.END, CLOSE_RETRY_MS);
        }
    }

    /**
     * Returns true if a close could take effect after an interruption, however long nobody was able to bid. That would
     * happen to one that waits in the log for a silent quorum, or in the queue behind a change of acceptors.
     */
    private boolean mustCloseWait(long overdueMs) {
        long heartbeatMs = context.settings().heartbeatMs();
        return owesExtension
                || log.isReconfiguring()
                || quorumSilentMs() > heartbeatMs && overdueMs < SILENCE_MAX_HEARTBEATS * heartbeatMs;
    }

    /** Sets the end timer by auction time, which does not advance while the auction is paused. */
    private void setEndTimer() {
        if (isRunning()) {
            endTimerAtMs = state().dueAtMs();
            if (!state().isInBreak()) {
                timers.set(Timer.END, Math.max(0, endTimerAtMs - clock.nowMs()));
            }
        }
    }

    /** Gives a sale's bidders time to return after a failover or a pause, during which they could not see the lots. */
    private void extendLotsAfterInterruption() {
        owesExtension = false;
        if (isRunning() && state().isSale()) {
            owesExtension = propose(state().goOnCommand(), clock.nowMs()) < 0;
        }
    }

    /**
     * Returns how long ago a majority of the acceptors was last heard from. If the quorum turns out to be lost, nothing
     * can have been committed since then.
     */
    private long quorumSilentMs() {
        List<Acceptor> acceptors = log.committedConfiguration().acceptors();
        return acceptors.stream()
                .mapToLong(a -> context.isSelf(a.node()) ? 0 : silentMs(a.node().uid()))
                .sorted()
                .skip(Quorum.majorityOf(acceptors.size()) - 1)
                .findFirst()
                .orElse(0);
    }

    private long silentMs(Uid uid) {
        long agoMs = context.health().lastHeardAgoMs(uid);
        return agoMs < 0 ? Long.MAX_VALUE : agoMs;
    }

    // ---------------------------------------------------------------- messages

    /** Returns false if the message is not one for the auctioneer. */
    public boolean onMessage(NodeRef sender, Message message) {
        if (message instanceof Message.Submit submit) {
            onSubmit(sender, submit);
        } else if (message instanceof AuctionMessage.Attach attach) {
            onAttach(sender, attach);
        } else if (message instanceof Message.DeliveredUpTo delivered) {
            onDeliveredUpTo(sender, delivered);
        } else if (message instanceof AuctionMessage.Replacement answer) {
            if (serving) {
                replacement.onReplacement(answer);
            }
        } else {
            return false;
        }
        return true;
    }

    private void onAttach(NodeRef client, AuctionMessage.Attach attach) {
        if (!serving) {
            detachAsNotAuctioneer(client);
            return;
        }
        if (attached.size() >= ATTACHED_MAX && !attached.containsKey(client.peer())) {
            detach(
                    client,
                    DetachReason.REFUSED,
                    replica.auctionId() + " has reached its limit of " + ATTACHED_MAX
                            + " participants; try again later");
            return;
        }
        long applied = log.committedIndex();
        long from = attach.fromIndex();
        boolean resumes = from > 0 && from >= log.firstIndex() && from <= applied + 1;
        long next = resumes ? from : applied + 1;
        String snapshot = resumes ? "" : state().snapshot().toJson();
        if (!send(client, new AuctionMessage.Attached(replica.auctionId(), context.self(), next, snapshot))) {
            return; // The send window is full. The client will ask again.
        }
        attached.put(
                client.peer(),
                new NodeRef(client.uid(), client.incarnation(), client.address(), attach.name(), client.process()));
        if (replica.isPaused()) {
            send(client, pausedNotice());
        }
        delivery.attach(client, next);
        deliver();
    }

    private void onSubmit(NodeRef client, Message.Submit submit) {
        if (!serving) {
            detachAsNotAuctioneer(client);
            return;
        }
        Optional<String> refusal = access.check(client, submit);
        if (refusal.isPresent()) {
            detach(client, DetachReason.REFUSED, refusal.get());
            return;
        }
        if (access.mustWait(client, submit)) {
            rememberTurnedAway(client, submit);
            return;
        }
        SubmitResult result = submit(new CurrencyCheck(replica, node).checked(access.screened(submit)), clock.nowMs());
        trace.onSubmitted(client, submit, result);
        switch (result.kind()) {
            case APPENDED, QUEUED, DUPLICATE_PENDING -> {}
            case BUSY -> rememberTurnedAway(client, submit);
            case ANSWERED ->
                send(
                        client,
                        new Message.Answer(submit.session(), submit.sequence(), result.index(), result.outcomeText()));
            case GAP -> send(client, new Message.ResendFrom(submit.session(), result.sequence()));
            case NOT_SERVING -> detachAsNotAuctioneer(client);
            case REFUSED -> detach(client, DetachReason.REFUSED, result.sentence());
        }
    }

    private SubmitResult submit(Message.Submit command, long timeMs) {
        byte[] stamped =
                stamps.stampIfDue(command.bytes(), timeMs, context.host().wallClockMs());
        if (stamped == command.bytes()) {
            return log.submit(command, timeMs);
        }
        SubmitResult result = log.submit(command.withBytes(stamped), timeMs);
        if (result.kind() == SubmitResult.Kind.APPENDED) {
            stamps.onLogged(stamped, timeMs);
        }
        return result;
    }

    /** The effect of these commands depends on their time, so a later one does not repeat an earlier one. */
    private long propose(byte[] command, long timeMs) {
        byte[] stamped = stamps.stampIfDue(command, timeMs, context.host().wallClockMs());
        long index = log.propose(List.of(ByteBuffer.wrap(command), timeMs), stamped, timeMs);
        if (index > 0) {
            stamps.onLogged(stamped, timeMs);
        }
        return index;
    }

    private void rememberTurnedAway(NodeRef client, Message.Submit submit) {
        if (attached.containsKey(client.peer())) {
            turnedAway.merge(
                    client.peer(),
                    new Message.ResendFrom(submit.session(), submit.sequence()),
                    (first, next) -> first.session() == next.session() ? first : next);
        }
    }

    private void requestTurnedAwayCommands() {
        turnedAway.keySet().retainAll(attached.keySet());
        turnedAway.entrySet().removeIf(request -> send(attached.get(request.getKey()), request.getValue()));
    }

    private void onDeliveredUpTo(NodeRef client, Message.DeliveredUpTo acknowledgement) {
        if (attached.containsKey(client.peer())) {
            deliveredUpTo.merge(client.peer(), acknowledgement.index(), Math::max);
            onRingChanged();
        }
    }

    /**
     * Tells a client at once if it is no longer attached. One that was dropped while it was frozen or unreachable would
     * otherwise need three heartbeat periods to find out.
     */
    void onClientHeartbeat(NodeRef client) {
        if (!serving) {
            detachAsNotAuctioneer(client);
        } else if (!attached.containsKey(client.peer())) {
            detach(
                    client,
                    DetachReason.DROPPED,
                    "this client did not respond for too long and was disconnected; rejoin to continue");
        }
    }

    private void onTooSlow(NodeRef client) {
        attached.remove(client.peer());
        deliveredUpTo.remove(client.peer());
        context.trace(
                "multicast",
                TraceKind.CUT,
                replica.number(),
                client.uid(),
                "disconnected a participant that fell too far behind; it will rejoin and catch up");
        context.links().close(client);
        node.onClientCut(client.peer());
        context.links()
                .sendUnreliable(
                        client,
                        replica.number(),
                        DetachReason.DROPPED.message(
                                replica.auctionId(),
                                "this client fell too far behind and was disconnected; rejoin to continue"));
    }

    void onPeerGone(PeerId peer) {
        if (attached.remove(peer) != null && delivery != null) {
            delivery.detach(peer);
        }
        deliveredUpTo.remove(peer);
        replacement.onLinkClosed(peer);
    }

    /** Continues delivery to a client whose send window has room again. */
    void onRoom(NodeRef peer) {
        if (serving && attached.containsKey(peer.peer())) {
            delivery.onRoom(peer);
        }
    }

    private void detachAsNotAuctioneer(NodeRef client) {
        detach(client, DetachReason.NOT_AUCTIONEER, "this node is not the auctioneer of " + replica.auctionId());
    }

    private void detach(NodeRef client, DetachReason reason, String text) {
        send(client, reason.message(replica.auctionId(), text));
    }

    private boolean send(NodeRef to, Message message) {
        return context.links().send(to, replica.number(), message);
    }

    // ---------------------------------------------------------------- events of the replicated log

    void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (!serving) {
            return;
        }
        trace.onCommitted(entry, outcome.json());
        trace.onDelivered(entry);
        if (entry.kind() != LogEntry.Kind.COMMAND) {
            replacement.reconfigureIfNeeded();
            reportVotersIfChanged();
        }
        if (isRunning()) {
            boolean own =
                    entry.kind() == LogEntry.Kind.COMMAND && entry.client().isNobody();
            proposedClose &= !own;
            if (own || !proposedClose && state().dueAtMs() < endTimerAtMs) {
                setEndTimer(); // The next lot may end at the same time.
            }
            if (entry.kind() == LogEntry.Kind.COMMAND && state().isSale()) {
                ledgerCopy.onOutcome(outcome.json());
                if (!state().recomputed().lots().isEmpty()) {
                    blockedMaximums.check(); // The history may have brought one back.
                }
            }
        }
        if (entry.index() == replica.endIndex()) {
            timers.cancel(Timer.END);
            onHeartbeatTick();
        }
    }

    /** Delivers the newly committed entries. Those that were committed together reach a participant in one message. */
    void deliver() {
        if (serving) {
            delivery.committed(clock.nowMs());
        }
    }

    void onPaused() {
        announce(pausedNotice());
    }

    void onResumed() {
        extendLotsAfterInterruption();
        setEndTimer();
        announce(new Message.Notice("resumed", replica.auctionId() + " has resumed"));
    }

    /**
     * Tells the participants and the manager that the auction has paused or resumed. The manager needs to know at once,
     * because it lets an operator release a paused auction but not a running one.
     */
    private void announce(Message.Notice notice) {
        attached.values().forEach(c -> send(c, notice));
        reportToManager();
    }

    private Message.Notice pausedNotice() {
        return new Message.Notice("paused", reporter.pauseNotice(node.lastKnownRingState()));
    }

    void onFollowerLost(NodeRef follower) {
        replacement.onLost(follower);
        reportVotersIfChanged();
    }

    void onCaughtUp(NodeRef learner) {
        if (serving) {
            replacement.onCaughtUp(learner);
        }
    }

    // ---------------------------------------------------------------- heartbeats and the manager

    void onHeartbeatTick() {
        if (!serving) {
            return;
        }
        clock.tell(quorumSilentMs(), context.settings().heartbeatMs() + LATE_MS);
        if (owesExtension) {
            extendLotsAfterInterruption(); // The queue was full of commands that arrived during the interruption.
        }
        followRingState();
        setEndTimer();
        heartbeats.sendToFollowers();
        attached.values().forEach(heartbeats::sendToClient);
        if (!replica.isPaused()) {
            requestTurnedAwayCommands();
        }
        sendReport(reportedState());
        if (replica.isOver() && !directory.isSettled()) {
            results.sendIfDue();
        } else {
            replacement.review();
        }
        onRingChanged();
    }

    /** Runs after each change of the ring's state and with each heartbeat, and never for a bid. */
    void followRingState() {
        if (serving) {
            blockedMaximums.check();
            ledgerCopy.check();
            if (reportVotersIfChanged()) {
                replacement.review();
            }
        }
    }

    /**
     * Reports to a new manager, which does not know the price yet. Once the ring has committed the result, this also
     * asks for the group to be freed: at once if all participants have acknowledged the end, else after
     * {@link #LINGER_MS}.
     */
    void onRingChanged() {
        NodeRef manager = node.inm();
        if (manager != null && (reportedTo == null || !reportedTo.sameStart(manager))) {
            reportToManager();
        }
        if (!serving || !replica.isOver() || !directory.isSettled()) {
            return;
        }
        if (allAcknowledgedEnd()) {
            timers.set(Timer.LINGER, 0);
        } else {
            timers.setIfIdle(Timer.LINGER, LINGER_MS);
        }
    }

    private boolean allAcknowledgedEnd() {
        return attached.keySet().stream().allMatch(p -> deliveredUpTo.getOrDefault(p, 0L) >= replica.endIndex());
    }

    /** The manager judges from the acceptors which failures the auction survives, so it must not rely on old ones. */
    void onConfiguration() {
        if (serving && !reportedAcceptors.containsAll(livingAcceptors())) {
            reportToManager();
        }
    }

    /** Returns the acceptors of the committed configuration that are alive and have their replica. */
    private List<Uid> livingAcceptors() {
        return log.committedConfiguration().acceptors().stream()
                .filter(a -> roster.isLiving(a.node().peer()) && !log.replicas().isGone(a))
                .map(a -> a.node().uid())
                .toList();
    }

    private boolean reportVotersIfChanged() {
        boolean isChanged = !reportedVoters.equals(replacement.settledVoters());
        if (isChanged) {
            reportToManager();
        }
        return isChanged;
    }

    private void reportToManager() {
        if (serving) {
            sendReport(reportedState());
        }
    }

    private String reportedState() {
        return state().isInBreak()
                ? AuctionStatus.BREAK.word()
                : state().phase().word();
    }

    /**
     * Sends a report. An auction that has ended is never reported as paused: it needs no quorum, and its nodes should
     * be freed.
     */
    private void sendReport(String stateName) {
        NodeRef manager = node.inm();
        if (manager != null) {
            reportedTo = manager;
            reportedAcceptors = livingAcceptors();
            reportedVoters = replacement.settledVoters();
            Standing standing = state().standing();
            send(
                    manager,
                    new AuctionMessage.ActiveReport(
                            replica.auctionId(),
                            log.epoch(),
                            context.self(),
                            roster.living().stream().map(NodeRef::uid).toList(),
                            standing.priceCents(),
                            standing.leader(),
                            standing.leaderName(),
                            standing.bids(),
                            Math.max(0, standing.endsAtMs() - state().clockMs(clock.nowMs())),
                            replica.isPaused() && !replica.isOver() ? "paused" : stateName,
                            reportedAcceptors,
                            state().isSale() ? state().terms().item().title() : "",
                            reportedVoters));
        }
    }

    /** Returns the time left, or null if the auction has no closing time or is over. */
    public Long endsInMs() {
        long endsAtMs = state().standing().endsAtMs();
        return endsAtMs <= 0 || replica.isOver() ? null : Math.max(0, endsAtMs - state().clockMs(clock.nowMs()));
    }
}
