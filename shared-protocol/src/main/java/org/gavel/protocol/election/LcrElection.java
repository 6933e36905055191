package org.gavel.protocol.election;

import java.util.List;
import java.util.Set;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.link.WaitFactor;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Message;

/**
 * Chang and Roberts' election for one group, made to end on a ring that changes under it (protocol.md section 6).
 *
 * <p>A member passes a candidate only if it is larger than every one it has seen in this (view, epoch). On FIFO links this is the
 * classical rule, message for message; on a network that reorders, doubles and loses it makes all messages idempotent, and lets a
 * member resend only the largest candidate it has seen. A token of a view that this member has not installed is dropped without an
 * acknowledgement: the sender's resends bring it back after the view arrived; if the view does not come within them, the sender skips
 * this member, so that the election ends without it. Keeping such a token (acknowledged) could lose it for ever.
 */
public final class LcrElection {
    private enum Deadline { NO_RESULT, RETRY }

    /** Each failed election doubles the backoff of the next, up to this many. */
    private static final int BACKOFFS_MAX = 4;

    private final NodeRef self;
    private final Host host;
    private final ElectionListener listener;
    private final ElectionSettings settings;
    private final ElectionRing ring;
    private final RingHops hops;
    private final HopGate gate;
    private final ElectionTrace trace;
    private final ElectionRecorder recorder;
    private final Timers<Deadline> timers;

    private ElectionState state = ElectionState.IDLE;
    private long epoch;
    /** A leader of this epoch serves, or served: tokens up to it are stale. */
    private long concludedEpoch;
    /** Largest candidate seen; null before the first. NOBODY stands for an election that a non-candidate started. */
    private Uid best;
    private Uid bestInitiator;
    private int bestHops;
    private Uid leader = Uid.NOBODY;
    /** Counts entries into an epoch: what was put off to the end of the pass checks that it is still meant. */
    private long round;
    /** The elections that have timed out since a leader last served, and the round of the latest. */
    private int failures;
    private long failedRound;

    public LcrElection(long group, NodeRef self, Host host, Links links, ElectionListener listener, ElectionSettings settings) {
        this.self = self;
        this.host = host;
        this.listener = listener;
        this.settings = settings;
        this.ring = new ElectionRing(self.uid(), listener);
        this.hops = new RingHops(group, host, links, settings, this::waitFactor, this::hopGraceMs,
                (successor, why) -> becomeSkipping(successor, Part.SILENT, why));
        this.recorder = new ElectionRecorder(self.uid(), host, ring, listener);
        this.gate = new HopGate(group, ring, links, () -> Math.max(epoch, concludedEpoch));
        this.trace = new ElectionTrace(group, self.uid(), host, ring, () -> epoch);
        this.timers = new Timers<>(host, this::onTimer);
    }

    // ---------------------------------------------------------------- calls from the roles

    /**
     * The ring as of a view: all members in ring order and which of them stand for election. A newer view restarts a running election
     * in it, with the same epoch; an older one is ignored; the same one only refreshes the candidates.
     */
    public void installRing(ViewId view, List<NodeRef> ringInOrder, Set<Uid> candidates) {
        if (!ring.install(view, ringInOrder, candidates)) {
            standIfCandidateNow();
            return;
        }
        gate.forgetSeen();
        hops.abandonAll();
        if (!ring.selfIsMember()) {
            becomeIdle();
        } else if (isRunning()) {
            recorder.tally().onOtherView();
            enter(epoch, "view " + view + " was installed in the meantime");
        }
    }

    /** This member is believed dead: the ring is repaired at once. If it was the largest candidate, the election starts over. */
    public void dead(Uid uid) {
        if (!ring.isDead(uid) || !isRunning()) {
            return;
        }
        recorder.tally().onLost(uid);
        if (uid.equals(leader) || uid.equals(best)) {
            restartAbove(epoch, uid.shortForm() + ", the candidate with the highest ID, died");
        } else if (state == ElectionState.OUTBID && ring.othersAreDead()) {
            restartAbove(epoch, "no other member is left");
        } else if (ring.wasSuccessor(ring.memberOf(uid))) {
            trace.step(TraceKind.SKIPPED, uid, "successor " + uid.shortForm() + " died");
            hops.abandonTo(ring.memberOf(uid));
            repair();
        }
        standIfCandidateNow();
    }

