package org.gavel.protocol.heartbeat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * Watches peers, verifies suspicions by probes, gives verdicts (protocol.md section 5). Sends no heartbeats: it says when, the roles
 * fill in the content.
 */
public final class FailureDetector {
    /** One INM's 100 members and an active's 10,000 sessions, rounded up; beyond, {@link #monitor} answers false. */
    public static final int WATCHED_MAX = 16_384;

    /** Only the first probes of a suspicion are traced, because a partition of a large ring causes thousands. */
    public static final int TRACED_PROBES_MAX = 8;
    /** After a long pause of this node, at most so many peers are probed at once; the others have their fresh grace. */
    static final int PROBES_AFTER_LATENESS_MAX = 128;
    /** Verifications that a late verdict timer may prolong before it counts after all: else a busy node would never decide. */
    static final int EXTRA_ROUNDS_MAX = 3;
    /** A verdict timer later than this may have unread answers behind it. */
    static final long VERDICT_LATENESS_MS = 25;

    private static final int PROBES_SINCE_ANSWER_MAX = 3;

    private static final String ENDED = "; its process has ended";
    private static final String NO_ANSWER = "; no answer within ";
    private static final String VERIFYING = "verification requested by another member";

    private final NodeRef self;
    private final Host host;
    private final Links links;
    private final DetectorListener listener;
    private final HeartbeatSettings settings;
    private final ProbeResponder responder;
    private final Prober prober;
    private final Tardiness tardiness;
    private final Beat beat;
    private final Timers<Uid> steps;
    private final Map<Uid, Watched> watched = new LinkedHashMap<>();

    public FailureDetector(NodeRef self, Host host, Links links, DetectorListener listener, HeartbeatSettings settings) {
        this.self = self;
        this.host = host;
        this.links = links;
        this.listener = listener;
        this.settings = settings;
        this.responder = new ProbeResponder(self.peer(), host, links);
        this.prober = new Prober(self.uid(), host, links, this::isDoubtful);
        this.tardiness = new Tardiness(host);
        this.beat = new Beat(host, settings, tardiness, this::onBeat, this::checkAll, this::takeAllBack);
        this.steps = new Timers<>(host, this::onStep);
    }

    // ---------------------------------------------------------------- calls from the roles

    /** Starts the beat, the first after a random part of a tenth of the period, and the watch for silence. */
    public void start() {
        beat.start();
    }

    /** No beat, no verdict any more; probes are still answered unless {@link #leave} was called. */
    public void stop() {
        beat.stop();
        watched.values().forEach(this::endVerification);
    }

    /** This process has said Goodbye: from now on it answers no probe, so that the others need not wait for its end. */
    public void leave() {
        responder.leave();
        stop();
    }

    /**
     * Watches this start of a peer, for one reason more. A newer start of the same uid takes the place of the older one, whose
     * suspicion ends without a verdict.
     *
     * @return false, and nothing is watched, if a newer start is watched already or {@link #WATCHED_MAX} is reached
     */
    public boolean monitor(NodeRef peer, String why) {
        Watched present = watched.get(peer.uid());
        if (present == null || present.peer.incarnation() < peer.incarnation()) {
            if (present == null && watched.size() == WATCHED_MAX || peer.uid().equals(self.uid())) {
                return false;
            }
            remove(present);
            present = new Watched(peer, host.nowMs());
            present.runsHere = host.processState(peer.process()) == Host.ProcessState.RUNNING;
            watched.put(peer.uid(), present);
        }
        if (!present.peer.sameStart(peer)) {
            return false;
        }
        present.reasons.add(why);
        return true;
    }

    /** One reason less to watch this start; with the last one it is forgotten. */
    public void forget(NodeRef peer, String why) {
        Watched present = find(peer.peer());
        if (present != null && present.reasons.remove(why) && present.reasons.isEmpty()) {
            remove(present);
        }
    }

    /** Who may be asked to probe for this one: the other members of the view. */
    public void helpers(List<NodeRef> members) {
        prober.helpers(members);
    }

