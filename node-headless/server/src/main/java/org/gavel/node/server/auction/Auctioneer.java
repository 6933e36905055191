package org.gavel.node.server.auction;

import java.util.Optional;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.messages.QuorumNotice;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * The leader of an auction's group. It takes bids and appends them to the log. {@link AttachedClients} delivers the
 * log, {@link AuctionCloser} ends the auction, and {@link ManagerReports} informs the manager. Every member has an
 * instance, which works between {@link #start} and {@link #stop}. At other times it turns clients away.
 */
public final class Auctioneer {
    /** How long a finished group keeps answering its participants after the ring has committed the result. */
    public static final long LINGER_MS = 30_000;
    /** A heartbeat tick that is later than this means that the process was frozen. */
    private static final int LATE_MS = 500;

    private final NodeContext context;
    private final Auctions.Listener node;
    private final AuctionReplica replica;
    private final Roster roster;
    private final AuctionClock clock;
    private final DirectoryView directory;
    private final Staffing replacement;
    private final HeartbeatSender heartbeats;
    private final ResultReporter results;
    private final ReplicaReporter reporter;
    private final PendingLookups lookups;
    private final StampedLog commands;
    private final AttachedClients clients;
    private final AuctionCloser closer;
    private final ManagerReports reports;
    private final BidTrace trace;
    private final ArrivalTrace arrivals;
    private final AccessControl access;
    private final BlockedMaximums blockedMaximums;
    private final LedgerCopy ledgerCopy;

    private boolean serving;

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
        clock = replica.clock();
        commands = new StampedLog(replica.log(), context.host());
        clients = new AttachedClients(context, node, replica);
        closer = new AuctionCloser(context, replica, commands);
        reports = new ManagerReports(context, node, replica, roster, replacement);
        trace = new BidTrace(context, replica, clients::find);
        arrivals = new ArrivalTrace(context, replica, clients);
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
        commands.start();
        reports.start();
        replacement.start();
        clients.start();
        context.trace(
                AuctionTraceSource.AUCTION,
                TraceKind.SERVING,
                replica.number(),
                Uid.NOBODY,
                "is the auctioneer of " + replica.auctionId());
        if (state().phase() == AuctionPhase.PENDING) {
            commands.propose(AuctionCommand.open(replica.terms()), 0);
        }
        closer.start();
        lookups.announceSelf(arrivals::onLookupAnswered);
        onHeartbeatTick();
    }

    void stop() {
        if (serving) {
            serving = false;
            closer.stop();
            reports.stop();
            clients.stop();
        }
    }

    /** Returns the number of clients to which this node delivers the log. */
    public int participants() {
        return clients.participants();
    }

    /** Returns whether this node delivers the log to this client. */
    public boolean serves(PeerId client) {
        return clients.contains(client);
    }

    /** Returns how far the log has reached those clients. */
    public DeliveryReport deliveries() {
        return clients.report();
    }

    /** Returns the number of clients whose acknowledgements are being tracked. */
    public int acknowledgements() {
        return clients.acknowledgements();
    }

    private boolean isRunning() {
        return state().phase() == AuctionPhase.RUNNING;
    }

    private AuctionState state() {
        return replica.state();
    }

    // ---------------------------------------------------------------- messages

    /** Returns false if the message is not one for the auctioneer. */
    public boolean onMessage(NodeRef sender, Message message) {
        if (message instanceof Message.Submit submit) {
            onSubmit(sender, submit);
        } else if (message instanceof AuctionMessage.Attach attach) {
            onAttach(sender, attach);
        } else if (message instanceof Message.DeliveredUpTo delivered) {
            if (clients.onDeliveredUpTo(sender, delivered)) {
                onRingChanged();
            }
        } else if (message instanceof AuctionMessage.Replacement answer) {
            if (serving) {
                replacement.onReplacement(answer);
            }
        } else {
            return false;
        }
        return true;
    }

    /** Notes that a client's search for the auctioneer was answered. */
    void onLookupAnswered(NodeRef client) {
        arrivals.onLookupAnswered(client);
    }

    private void onAttach(NodeRef client, AuctionMessage.Attach attach) {
        clients.onAttach(client, attach, this::pausedNotice);
        if (!attach.isRelay() && clients.contains(client.peer())) {
            arrivals.onAttached(clients.find(client.peer()), attach.fromIndex());
        }
    }

    private void onSubmit(NodeRef client, Message.Submit submit) {
        if (!serving) {
            clients.detachAsNotAuctioneer(client);
            return;
        }
        Optional<String> refusal = access.check(client, submit);
        if (refusal.isPresent()) {
            clients.detach(client, DetachReason.REFUSED, refusal.get());
            return;
        }
        if (access.mustWait(client, submit)) {
            clients.rememberTurnedAway(client, submit);
            return;
        }
        SubmitResult result =
                commands.submit(new CurrencyCheck(replica, node).checked(access.screened(submit)), clock.nowMs());
        clients.onSubmitted(client, submit);
        trace.onSubmitted(client, submit, result);
        arrivals.onSubmitted(client, result);
        switch (result.kind()) {
            case APPENDED, QUEUED, DUPLICATE_PENDING -> {}
            case BUSY -> clients.rememberTurnedAway(client, submit);
            case ANSWERED ->
                clients.send(
                        client,
                        new Message.Answer(submit.session(), submit.sequence(), result.index(), result.outcomeText()));
            case GAP -> clients.send(client, new Message.ResendFrom(submit.session(), result.sequence()));
            case NOT_SERVING -> clients.detachAsNotAuctioneer(client);
            case REFUSED -> clients.detach(client, DetachReason.REFUSED, result.sentence());
        }
    }

    /**
     * Tells a client at once if it is no longer attached. One that was dropped while it was frozen or unreachable would
     * otherwise need three heartbeat periods to find out.
     */
    void onClientHeartbeat(NodeRef client) {
        if (!serving) {
            clients.detachAsNotAuctioneer(client);
        } else if (clients.find(client.peer()) == null) {
            clients.detach(
                    client,
                    DetachReason.DROPPED,
                    "this client did not respond for too long and was disconnected; rejoin to continue");
        }
    }

    /** Stops delivering to a client that has closed. */
    public void onGoodbye(NodeRef sender) {
        if (serves(sender.peer())) {
            clients.onPeerGone(sender.peer());
            context.links().close(sender);
        }
    }

    void onPeerGone(PeerId peer) {
        clients.onPeerGone(peer);
        replacement.onLinkClosed(peer);
    }

    /** Continues delivery to a client whose send window has room again. */
    void onRoom(NodeRef peer) {
        clients.onRoom(peer);
    }

    // ---------------------------------------------------------------- events of the replicated log

    void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (!serving) {
            return;
        }
        trace.onCommitted(entry, outcome.json());
        if (entry.kind() != LogEntry.Kind.COMMAND) {
            replacement.reconfigureIfNeeded();
            reports.reportVotersIfChanged();
        }
        closer.onApplied(entry);
        if (isRunning() && entry.kind() == LogEntry.Kind.COMMAND && state().isSale()) {
            ledgerCopy.onOutcome(outcome.json());
            if (!state().recomputed().lots().isEmpty()) {
                blockedMaximums.check(); // The history may have brought one back.
            }
        }
        if (entry.index() == replica.endIndex()) {
            onHeartbeatTick();
        }
    }

    /** Delivers the newly committed entries. Those that were committed together reach a participant in one message. */
    void deliver() {
        clients.deliver();
    }

    void onPaused() {
        announce(pausedNotice());
    }

    void onResumed() {
        closer.extendLotsAfterInterruption();
        closer.setEndTimer();
        announce(QuorumNotice.RESUMED.message(replica.auctionId() + " has resumed"));
    }

    /**
     * Tells the participants and the manager that the auction has paused or resumed. The manager needs to know at once,
     * because it lets an operator release a paused auction but not a running one.
     */
    private void announce(Message.Notice notice) {
        clients.all().forEach(c -> clients.send(c, notice));
        reports.reportToManager();
    }

    private Message.Notice pausedNotice() {
        return QuorumNotice.PAUSED.message(reporter.pauseNotice(node.lastKnownRingState()));
    }

    void onFollowerLost(NodeRef follower) {
        replacement.onLost(follower);
        reports.reportVotersIfChanged();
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
        clock.tell(closer.quorumSilentMs(), context.settings().heartbeatMs() + LATE_MS);
        closer.retryExtension();
        followRingState();
        closer.setEndTimer();
        heartbeats.sendToFollowers();
        clients.all().forEach(heartbeats::sendToClient);
        if (!replica.isPaused()) {
            clients.requestTurnedAwayCommands();
        }
        reports.reportToManager();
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
            if (roster.followRing()) {
                replacement.reconfigureIfNeeded();
            }
            if (reports.reportVotersIfChanged()) {
                replacement.review();
            }
        }
    }

    /** Reports to a new manager, and has the group freed once the ring has committed the result. */
    void onRingChanged() {
        reports.reportIfManagerChanged();
        if (serving && replica.isOver() && directory.isSettled()) {
            reports.onSettled(clients.haveAcknowledged(replica.endIndex()));
        }
    }

    void onConfiguration() {
        reports.reportIfAcceptorsChanged();
    }

    /** Returns the time left, or null if the auction has no closing time or is over. */
    public Long endsInMs() {
        long endsAtMs = state().standing().endsAtMs();
        return endsAtMs <= 0 || replica.isOver() ? null : Math.max(0, endsAtMs - state().clockMs(clock.nowMs()));
    }
}