    /** This member lives after all (or was heard again): it gets tokens again. */
    public void alive(Uid uid) {
        ring.markAlive(uid);
    }

    /** Starts an election for {@code epoch} (or the next one above all concluded); nothing happens while one of this or a higher epoch runs. */
    public void start(long wantedEpoch, String why) {
        long wanted = Math.max(wantedEpoch, concludedEpoch + 1);
        if (ring.selfIsMember() && !(isRunning() && epoch >= wanted)) {
            enter(wanted, why);
        }
    }

    /** A leader of this epoch serves: an election of it, or of a lower one, is over. */
    public void concluded(long servingEpoch) {
        concludedEpoch = Math.max(concludedEpoch, servingEpoch);
        if (!isRunning() || epoch <= concludedEpoch) {
            becomeIdle();
        }
    }

    /** Starts an election after a while, unless a leader serves or another member starts one before. */
    public void awaitLeader() {
        if (!timers.isRunning(Deadline.NO_RESULT) && !timers.isRunning(Deadline.RETRY)) {
            timers.set(Deadline.NO_RESULT, settings.takeOverMs() + listener.graceMs() + backoffMs());
        }
    }

    /** Returns how many elections in a row have produced no leader. */
    public int failures() {
        return failures;
    }

    /** The group is over, or this member leaves it. */
    public void stop() {
        becomeIdle();
        hops.abandonAll();
    }

    public boolean isRunning() {
        return state != ElectionState.IDLE;
    }

    public ElectionStatus status() {
        NodeRef next = ring.successor();
        return new ElectionStatus(state, ring.view(), epoch, ring.selfIsCandidate(), best == null ? Uid.NOBODY : best, leader, trace.forwarded(),
                trace.discarded(), bestHops, next == null ? Uid.NOBODY : next.uid(), trace.reason());
    }

    /** Returns what this member's token has brought back, or null if no record is kept. It is for {@link ElectionListener#onNominated}. */
    public ElectionResult result() {
        return recorder.result(bestInitiator);
    }

    /** Notes for the record that this member got no quorum of promises. */
    public void onNoQuorum() {
        recorder.tally().onNoQuorum();
    }

    public ElectionCounters counters() {
        return hops.counters(gate.dropped());
    }

    // ---------------------------------------------------------------- messages

    /** TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE of this group; others are not meant for here. */
    public void onMessage(PeerId from, Message message) {
        NodeRef sender = ring.member(from);
        if (message instanceof Message.Token token && token.epoch() > concludedEpoch && (sender == null || !token.view().equals(ring.view()))) {
            recorder.tally().onOtherView();
        }
        if (sender == null) {
            gate.drop();
            return;
        }
        ring.unskip(from.uid());
        switch (message.type()) {
            case TOKEN -> onToken(sender, (Message.Token) message);
            case ELECTED -> onElected(sender, (Message.Elected) message);
            case TOKEN_ACK -> hops.onAck(((Message.TokenAck) message).number());
            case ELECTION_STALE -> onStale(sender, (Message.ElectionStale) message);
            default -> throw new IllegalArgumentException("not an election message: " + message.type());
        }
    }