    /**
     * Handles any message of this start. A message shows only that the peer can send, so it neither clears an overdue peer nor takes back a verdict.
     * A dead peer is probed instead.
     */
    public void heard(PeerId from) {
        Watched peer = find(from);
        if (peer != null && peer.dead) {
            prober.probeAgain(peer.peer);
        } else if (peer != null && (peer.verification == null || peer.verification.poll == null)) {
            onHeard(peer);
        } else if (peer != null && !peer.verification.poll.isSending) {
            peer.verification.poll.isSending = true;
            peer.verification.poll.aloneAtMs += settings.silenceMs();
        }
    }

    /** Probes a node that was declared dead, is no longer watched, and has sent a message. */
    public void heardEvicted(NodeRef node) {
        prober.probeAgain(node);
    }

    private void onHeard(Watched peer) {
        peer.lastHeardMs = host.nowMs();
        peer.everHeard = true;
        if (peer.verification != null || peer.dead) {
            onSignOfLife(peer, false);
        }
    }

    /** Handles an acknowledgement or a probe reply, which shows that this start receives as well as sends. */
    public void answered(PeerId from) {
        Watched peer = find(from);
        if (peer != null) {
            peer.probesSinceAnswer = 0;
            onHeard(peer);
        }
    }

    /** A reason to verify at once; without effect on one who is not watched. */
    public void hint(PeerId peerId, HintKind kind) {
        Watched peer = find(peerId);
        if (peer != null && kind != HintKind.PORT_UNREACHABLE) {
            suspectOverdue(peer, kind.sentence, true);
        } else if (peer != null && settings.crashHints()) {
            takeUp(peer, kind.sentence);
        }
    }

    /** At once, or, in the quiet time after another hint, at its end. */
    private void takeUp(Watched peer, String why) {
        if (peer.takesUp(why, host.nowMs())) {
            suspect(peer, why, true);
        } else if (peer.verification == null) {
            steps.setIfIdle(peer.peer.uid(), peer.hintsQuietUntilMs - host.nowMs());
        }
    }

    /** Another member saw this start crash: a crash hint, whether it is watched or not. */
    public void verifyNow(NodeRef accused, String why) {
        Watched peer = watchAccused(accused);
        if (peer != null) {
            takeUp(peer, why);
        }
    }

    /** Another member gets no answer from this start, so it is treated as overdue, whether it is watched or not. */
    public void verifySilence(NodeRef accused, String why) {
        Watched peer = watchAccused(accused);
        if (peer != null) {
            suspectOverdue(peer, why, false);
        }
    }

    /** Another member has declared this start dead for its silence. The witnesses are asked at once, because a majority is likely to exist. */
    public void verifyVerdict(NodeRef accused, String why) {
        int findings = why.indexOf(NO_ANSWER); // What follows is the other node's finding, and this node makes its own.
        verifySilence(accused, findings < 0 ? why : why.substring(0, findings));
        Watched peer = find(accused.peer());
        if (peer != null && peer.verification != null && peer.verification.poll != null) {
            prober.ask(listener.witnesses(peer.peer), peer, peer.verification);
        }
    }

    /** Returns true if this start is dead, or has left this node's probes unanswered for long enough to say so as a witness. */
    public boolean isUnreachable(PeerId start) {
        Watched peer = find(start);
        return peer != null && (peer.dead || peer.verification != null && peer.verification.poll != null && peer.verification.poll.isExhausted());
    }

    private Watched watchAccused(NodeRef accused) {
        if (!watched.containsKey(accused.uid())) {
            monitor(accused, VERIFYING);
        }
        return find(accused.peer());
    }

    /** Host time at which this party was last heard, in the start that is watched; -1 if it is not watched. */
    public long lastHeardMs(Uid uid) {
        Watched peer = watched.get(uid);
        return peer == null ? -1 : peer.lastHeardMs;
    }

    /** Something of it has arrived since it is watched. */
    public boolean hasHeard(Uid uid) {
        Watched peer = watched.get(uid);
        return peer != null && peer.everHeard;
    }

    public boolean isSuspected(Uid uid) {
        Watched peer = watched.get(uid);
        return peer != null && peer.isSuspected();
    }

    /** This start is watched, a verdict was given on it, and nothing of it was heard since. */
    public boolean isDead(PeerId start) {
        Watched peer = find(start);
        return peer != null && peer.dead;
    }

