package org.gavel.protocol.client.session;

import java.util.List;
import java.util.function.LongConsumer;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.requests.Lookup;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * Finds the active of one auction, asks it for the stream, notices when it is gone, and finds its successor (protocol.md section 10).
 */
public final class Attachment {
    /** An active that does not answer an attach for this long is looked up again. */
    public static final long ATTACH_MS = 1_000;
    /** The longest wait for an auctioneer that attaches none of this client's sessions. */
    private static final long ATTACH_MS_MAX = 8_000;
    /** How long another's word that a suspect is the active counts for nothing: its own word counts at once. */
    static final long SUSPECT_MS = 1_000;
    /**
     * Lookups are answered once a second. The other half of a cluster that was cut in two does not know the auction; but after so many such answers in a row it may as
     * well be forgotten by all.
     */
    static final int UNKNOWN_MAX = 60;
    /**
     * The same for an auction never followed: a node that was cut off when it started leads a ring of its own for a moment, which knows none, and may answer first. That
     * many take 300 ms.
     */
    static final int NEVER_KNOWN_MAX = 3;
    /** After so long of hearing of another auction of that name only, ours is gone: the machines were started anew, and whoever asks wants to take part in that one. */
    static final long NAMESAKE_MS = 10_000;
    /** Missed heartbeats that mean silence. */
    static final int MISSED_MAX = 3;
    /** A timer of our own that late means that this process stood still (protocol.md section 5). */
    private static final long LATE_MS = 1_000;
    private static final long NEVER = Long.MIN_VALUE;

    /** Where the attachment stands. */
    enum State {
        /** Asks by broadcast where the active is. */
        LOOKING,
        /** Asked an active for the stream and waits for it to start. */
        ATTACHING,
        /** Follows the stream. */
        ATTACHED,
        /** Nothing more is heard. */
        ENDED
    }

    /** Whose attachment it is. */
    interface Owner {
        /** The first index not yet seen; 0: none was. */
        long nextIndex();

        /** From where to ask for the stream: the same, or 0 for a snapshot. */
        long attachFrom();

        /** Returns true if it bids for guests. */
        boolean isRelay();

        /** The active is probably gone; a successor is being looked for. */
        void onLooking(String why);

        /** There is no active, and there will be none until machines are back: the sentence names them. */
        void onStandstill(String sentence);

        /** The house does not know this auction, or no active could be found in time. */
        void onFailed(ClientException failure);

        /** Returns true if a command that was sent has no answer yet. */
        boolean isWaiting();

        /** Every half heartbeat period while attached. */
        void onBeat();
    }

    private enum Timer { ATTACH, BEAT, DISCOVERY, FIRST_ATTACH }

    private final ClientContext context;
    private final ServerCalls calls;
    private final String auctionId;
    private final Owner owner;
    private final LongConsumer onGroup;
    private final Lookup lookup;
    private final Timers<Timer> timers;
    private final CrashHints hints;
    private final OverdueAnswers overdue;
    private State state = State.LOOKING;
    private NodeRef active;
    private long group;
    private PeerId suspect = PeerId.UNKNOWN;
    private long suspectedAtMs;
    private PeerId turnedAwayBy = PeerId.UNKNOWN;
    private long turnedAwayAtMs;
    /** Answers in a row that the auction is not known. */
    private int unknowns;
    /** Since when this search has heard of another auction of this name only. */
    private long namesakeSinceMs = NEVER;
    /** The ring that was asked last has no auction of this name, and no majority to say that there is none. */
    private boolean ownRingCannotKnow;
    private long startedAtMs;
    private long askedAtMs;
    /** The wait for each session on the link. It doubles whenever the same auctioneer has been asked in vain. */
    private long patienceMs = ATTACH_MS;
    private long heardAtMs;
    private long beatAtMs;
    private boolean paused;
    /** Why there is no active, as was said last; empty while nobody has said it. */
    private String standstill = "";

    /** @param onGroup told the number of the group whose messages are the auction's */
    Attachment(ClientContext context, ServerCalls calls, String auctionId, Owner owner, LongConsumer onGroup) {
        this.context = context;
        this.calls = calls;
        this.auctionId = auctionId;
        this.owner = owner;
        this.onGroup = onGroup;
        lookup = new Lookup(context.host(), context.links(), context.lookups(), auctionId, calls::servers, () -> isAttached() ? active : null);
        timers = new Timers<>(context.host(), this::onTimer);
        hints = new CrashHints(context.host());
        overdue = new OverdueAnswers(context.host(), () -> isAttached() && owner.isWaiting(), () -> context.links().roundTripMicros(active), this::onOverdue);
    }