    private void onToken(NodeRef sender, Message.Token token) {
        if (!gate.admit(sender, token.view(), token.epoch(), Math.max(epoch, concludedEpoch + 1), token.number(), token.hops())) {
            return;
        }
        if (!isRunning() || token.epoch() > epoch) {
            becomeJoining(token.epoch(), "token from " + sender);
        }
        Uid candidate = token.candidate();
        ring.unskip(candidate);
        if (leader.isNobody()) {
            recorder.learn(token.trail());
        }
        if (state == ElectionState.NOMINATED || state == ElectionState.DECIDED) {
            trace.discard(sender, token, Discard.SUPERSEDED, leader.shortForm() + " is already elected");
        } else if (candidate.equals(self.uid())) {
            onOwnToken(sender, token);
        } else if (best != null && candidate.compareTo(best) <= 0) {
            trace.discard(sender, token, best.equals(self.uid()) ? Discard.OWN_ID_HIGHER : Discard.SUPERSEDED,
                    candidate.equals(best) ? "already forwarded" : "lower than " + best.shortForm());
        } else if (best == null && ring.selfIsCandidate() && candidate.compareTo(self.uid()) < 0) {
            trace.discard(sender, token, Discard.OWN_ID_HIGHER, "lower than " + self.uid().shortForm() + ", which takes its place");
            becomeParticipant(token.initiator(), token.hops());
        } else if (ring.isNamedThoughDead(candidate) || ring.othersAreDead()) {
            // The verdict on the candidate overtook its token: to pass it on would be to wait for one that never comes home.
            trace.discard(sender, token, Discard.CANDIDATE_DEAD, "its candidate is dead");
            restartAbove(epoch, candidate.shortForm() + " is a candidate but is dead");
        } else {
            pass(sender, token);
        }
    }

    private void onOwnToken(NodeRef sender, Message.Token token) {
        if (state == ElectionState.PARTICIPANT) {
            recorder.follow(token.trail());
            becomeNominated(sender.uid(), token.number());
        } else {
            trace.discard(sender, token, Discard.SUPERSEDED, "own token, but " + (best == null ? "this node is not a candidate" : best.shortForm() + " is higher"));
        }
    }

    private void pass(NodeRef sender, Message.Token token) {
        best = token.candidate();
        bestInitiator = token.initiator();
        bestHops = token.hops();
        recorder.follow(token.trail());
        becomeOutbid();
        trace.forward(sender, token);
        sendBest(false);
    }

    private void onElected(NodeRef sender, Message.Elected elected) {
        // The leader's first view may overtake its announcement, which still finishes its lap in the view in which it began.
        boolean isOvertaken = !isRunning() && elected.epoch() == concludedEpoch && ring.selfIsMember() && ring.view().isNewerThan(elected.view());
        ViewId view = isOvertaken ? ring.view() : elected.view();
        if (!gate.admit(sender, view, elected.epoch(), Math.max(epoch, concludedEpoch), elected.number(), elected.hops())) {
            return;
        }
        boolean running = isRunning() && elected.epoch() == epoch;
        boolean known = elected.epoch() <= epoch && !leader.isNobody();
        if (elected.leader().equals(self.uid()) || known) {
            return; // home again, or doubled by a repair
        }
        if (!running && elected.epoch() > concludedEpoch) {
            becomeJoining(elected.epoch(), "announcement from " + sender);
        }
        epoch = elected.epoch();
        hops.abandonToken();
        leader = elected.leader();
        recorder.adopt(elected.trail());
        best = leader; // a larger one that was seen has ended, or never came round: its end need not begin this anew
        if (isRunning()) {
            becomeDecided(sender.uid(), elected.number());
        }
        sendElected(elected.view(), elected.hops() + 1, false);
        listener.onElected(epoch, leader);
        if (isRunning() && ring.isNamedThoughDead(leader)) {
            // The verdict on the nominee overtook its announcement: without this nothing would happen for takeOverMs.
            restartAbove(epoch, leader.shortForm() + " was announced as the leader but is dead");
        }
    }