    /** Returns true if this start is dead, and the verdict rests on more than silence. */
    public boolean hasCrashed(PeerId start) {
        return isDead(start) && find(start).crashed;
    }

    /** Returns the watched start of that node if it is presumed dead for its silence, and the witnesses that agreed are not enough. */
    public Optional<NodeRef> presumedDeadAlone(Uid uid, Predicate<Set<PeerId>> areEnough) {
        return Optional.ofNullable(watched.get(uid)).filter(peer -> peer.dead && !peer.crashed && !areEnough.test(peer.witnesses)).map(peer -> peer.peer);
    }

    /** Probes this start once, whether it is watched or not, and runs {@code onAnswer} if it answers. */
    public void probe(NodeRef node, Runnable onAnswer) {
        prober.call(node, onAnswer);
    }

    /** Returns how much longer than usual this node waits for any other, because its own timers have just been late (Lifeguard). */
    public long graceMs() {
        return 2 * beat.slownessMs();
    }

    public List<Suspicion> suspicions() {
        return watched.values().stream().filter(Watched::isSuspected)
            .map(peer -> peer.verification.status(peer.peer)).toList();
    }

    // ---------------------------------------------------------------- messages

    /** PROBE, PROBE_REPLY, PROBE_REQUEST, UNREACHABLE, GOODBYE; answers for itself from its making on, member or not. */
    public void onMessage(PeerId from, Address address, Message message) {
        switch (message.type()) {
            case PROBE -> onProbe(from, address, (Message.Probe) message);
            case PROBE_REPLY -> onReply((Message.ProbeReply) message);
            case PROBE_REQUEST -> responder.onRequest(from, address, (Message.ProbeRequest) message);
            case UNREACHABLE -> onUnreachable(from, (Message.Unreachable) message);
            case GOODBYE -> onGoodbye(from, (Message.Goodbye) message);
            default -> throw new IllegalArgumentException("not a failure detection message: " + message.type());
        }
    }

    /** A peer that keeps probing may not be receiving the answers. Nothing else reveals that while it is owed no acknowledgement. */
    private void onProbe(PeerId from, Address address, Message.Probe probe) {
        responder.onProbe(from, address, probe);
        Watched peer = find(from);
        if (peer != null && ++peer.probesSinceAnswer >= PROBES_SINCE_ANSWER_MAX) {
            suspectOverdue(peer, "it does not seem to receive anything", true);
        }
    }

    private void onReply(Message.ProbeReply reply) {
        Watched target = find(reply.target());
        if (target != null && target.peer.process().isLasting()) {
            target.saidGoodbye = false; // A process that has said Goodbye answers no probe, so this is its successor.
        }
        if (responder.onReply(reply) || prober.onReply(reply)) {
            return;
        }
        Watched peer = prober.asked(reply.nonce());
        if (peer == null) {
            onLateReply(reply);
        } else if (reply.target().equals(peer.peer.peer())) {
            peer.lastHeardMs = host.nowMs();
            onSignOfLife(peer, true);
        } else {
            suspect(peer, "its address now belongs to " + reply.target(), true);
        }
    }

    /** Of a twin check, or of a verification that is over: often it was this very datagram that, being heard, ended it. */
    private void onLateReply(Message.ProbeReply reply) {
        Watched peer = find(reply.target());
        if (peer != null && peer.clearedNonces.contains(reply.nonce())) {
            peer.unconfirmed = false;
        }
    }

    private void onUnreachable(PeerId witness, Message.Unreachable answer) {
        Watched peer = prober.asked(answer.nonce());
        if (peer != null && peer.verification.poll != null) {
            peer.verification.poll.agree(witness);
            decideByMajority(peer, peer.verification);
        }
    }

    private void onGoodbye(PeerId from, Message.Goodbye goodbye) {
        Watched peer = find(goodbye.leaver());
        if (peer != null && from.equals(goodbye.leaver())) {
            peer.saidGoodbye = true;
            suspect(peer, "it announced its shutdown", true);
        }
    }

    // ---------------------------------------------------------------- transitions