    void start() {
        startedAtMs = context.host().nowMs();
        timers.set(Timer.DISCOVERY, context.settings().discoveryMs());
        if (context.settings().timeoutMs() > 0) {
            timers.set(Timer.FIRST_ATTACH, context.settings().timeoutMs());
        }
        lookup.start(false);
    }

    boolean isAttached() {
        return state == State.ATTACHED;
    }

    boolean isEnded() {
        return state == State.ENDED;
    }

    /** True if {@code peer} is the active that is asked or followed. */
    boolean isWith(PeerId peer) {
        return (state == State.ATTACHED || state == State.ATTACHING) && active.peer().equals(peer);
    }

    /** True if {@code peer} is the last that was asked for the stream, whatever became of that. */
    boolean hasAskedLast(PeerId peer) {
        return active != null && active.peer().equals(peer);
    }

    /** To the present active, in order; false if its window is full, or there is none. */
    boolean send(Message message) {
        overdue.onSent();
        return state == State.ATTACHED && context.links().send(active, group, message);
    }

    void heard() {
        heardAtMs = context.host().nowMs();
        overdue.onHeard();
    }

    /** The lookups make the auction's other nodes probe the auctioneer. The client stays attached until a successor answers. */
    private void onOverdue(boolean isOverdue) {
        if (isAttached() && isOverdue) {
            lookup.start(true);
        } else if (isAttached() && !paused) {
            lookup.conclude();
        }
    }

    // ---------------------------------------------------------------- finding

    public void onLookupReply(AuctionMessage.LookupReply reply) {
        if (isOfAnother(reply.group())) {
            onNamesake();
            return;
        }
        if (calls.isOfOwnRing(reply)) {
            ownRingCannotKnow = reply.group() == 0 && reply.auctionState() != LookupState.UNKNOWN;
        }
        boolean onlyThere = ownRingCannotKnow && reply.group() != 0 && context.host().nowMs() - startedAtMs >= ServerCalls.OWN_RING_MS;
        if (owner.nextIndex() == 0 && !onlyThere && calls.isOfAnotherRing(reply, startedAtMs)) {
            return;
        }
        if (owner.nextIndex() == 0) {
            if (calls.mayFindBetterThan(reply)) {
                return;
            }
            calls.onUsed(reply);
        }
        namesakeSinceMs = NEVER;
        NodeRef named = reply.active();
        unknowns = reply.auctionState() == LookupState.UNKNOWN ? unknowns : 0;
        boolean ownWord = named != null && reply.answerer() != null && named.sameStart(reply.answerer());
        if (ownWord && isAttached() && named.sameStart(active) && reply.auctionState() == LookupState.RUNNING) {
            lookup.onAwaitedAnswer(reply.requestId());
        }
        if (named != null && isNews(named, ownWord, reply.auctionState() == LookupState.PAUSED)) {
            becomeAttaching(named, reply.group());
        } else if (named == null && state == State.LOOKING && reply.auctionState() == LookupState.FINISHED && reply.answerer() != null) {
            becomeAttaching(reply.answerer(), reply.group());
        } else if (named == null && state == State.LOOKING && reply.auctionState() == LookupState.STANDSTILL && reply.notice() != null) {
            standstill = reply.notice();
            owner.onStandstill(standstill);
        } else if (named == null && state == State.LOOKING && reply.auctionState() == LookupState.UNKNOWN && reply.inm() != null) {
            onUnknown();
        }
    }

    /**
     * An active's own word counts always, even unasked; another's only while looking or overdue, and not on one that has just failed us. One that is paused
     * may have a successor of which it cannot hear.
     */
    private boolean isNews(NodeRef named, boolean ownWord, boolean isPaused) {
        boolean failedUs = named.peer().equals(suspect) && context.host().nowMs() - suspectedAtMs < SUSPECT_MS;
        boolean turnedUsAway = named.peer().equals(turnedAwayBy) && context.host().nowMs() - turnedAwayAtMs < ServerCalls.TURNED_AWAY_MS;
        return !turnedUsAway && switch (state) {
            case LOOKING -> ownWord || !failedUs;
            case ATTACHING -> (ownWord && !isPaused || !ownWord && !failedUs && context.host().nowMs() - askedAtMs >= ATTACH_MS) && !named.sameStart(active);
            case ATTACHED -> ownWord && !isPaused && !named.sameStart(active);
            case ENDED -> false;
        };
    }