    /**
     * The receiver of a token (or Elected) is ahead. Of a newer epoch: join it there. Of a newer view: it takes nothing from this one,
     * so the token goes round without it until this member has the view as well.
     */
    private void onStale(NodeRef sender, Message.ElectionStale stale) {
        if (!isRunning() || stale.epoch() > EpochGeneration.EPOCH_MAX) {
            return;
        }
        if (stale.view().isNewerThan(ring.view())) {
            becomeSkipping(sender, Part.AHEAD, "it has a newer view, " + stale.view());
        } else if (EpochGeneration.isHigher(stale.epoch(), epoch)) {
            becomeSkipping(sender, Part.AHEAD, "it was resumed by an operator's command");
        } else if (stale.view().equals(ring.view()) && stale.epoch() >= epoch) {
            hops.abandonTo(sender);
            if (stale.epoch() > epoch) {
                enter(stale.epoch(), sender + " is at epoch " + stale.epoch());
            }
        }
    }

    // ---------------------------------------------------------------- transitions

    /** Begins an epoch by own will. The first token leaves at the end of the pass, so that news of the same pass can still stop it. */
    private void enter(long newEpoch, String why) {
        becomeJoining(newEpoch, why);
        trace.step(TraceKind.STARTED, self.uid(), "election for epoch " + newEpoch + " in view " + ring.view() + ": " + why);
        boolean stands = ring.selfIsCandidate();
        state = stands ? ElectionState.PARTICIPANT : ElectionState.RELAY;
        best = stands ? self.uid() : Uid.NOBODY;
        bestInitiator = self.uid();
        long thisRound = round;
        host.atEndOfPass(() -> {
            boolean untouched = bestHops == 0 && (state == ElectionState.PARTICIPANT || state == ElectionState.RELAY);
            if (round == thisRound && untouched) {
                sendBest(false);
            }
        });
    }

    /** No candidate was found so far, and this member has become one: it stands, one epoch higher. */
    private void standIfCandidateNow() {
        if (state == ElectionState.RELAY && ring.selfIsCandidate() && (best == null || best.isNobody())) {
            restartAbove(epoch, "this member has become a candidate");
        }
    }

    /** An empty sheet for this epoch; what the first token makes of it follows. */
    private void becomeJoining(long newEpoch, String why) {
        hops.abandonAll();
        timers.cancelAll();
        round++;
        state = ElectionState.RELAY;
        epoch = newEpoch;
        best = null;
        bestInitiator = null;
        bestHops = 0;
        leader = Uid.NOBODY;
        trace.begin(why);
        recorder.begin();
        recorder.tally().onAttempt(newEpoch);
        expectResultIn(settings.noResultMs());
    }

    private void becomeParticipant(Uid initiator, int hopCount) {
        state = ElectionState.PARTICIPANT;
        best = self.uid();
        bestInitiator = initiator;
        bestHops = hopCount;
        sendBest(false);
    }

    private void becomeOutbid() {
        state = ring.selfIsCandidate() && !best.isNobody() ? ElectionState.OUTBID : ElectionState.RELAY;
    }

    private void becomeNominated(Uid sender, long number) {
        state = ElectionState.NOMINATED;
        leader = self.uid();
        hops.abandonToken();
        timers.cancel(Deadline.RETRY);
        expectResultIn(settings.takeOverMs());
        recorder.tally().onNomination();
        trace.nominated(sender, number, recorder);
        sendElected(ring.view(), 1, false);
        listener.onNominated(epoch);
    }

    private void becomeDecided(Uid sender, long number) {
        state = ElectionState.DECIDED;
        recorder.tally().onNomination();
        timers.cancel(Deadline.RETRY);
        expectResultIn(settings.takeOverMs());
        trace.step(TraceKind.ELECTED, leader, leader.shortForm() + " was elected for epoch " + epoch, sender, number);
    }

    private void becomeIdle() {
        failures = 0;
        recorder.tally().end();
        state = ElectionState.IDLE;
        timers.cancelAll();
        hops.abandonToken();
    }