    private void suspect(Watched peer, String why, boolean hinted) {
        if (peer.dead || peer.verification != null && (peer.verification.hinted || !hinted)) {
            return;
        }
        peer.notedHint = null;
        if (host.hasEnded(peer.peer.process())) {
            becomeDead(peer, true, why.endsWith(ENDED) ? why : why + ENDED); // another member may have said so
            return;
        }
        long nowMs = host.nowMs();
        begin(peer, hinted ? Verification.hinted(why, nowMs, links.resendTimerMs(peer.peer), settings) : Verification.silent(why, nowMs, settings));
        if (hinted && peer.verification != null && hasExited(peer)) {
            becomeDead(peer, false, why.endsWith(ENDED) ? why : why + ENDED);
        }
    }

    /** Returns true if a durable peer's process on this machine has exited. No probe can be answered then, but the next process may resume. */
    private boolean hasExited(Watched peer) {
        return peer.runsHere && host.processState(peer.peer.process()) == Host.ProcessState.ENDED;
    }

    /** Takes the place of a verification after missed heartbeats, whose deadline it keeps, but not of one after a crash hint. */
    private void suspectOverdue(Watched peer, String why, boolean firstHand) {
        Verification running = peer.verification;
        long nowMs = host.nowMs();
        if (peer.dead || nowMs < peer.overdueQuietUntilMs || running != null && (running.hinted || running.poll != null)) {
            return;
        }
        peer.overdueQuietUntilMs = nowMs + Watched.HINTS_QUIET_MS;
        long aloneAtMs = running != null ? running.verdictDueMs() : Math.max(peer.lastHeardMs + settings.silenceMs(), nowMs + settings.verdictMs() - settings.patienceMs() + basePatienceMs(peer));
        begin(peer, Verification.overdue(running != null ? running.why : why, nowMs, new Poll(host.random(), firstHand, aloneAtMs),
            basePatienceMs(peer)));
    }

    private void begin(Watched peer, Verification v) {
        v.reported = peer.isSuspected();
        endVerification(peer);
        peer.verification = v;
        if (v.poll == null) {
            report(peer, v);
        }
        runSteps(peer);
    }

    private void report(Watched peer, Verification v) {
        if (!v.reported) {
            v.reported = true;
            trace(TraceKind.SUSPECTED, peer, "suspects " + peer.peer + ": " + v.why);
            listener.onSuspected(peer.peer, v.why);
        }
    }

    /** An answer or any message: the suspicion, or a verdict that was wrong, is taken back. */
    private void onSignOfLife(Watched peer, boolean byProbe) {
        if (peer.knownEnded) {
            return; // datagrams that were still under way
        }
        boolean wasReported = peer.dead || peer.isSuspected();
        if (peer.isSuspected() && peer.verification.poll != null && !peer.verification.poll.isExhausted()) { // A longer silence was an outage.
            tardiness.onLateAnswer(peer.peer.uid(), peer.verification.poll.unansweredMs());
        }
        boolean afterHint = peer.verification != null && peer.verification.hinted;
        peer.clearedNonces = peer.verification == null ? List.of() : List.copyOf(peer.verification.nonces);
        endVerification(peer);
        peer.dead = false;
        peer.witnesses = Set.of();
        peer.unconfirmed = afterHint && !byProbe;
        if (peer.unconfirmed) {
            host.atEndOfPass(() -> checkOnceMore(peer));
        }
        if (wasReported) {
            trace(TraceKind.CLEARED, peer, peer.peer + (byProbe ? " answered a probe" : " is responding again"));
            listener.onCleared(peer.peer);
        }
        forget(peer.peer, VERIFYING);
    }

    /**
     * A hint was cleared by a mere message, perhaps one that was under way when the process ended. One more probe costs nothing, and if
     * the port is dead, the next hint comes at once instead of with the next heartbeat.
     */
    private void checkOnceMore(Watched peer) {
        if (peer.unconfirmed && find(peer.peer.peer()) == peer) {
            peer.unconfirmed = false;
            prober.probeOnce(peer);
        }
    }

    private void becomeDead(Watched peer, boolean knownEnded, String why) {
        peer.crashed = knownEnded || peer.verification != null && peer.verification.hinted;
        endVerification(peer);
        peer.dead = true;
        peer.runsHere = false;
        peer.knownEnded = knownEnded;
        trace(TraceKind.DEAD, peer, peer.peer + " is dead: " + why + (isSeenToEnd(peer) ? TraceEvent.KNOWN_ENDED : ""));
        listener.onDead(peer.peer, knownEnded, why);
        if (!peer.crashed) {
            doubtNeighbours(peer.peer);
        }
        forget(peer.peer, VERIFYING);
    }