    /** Each ring counts its own auctions, so that two may have one name; their groups have different numbers (protocol.md section 8). */
    boolean isOfAnother(long number) {
        return owner.nextIndex() > 0 && number != 0 && number != group;
    }

    /** This client has started an auction; where it has our name, our ring is gone. */
    public void onStarted(long number) {
        if (isOfAnother(number)) {
            failForNamesake();
        }
    }

    private void onNamesake() {
        long nowMs = context.host().nowMs();
        if (state == State.LOOKING && namesakeSinceMs == NEVER) {
            namesakeSinceMs = nowMs;
        } else if (state == State.LOOKING && nowMs - namesakeSinceMs >= NAMESAKE_MS) {
            failForNamesake();
        }
    }

    private void failForNamesake() {
        owner.onFailed(new NoAnswerException("the name " + auctionId + " now belongs to a different auction: either all nodes were restarted, or two clusters are running; "
                + "unanswered commands may have taken effect"));
    }

    /** Said by somebody who should know. Once we have followed the auction, we know better and go on looking, for a while. */
    private void onUnknown() {
        if (owner.nextIndex() == 0) {
            if (++unknowns >= NEVER_KNOWN_MAX) {
                owner.onFailed(UnknownId.AUCTION.refusal(auctionId, "'list' shows the running auctions"));
            }
        } else if (state != State.LOOKING) {
            becomeLooking(active + " does not know " + auctionId, false);
        } else if (++unknowns >= UNKNOWN_MAX) {
            owner.onFailed(new NoAnswerException("the cluster no longer knows " + auctionId + ": either it ended long ago, or all nodes were restarted; "
                    + "unanswered commands may have taken effect"));
        }
    }

    public void onSuspicion(PeerId peer, String what) {
        if (isWith(peer)) {
            suspect(what, state == State.ATTACHING);
        }
    }

    public void onCrashHint(PeerId peer) {
        if (isWith(peer) && hints.isBelieved(peer)) {
            onSuspicion(peer, "has probably crashed");
        }
    }

    /** @param goesOn not for one that was asked in vain for {@link #ATTACH_MS}: it may have a successor by now, which a new search finds at once */
    private void suspect(String what, boolean goesOn) {
        suspect = active.peer();
        suspectedAtMs = context.host().nowMs();
        becomeLooking(active + " " + what, goesOn);
    }

    /** The active followed cannot commit anything, perhaps since the others go on without it: its successor is followed as soon as it is heard. */
    void onPaused(boolean nowPaused) {
        paused = nowPaused;
        if (paused && state == State.ATTACHED) {
            lookup.start(false);
        } else if (state == State.ATTACHED) {
            lookup.conclude();
        }
    }

    /** The one that we asked, or followed, says that it is not the active, or lacks what we have been told is committed. */
    void onTurnedAway() {
        turnedAwayBy = active.peer();
        turnedAwayAtMs = context.host().nowMs();
        becomeLooking(active + " is not the auctioneer of " + auctionId, state == State.ATTACHING);
    }

    /** @param goesOn the search that found the one just asked, and never followed, goes on; else it is a new one */
    private void becomeLooking(String why, boolean goesOn) {
        trace(TraceKind.LOOKING, why);
        giveUp();
        if (state == State.ATTACHED) {
            lookup.conclude(); // it may have been asking since the active was paused; this is more urgent
        }
        state = State.LOOKING;
        namesakeSinceMs = NEVER;
        timers.cancel(Timer.ATTACH);
        timers.cancel(Timer.BEAT);
        boolean hurried = owner.nextIndex() > 0;
        if (goesOn) {
            lookup.goOn(hurried);
        } else {
            lookup.start(hurried);
        }
        owner.onLooking(why);
    }

    /** Asks the present active for what is missing. */
    void attachAgain() {
        becomeAttaching(active, group);
    }

    void becomeAttaching(NodeRef to, long itsGroup) {
        patienceMs = hasAskedLast(to.peer()) ? patienceMs : ATTACH_MS;
        askedAtMs = context.host().nowMs();
        follow(to, itsGroup);
        state = State.ATTACHING;
        trace(TraceKind.ATTACHING, "asks " + to + " for the stream from " + owner.attachFrom());
        timers.cancel(Timer.BEAT);
        timers.set(Timer.ATTACH, ATTACH_MS);
        lookup.stop();
        context.links().send(active, group,
                new AuctionMessage.Attach(auctionId, context.settings().bidder(), context.settings().name(), owner.attachFrom(), owner.isRelay()));
    }