    /** The successor does not take the token: the next one gets the best candidate seen. */
    private void becomeSkipping(NodeRef successor, Part part, String why) {
        ring.skip(successor.uid(), part);
        recorder.tally().onLost(successor.uid());
        hops.abandonTo(successor);
        trace.step(TraceKind.SKIPPED, successor.uid(), "skipped successor " + successor.uid().shortForm() + ": " + why);
        repair();
        listener.onSkipped(successor);
    }

    // ---------------------------------------------------------------- sending

    /** What a lost successor may have taken with it is sent to the next one; who has seen it before swallows it. */
    private void repair() {
        if (!leader.isNobody()) {
            sendElected(ring.view(), 1, true);
        } else if (isRunning() && best != null) {
            sendBest(true);
        }
    }

    private void sendBest(boolean repair) {
        NodeRef next = ring.successor();
        if (next != null) {
            boolean stands = state != ElectionState.RELAY && self.uid().compareTo(best) <= 0;
            recorder.tally().onSent();
            Message.Token token = new Message.Token(ring.view(), epoch, best, bestInitiator, bestHops + 1, hops.nextNumber(), recorder.extended(stands));
            String sentence = "sent the token of " + ElectionRing.nameOf(best) + " to " + next.uid().shortForm();
            // The event comes first, so that the datagram carries its logical time.
            trace.step(repair ? TraceKind.TOKEN_REPAIRED : TraceKind.TOKEN_SENT, best, sentence, next.uid(), token.number());
            hops.sendToken(next, token, repair);
        } else if (state == ElectionState.PARTICIPANT) {
            host.atEndOfPass(this::nominateIfAlone);
        }
    }

    private void nominateIfAlone() {
        if (state == ElectionState.PARTICIPANT && ring.successor() == null) {
            recorder.follow(recorder.extended(true));
            becomeNominated(Uid.NOBODY, 0);
        }
    }

    private void sendElected(ViewId view, int hopCount, boolean repair) {
        NodeRef next = ring.successor();
        if (next != null) {
            recorder.tally().onSent();
            Message.Elected elected = new Message.Elected(view, epoch, leader, hopCount, hops.nextNumber(), recorder.trail());
            trace.announced(next.uid(), elected, recorder);
            hops.sendElected(next, elected, repair);
        }
    }

    // ---------------------------------------------------------------- timers

    /** A token's lap and the nominee's round of promises both take longer in a large ring. */
    private void expectResultIn(long ms) {
        timers.set(Deadline.NO_RESULT, ms + (waitFactor() - 1) * settings.noResultMs() + waitFactor() * listener.graceMs() + backoffMs());
    }

    private int waitFactor() {
        return WaitFactor.of(ring.size());
    }

    /** A suspected successor has had its extra time already. Waiting for it again would let the other members' elections time out. */
    private long hopGraceMs(NodeRef successor) {
        return (listener.health().of(successor.peer()) == Health.SUSPECTED ? 0 : waitFactor() * listener.graceMs()) + backoffMs() / 4;
    }

    private long backoffMs() {
        return ((1L << failures) - 1) * settings.noResultMs() / 2;
    }

    private void onTimer(Deadline deadline) {
        if (deadline == Deadline.NO_RESULT) {
            if (isRunning() && failedRound != round) {
                failedRound = round;
                failures = Math.min(BACKOFFS_MAX, failures + 1);
            }
            timers.set(Deadline.RETRY, Math.floorMod(host.random(), settings.jitterMs() + 1));
        } else {
            long thisRound = round;
            timers.set(Deadline.NO_RESULT, settings.noResultMs());
            listener.beforeRetry(() -> {
                if (round == thisRound && isRunning()) {
                    restartAbove(epoch, "epoch " + epoch + " elected no leader");
                } else if (!isRunning()) {
                    start(listener.highestEpoch() + 1, "there is still no leader");
                }
            });
        }
    }

    private void restartAbove(long failedEpoch, String why) {
        enter(Math.max(Math.max(failedEpoch, concludedEpoch), listener.highestEpoch()) + 1, why);
        listener.onNoResult(failedEpoch);
    }
}