    /** Silence usually affects a whole machine, so its other nodes are probed before an election has to skip them. */
    private void doubtNeighbours(NodeRef silent) {
        Address at = links.current(silent).address();
        if (!host.staysHere(at)) {
            watched.values().stream().filter(peer -> links.current(peer.peer).address().ipv4() == at.ipv4()).toList()
                .forEach(peer -> hint(peer.peer.peer(), HintKind.NEIGHBOUR_SILENT));
        }
    }

    /** For people, who ask about the process: the protocols' "known ended" is of its memory, which a disk keeps. */
    private boolean isSeenToEnd(Watched peer) {
        return peer.knownEnded || peer.saidGoodbye || host.processState(peer.peer.process()) == Host.ProcessState.ENDED;
    }

    private void endVerification(Watched peer) {
        if (peer.verification != null) {
            prober.forget(peer.verification);
            peer.verification = null;
            steps.cancel(peer.peer.uid());
        }
    }

    private Watched find(PeerId peerId) {
        Watched peer = watched.get(peerId.uid());
        return peer != null && peer.peer.incarnation() == peerId.incarnation() ? peer : null;
    }

    private boolean isDoubtful(NodeRef member) {
        Watched peer = watched.get(member.uid());
        return member.uid().equals(self.uid()) || peer != null && (peer.dead || peer.isSuspected());
    }

    private void remove(Watched peer) {
        if (peer != null) {
            endVerification(peer);
            watched.remove(peer.peer.uid());
        }
    }

    // ---------------------------------------------------------------- verification

    private void onStep(Uid uid) {
        Watched peer = watched.get(uid);
        if (peer != null && peer.verification == null && peer.notedHint != null) {
            takeUp(peer, peer.notedHint);
        } else if (peer != null && peer.verification != null && !beat.tookBackForLateness(peer.verification.stepDueMs())) {
            runSteps(peer);
        }
    }

    /** Does what is due of a verification and sets its timer for the rest. A listener may have ended it meanwhile. */
    private void runSteps(Watched peer) {
        Verification v = peer.verification;
        while (v != null && v == peer.verification && v.stepDueMs() <= host.nowMs()) {
            Verification.Kind kind = v.step().kind();
            if (kind == Verification.Kind.VERDICT && v.poll != null) {
                endRound(peer, v);
                return;
            } else if (kind == Verification.Kind.VERDICT) {
                verdict(peer, v);
                return;
            }
            v.nextStep++;
            prober.probe(peer, v, kind);
        }
        if (v != null && v == peer.verification) {
            steps.set(peer.peer.uid(), v.stepDueMs() - host.nowMs());
        }
    }

    private void verdict(Watched peer, Verification v) {
        boolean ended = host.hasEnded(peer.peer.process());
        boolean late = host.nowMs() - v.verdictDueMs() > VERDICT_LATENESS_MS;
        if (!ended && late && v.extraRounds < EXTRA_ROUNDS_MAX) {
            v.beginExtraRound(host.nowMs());
            trace(TraceKind.PROLONGED, peer, "probes " + peer.peer + " again: the local timer fired late");
            runSteps(peer);
            return;
        }
        becomeDead(peer, ended || peer.saidGoodbye && !peer.peer.process().isLasting(), v.why + NO_ANSWER + v.lengthMs() + " ms");
    }

    /** A round of probes to an overdue peer went unanswered. The next one begins, unless there is a verdict. */
    private void endRound(Watched peer, Verification v) {
        long nowMs = host.nowMs();
        v.poll.endRound(v.lengthMs(), patienceMs(peer));
        if (!v.poll.isQuiet()) {
            report(peer, v);
        }
        if (v != peer.verification) {
            return;
        }
        boolean punctual = nowMs - v.verdictDueMs() <= VERDICT_LATENESS_MS;
        if (host.hasEnded(peer.peer.process())) {
            becomeDead(peer, true, v.why.endsWith(ENDED) ? v.why : v.why + ENDED);
        } else if (nowMs >= v.poll.aloneAtMs && (punctual || v.extraRounds++ >= EXTRA_ROUNDS_MAX)) {
            becomeDead(peer, false, unanswered(v));
        } else if (punctual) {
            decideByMajority(peer, v);
        }
        if (v == peer.verification) {
            if (v.poll.asksWitnesses()) {
                prober.ask(listener.witnesses(peer.peer), peer, v);
            }
            if (nowMs >= v.poll.aloneAtMs - settings.verdictMs()) {
                prober.probe(peer, v, Verification.Kind.INDIRECT); // Before deciding alone, rule out a single broken link.
            }
            v.beginRound(nowMs + v.poll.pauseMs(v.lengthMs()));
            runSteps(peer);
        }
    }