    void becomeAttached(NodeRef by, long itsGroup) {
        hints.onAnswer(by.peer());
        follow(by, itsGroup);
        context.auctioneers().onAttached(by, context.host().nowMs());
        patienceMs = ATTACH_MS;
        state = State.ATTACHED;
        standstill = "";
        paused = false;
        overdue.stop();
        trace(TraceKind.ATTACHED, "follows " + by);
        lookup.conclude();
        timers.cancelAll();
        timers.set(Timer.BEAT, context.settings().heartbeatMs() / 2);
        heard();
        beatAtMs = heardAtMs;
    }

    void becomeEnded(String why) {
        trace(TraceKind.ENDED, why);
        unwatch();
        state = State.ENDED;
        overdue.stop();
        lookup.stop();
        timers.cancelAll();
    }

    private void follow(NodeRef newActive, long itsGroup) {
        boolean same = state != State.LOOKING && active != null && newActive.sameStart(active);
        if (!same) {
            giveUp();
            context.auctioneers().acquire(newActive);
        }
        active = newActive;
        group = itsGroup;
        onGroup.accept(group);
    }

    /** What is on its way to it goes to its successor: if it led again, that would come first, as if this client had forgotten its answers. */
    private void giveUp() {
        if (unwatch()) {
            context.links().close(active);
        }
    }

    /** Returns true if this session was the last one to use the link. */
    private boolean unwatch() {
        return (state == State.ATTACHING || state == State.ATTACHED) && context.auctioneers().release(active);
    }

    // ---------------------------------------------------------------- time

    private void onTimer(Timer timer) {
        switch (timer) {
            case ATTACH -> onAttachOverdue();
            case BEAT -> onBeatDue();
            case DISCOVERY -> {
                if (!calls.hasHeard()) {
                    owner.onFailed(calls.noCluster());
                }
            }
            case FIRST_ATTACH -> owner.onFailed(calls.hasHeard() ? new NoAnswerException(noActive()) : calls.noCluster());
        }
    }

    /**
     * A slow auctioneer still has the request, perhaps behind those of other sessions, and each copy would cost it another snapshot.
     * So the session waits longer, and looks for a successor in the meantime.
     */
    private void onAttachOverdue() {
        long sinceMs = Math.max(askedAtMs, context.auctioneers().attachedMs(active));
        long leftMs = sinceMs + Math.min(ATTACH_MS_MAX, patienceMs * context.auctioneers().sessions(active)) - context.host().nowMs();
        if (leftMs > 0) {
            timers.set(Timer.ATTACH, leftMs);
            lookup.start(false);
        } else {
            patienceMs = Math.min(ATTACH_MS_MAX, 2 * patienceMs);
            suspect("is not responding", false);
        }
    }

    private String noActive() {
        return standstill.isEmpty() ? "no auctioneer answered within " + context.settings().timeoutMs() + " ms"
                : standstill + ". Nothing was sent, so try again afterwards";
    }

    private void onBeatDue() {
        long now = context.host().nowMs();
        long periodMs = context.settings().heartbeatMs();
        if (now - beatAtMs > periodMs / 2 + LATE_MS) {
            // This process itself stood still: what it did not hear proves nothing.
            heardAtMs = now;
        }
        beatAtMs = now;
        if (now - heardAtMs > MISSED_MAX * periodMs) {
            onSuspicion(active.peer(), "is not responding");
            return;
        }
        long seen = owner.nextIndex() - 1;
        boolean mayBeDropped = now - heardAtMs > periodMs;
        if (context.auctioneers().claimHeartbeat(active, now, periodMs / 2) || mayBeDropped) {
            context.links().sendUnreliable(active, group, new Message.Heartbeat(ViewId.NONE, 0, seen, seen, 0, List.of(), false));
        }
        timers.set(Timer.BEAT, periodMs / 2);
        owner.onBeat();
    }

    void trace(TraceKind kind, String sentence) {
        if (context.host().tracing()) {
            context.host().trace(TraceEvent.of(context.host().wallClockMs(), context.settings().bidder(), AuctionTraceSource.CLIENT.word(), kind.word(), group,
                    active == null ? Uid.NOBODY : active.uid(), sentence));
        }
    }
}