    /** A slow network lengthens the wait. The observer's lateness (Lifeguard) and the peer's estimate the same stall, so the longer one counts. */
    private long patienceMs(Watched peer) {
        long patienceMs = Math.max(basePatienceMs(peer), 4 * beat.slownessMs()) + 4 * links.roundTripMicros(peer.peer) / 1_000;
        // A slow peer that is still sending is probably working off a backlog, so its allowance for slowness counts twice.
        return peer.verification.poll.isSending ? 2 * patienceMs - settings.patienceMs() : patienceMs;
    }

    /** A peer that has been slow gets longer, but still less time than one whose heartbeats are missing. */
    private long basePatienceMs(Watched peer) {
        Uid uid = peer.peer.uid();
        long expectedMs = listener.couldReplace(peer.peer) ? tardiness.toleratedAsSuccessorMs(uid) : tardiness.toleratedMs(uid);
        return Math.max(settings.patienceMs(), Math.min(settings.silenceMs() * 5 / 6, expectedMs));
    }

    private void decideByMajority(Watched peer, Verification v) {
        List<NodeRef> witnesses = listener.witnesses(peer.peer);
        if (v.poll.hasMajority(witnesses)) {
            String votes = "; " + v.poll.votes(witnesses) + " of " + (witnesses.size() + 1) + " nodes cannot reach it";
            peer.witnesses = v.poll.agreeing();
            becomeDead(peer, false, unanswered(v) + (witnesses.isEmpty() ? "" : votes));
        }
    }

    private String unanswered(Verification v) {
        return v.why + NO_ANSWER + (host.nowMs() - v.beganMs) + " ms";
    }

    // ---------------------------------------------------------------- clocks

    /** A peer may be restarted unnoticed, and the exit of its former process then says nothing about it. */
    private void onBeat() {
        watched.values().stream().filter(this::hasExited).forEach(peer -> peer.runsHere = false);
        listener.onBeat();
    }

    private void checkAll() {
        long nowMs = host.nowMs();
        List<Watched> silent = watched.values().stream().filter(peer -> peer.isDue(nowMs, settings)).toList();
        for (Watched peer : silent) {
            if (find(peer.peer.peer()) == peer) { // a listener's reaction to the one before may have forgotten it
                suspect(peer, "silent for " + (nowMs - peer.lastHeardMs) + " ms", peer.saidGoodbye);
            }
        }
    }

    /** Heard nobody, accuses nobody: suspicions end, everyone gets a fresh grace and is asked first (protocol.md sections 5 and 14). */
    private void takeAllBack(long latenessMs) {
        int asked = 0;
        for (Watched peer : List.copyOf(watched.values())) {
            if (peer.dead) {
                continue;
            }
            peer.lastHeardMs = host.nowMs();
            boolean wasReported = peer.isSuspected();
            endVerification(peer);
            if (wasReported) {
                trace(TraceKind.CLEARED, peer, "does not suspect " + peer.peer + ": the local timer fired " + latenessMs + " ms late");
                listener.onSuspicionWithdrawn(peer.peer);
            }
            if (asked++ < PROBES_AFTER_LATENESS_MAX) {
                prober.probeOnce(peer);
            }
        }
    }

    private void trace(TraceKind kind, Watched peer, String sentence) {
        if (host.tracing()) {
            host.trace(new TraceEvent(host.wallClockMs(), self.uid(), "heartbeat", kind.word(), Links.NODE_GROUP, peer.peer.uid(), sentence, Uid.NOBODY, 0, peer.peer.name()));
        }
    }
}
