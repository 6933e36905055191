package org.gavel.protocol.election;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.protocol.election.ElectionObserver.Fate;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Message;

/**
 * One member's part in the elections of one group (protocol.md section 6). {@link LcrRule} says what happens to a
 * token. This class makes that rule end on a ring that loses messages and members: it sends each hop through
 * {@link RingHops}, skips successors that are silent, and restarts an attempt that cannot succeed.
 */
public final class LcrElection {
    /** A successor is skipped after this many resends. At 20 % loss, that happens to one living one in 500. */
    private static final int RESENDS_MAX = 5;

    private final NodeRef self;
    private final Host host;
    private final ElectionListener listener;
    private final ElectionRing ring;
    private final RingHops hops;
    private final HopGate gate;
    private final ElectionDeadline deadline;
    private final ElectionRecorder recorder;
    private final ElectionTrace trace;

    private ElectionState state = ElectionState.IDLE;
    private long epoch;

    /** A leader of this epoch serves or has served, so tokens up to it are stale. */
    private long concludedEpoch;

    /** The highest ID that this member has sent, or null. A member that is no candidate begins with NOBODY. */
    private Uid highest;

    /** The member that began the attempt, and the hops so far, according to the token of {@link #highest}. */
    private Uid initiator;

    private int hopCount;
    private Uid nominee = Uid.NOBODY;

    /** Counts the attempts, so that a step that was put off can tell whether it is still wanted. */
    private long attempt;

    public LcrElection(long group, NodeRef self, Host host, Links links, ElectionListener listener) {
        this(group, self, host, links, listener, RESENDS_MAX);
    }

    /** Creates an election that resends each hop this many times. The model checker needs fewer than a network. */
    public LcrElection(long group, NodeRef self, Host host, Links links, ElectionListener listener, int resendsMax) {
        this.self = self;
        this.host = host;
        this.listener = listener;
        ring = new ElectionRing(self.uid(), listener);
        hops = new RingHops(group, host, links, resendsMax, this::hopMs, this::isSilent, this::onUnacknowledged);
        gate = new HopGate(group, ring, links, () -> Math.max(epoch, concludedEpoch));
        deadline = new ElectionDeadline(host, listener, ring, this::retry);
        recorder = new ElectionRecorder(self.uid(), host, ring, listener);
        trace = new ElectionTrace(group, self.uid(), host, ring, recorder, () -> epoch);
    }

    private void report(Consumer<ElectionObserver> step) {
        step.accept(recorder);
        step.accept(trace);
    }

    // ---------------------------------------------------------------- tokens and announcements

    /** Handles a token, an announcement, or the answer to either. */
    public void onMessage(PeerId from, Message message) {
        NodeRef sender = ring.member(from);
        if (message instanceof Message.Token token
                && token.epoch() > concludedEpoch
                && (sender == null || !token.view().equals(ring.view()))) {
            report(ElectionObserver::onOtherView);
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
        long lowestEpoch = Math.max(epoch, concludedEpoch + 1);
        if (!gate.admit(sender, token.view(), token.epoch(), lowestEpoch, token.number(), token.hops())) {
            return;
        }
        if (!isRunning() || token.epoch() > epoch) {
            beginAttempt(token.epoch(), "token from " + sender, false);
        }
        ring.unskip(token.candidate());
        Fate fate = fateOf(token.candidate());
        report(observer -> observer.onToken(sender, token, fate, highest));
        switch (fate) {
            case FORWARDED -> send(token.candidate(), token);
            case REPLACED -> send(self.uid(), token);
            case RETURNED -> becomeNominated(sender.uid(), token.number());
            case CANDIDATE_DEAD -> restart(token.candidate().shortForm() + " is a candidate but is dead");
            case DISCARDED, TOO_LATE -> {}
        }
    }

    private Fate fateOf(Uid candidate) {
        if (!nominee.isNobody()) {
            return Fate.TOO_LATE;
        }
        return switch (LcrRule.apply(candidate, self.uid(), ring.selfIsCandidate(), highest)) {
            case WIN -> Fate.RETURNED;
            case REPLACE -> Fate.REPLACED;
            case DISCARD -> Fate.DISCARDED;
            // A verdict may overtake its candidate's token, which would then never return.
            case FORWARD ->
                ring.isNamedThoughDead(candidate) || ring.othersAreDead() ? Fate.CANDIDATE_DEAD : Fate.FORWARDED;
        };
    }

    /** Sends this ID in the place of a token that has arrived. */
    private void send(Uid candidate, Message.Token arrived) {
        setHighest(candidate, arrived.initiator(), arrived.hops());
        deadline.onProgress();
        sendToken(false);
    }

    private void onElected(NodeRef sender, Message.Elected elected) {
        // The leader's first view may overtake its announcement, which still finishes its lap in the earlier view.
        boolean isOvertaken = !isRunning()
                && elected.epoch() == concludedEpoch
                && ring.selfIsMember()
                && ring.view().isNewerThan(elected.view());
        ViewId view = isOvertaken ? ring.view() : elected.view();
        long lowestEpoch = Math.max(epoch, concludedEpoch);
        if (!gate.admit(sender, view, elected.epoch(), lowestEpoch, elected.number(), elected.hops())) {
            return;
        }
        if (elected.leader().equals(self.uid()) || elected.epoch() <= epoch && !nominee.isNobody()) {
            report(observer -> observer.onAnnouncementEnded(sender, elected));
            return;
        }
        if (!(isRunning() && elected.epoch() == epoch) && elected.epoch() > concludedEpoch) {
            beginAttempt(elected.epoch(), "announcement from " + sender, false);
        }
        epoch = elected.epoch();
        setNominee(elected.leader(), ElectionState.DECIDED);
        report(observer -> observer.onAnnounced(sender, elected, isRunning()));
        sendElected(elected.view(), elected.hops() + 1, false);
        listener.onElected(epoch, nominee);
        if (isRunning() && ring.isNamedThoughDead(nominee)) {
            restart(nominee.shortForm() + " was announced as the leader but is dead");
        }
    }

    /** The successor is ahead. This member joins it in a later epoch, but must do without it in a later view. */
    private void onStale(NodeRef sender, Message.ElectionStale stale) {
        if (!isRunning() || stale.epoch() > EpochGeneration.EPOCH_MAX) {
            return;
        }
        if (stale.view().isNewerThan(ring.view())) {
            skipAndRepair(sender, Part.AHEAD, "it has a newer view, " + stale.view());
        } else if (EpochGeneration.isHigher(stale.epoch(), epoch)) {
            skipAndRepair(sender, Part.AHEAD, "it was resumed by an operator's command");
        } else if (stale.view().equals(ring.view()) && stale.epoch() >= epoch) {
            hops.abandonTo(sender);
            if (stale.epoch() > epoch) {
                initiate(stale.epoch(), sender + " is at epoch " + stale.epoch());
            }
        }
    }

    // ---------------------------------------------------------------- transitions

    private void beginAttempt(long newEpoch, String reason, boolean isOwn) {
        hops.abandonAll();
        attempt++;
        state = ElectionState.RELAY;
        epoch = newEpoch;
        highest = null;
        initiator = null;
        hopCount = 0;
        nominee = Uid.NOBODY;
        deadline.onAttempt();
        report(observer -> observer.onAttempt(newEpoch, reason, isOwn));
    }

    /** The first token leaves at the end of the event-loop iteration, so that a higher one may still replace it. */
    private void initiate(long newEpoch, String reason) {
        beginAttempt(newEpoch, reason, true);
        setHighest(ring.selfIsCandidate() ? self.uid() : Uid.NOBODY, self.uid(), 0);
        long begun = attempt;
        host.atEndOfPass(() -> {
            if (attempt == begun && hopCount == 0 && isRunning() && nominee.isNobody()) {
                sendToken(false);
            }
        });
    }

    private void setHighest(Uid candidate, Uid itsInitiator, int itsHops) {
        highest = candidate;
        initiator = itsInitiator;
        hopCount = itsHops;
        if (candidate.equals(self.uid())) {
            state = ElectionState.PARTICIPANT;
        } else {
            state = ring.selfIsCandidate() && !candidate.isNobody() ? ElectionState.OUTBID : ElectionState.RELAY;
        }
    }

    /** A higher ID that was seen has lost all the same, so its death no longer matters. */
    private void setNominee(Uid winner, ElectionState next) {
        nominee = winner;
        highest = winner;
        hops.abandonToken();
        if (isRunning()) {
            state = next;
            deadline.onNomination();
        }
    }

    private void becomeNominated(Uid sender, long number) {
        setNominee(self.uid(), ElectionState.NOMINATED);
        report(observer -> observer.onNominated(sender, number));
        sendElected(ring.view(), 1, false);
        listener.onNominated(epoch);
    }

    private void becomeIdle() {
        state = ElectionState.IDLE;
        deadline.end();
        hops.abandonToken();
        report(ElectionObserver::onEnded);
    }

    // ---------------------------------------------------------------- hops and skipping

    private void sendToken(boolean isRepair) {
        NodeRef next = answeringSuccessor();
        if (next != null) {
            boolean isCandidate = state != ElectionState.RELAY && self.uid().compareTo(highest) <= 0;
            Message.Token token = new Message.Token(
                    ring.view(),
                    epoch,
                    highest,
                    initiator,
                    hopCount + 1,
                    hops.nextNumber(),
                    recorder.extended(isCandidate));
            report(observer -> observer.onSending(next, token, isRepair));
            hops.sendToken(next, token, isRepair);
        } else if (state == ElectionState.PARTICIPANT) {
            host.atEndOfPass(() -> {
                if (state == ElectionState.PARTICIPANT && ring.successor() == null) {
                    becomeNominated(Uid.NOBODY, 0);
                }
            });
        }
    }

    private void sendElected(ViewId view, int itsHops, boolean isRepair) {
        NodeRef next = answeringSuccessor();
        if (next != null) {
            Message.Elected elected =
                    new Message.Elected(view, epoch, nominee, itsHops, hops.nextNumber(), recorder.trail());
            report(observer -> observer.onSending(next, elected, isRepair));
            hops.sendElected(next, elected, isRepair);
        }
    }

    private NodeRef answeringSuccessor() {
        NodeRef next = ring.successor();
        while (next != null && isSilent(next)) {
            skip(next, Part.SILENT, "it does not answer probes");
            next = ring.successor();
        }
        return next;
    }

    /** A member that has left probes unanswered is not waited for, unless the message must return to it. */
    private boolean isSilent(NodeRef member) {
        return listener.isSilent(member) && !member.uid().equals(highest);
    }

    private long hopMs(NodeRef successor) {
        boolean isSuspected = listener.health().of(successor.peer()) == Health.SUSPECTED;
        return ring.waits().hopMs(isSuspected, deadline.failures());
    }

    private void onUnacknowledged(NodeRef successor, String reason) {
        skipAndRepair(successor, Part.SILENT, reason);
    }

    private void skipAndRepair(NodeRef successor, Part part, String reason) {
        skip(successor, part, reason);
        repair();
        listener.onSkipped(successor);
    }

    private void skip(NodeRef successor, Part part, String reason) {
        ring.skip(successor.uid(), part);
        hops.abandonTo(successor);
        String sentence = "skipped successor " + successor.uid().shortForm() + ": " + reason;
        report(observer -> observer.onLost(successor.uid(), sentence));
    }

    /** Sends the next member what a lost successor may have taken with it. One that has seen it before discards it. */
    private void repair() {
        if (!nominee.isNobody()) {
            sendElected(ring.view(), 1, true);
        } else if (isRunning() && highest != null) {
            deadline.onProgress();
            sendToken(true);
        }
    }

    // ---------------------------------------------------------------- starts and restarts

    /** Starts an election for this epoch, or above the last leader's, unless one of at least that epoch is running. */
    public void start(long wantedEpoch, String reason) {
        long wanted = Math.max(wantedEpoch, concludedEpoch + 1);
        if (ring.selfIsMember() && !(isRunning() && epoch >= wanted)) {
            initiate(wanted, reason);
        }
    }

    /** Starts an election after a while, unless a leader serves or another member starts one before. */
    public void awaitLeader() {
        deadline.awaitAttempt();
    }

    /** Gives the nominee of this epoch its time again, because it has asked for a promise or has got its quorum. */
    public void onTakingOver(long itsEpoch) {
        if (!isRunning() || itsEpoch >= epoch) {
            deadline.onNomination();
        }
    }

    /** Ends an election of this epoch or a lower one, because a leader of this epoch serves. */
    public void concluded(long servingEpoch) {
        if (isRunning() && servingEpoch > concludedEpoch && servingEpoch < epoch) {
            report(ElectionObserver::onLeaderMeanwhile);
        }
        concludedEpoch = Math.max(concludedEpoch, servingEpoch);
        if (!isRunning() || epoch <= concludedEpoch) {
            becomeIdle();
        }
    }

    /** Ends any election, because the group is over or this member leaves it. */
    public void stop() {
        becomeIdle();
        hops.abandonAll();
    }

    /**
     * Sets the members in ring order, and those that are candidates. A newer view restarts a running election with the
     * same epoch. An older one is ignored, and the same one only refreshes the candidates.
     */
    public void installRing(ViewId view, List<NodeRef> members, Set<Uid> candidates) {
        if (!ring.install(view, members, candidates)) {
            restartIfNowCandidate();
            return;
        }
        gate.forgetSeen();
        hops.abandonAll();
        if (!ring.selfIsMember()) {
            becomeIdle();
        } else if (isRunning()) {
            report(ElectionObserver::onOtherView);
            initiate(epoch, "view " + view + " was installed in the meantime");
        }
    }

    /** Repairs the ring after a verdict. The election restarts if the dead member was winning it. */
    public void dead(Uid uid) {
        if (!ring.isDead(uid) || !isRunning()) {
            return;
        }
        boolean wasWinning = uid.equals(nominee) || uid.equals(highest);
        boolean isAlone = state == ElectionState.OUTBID && ring.othersAreDead();
        boolean needsRepair = !wasWinning && !isAlone && ring.wasSuccessor(ring.memberOf(uid));
        report(observer -> observer.onLost(uid, needsRepair ? "successor " + uid.shortForm() + " died" : null));
        if (wasWinning) {
            restart(uid.shortForm() + ", the candidate with the highest ID, died");
        } else if (isAlone) {
            restart("no other member is left");
        } else if (needsRepair) {
            hops.abandonTo(ring.memberOf(uid));
            repair();
        }
        restartIfNowCandidate();
    }

    /** Gives tokens again to a member that has answered. */
    public void alive(Uid uid) {
        ring.markAlive(uid);
    }

    private void restartIfNowCandidate() {
        if (state == ElectionState.RELAY && ring.selfIsCandidate() && (highest == null || highest.isNobody())) {
            restart("this member has become a candidate");
        }
    }

    private void retry() {
        if (isRunning()) {
            restart("epoch " + epoch + " elected no leader");
        } else {
            start(listener.highestEpoch() + 1, "there is still no leader");
        }
    }

    private void restart(String reason) {
        long failedEpoch = epoch;
        initiate(Math.max(Math.max(failedEpoch, concludedEpoch), listener.highestEpoch()) + 1, reason);
        listener.onNoResult(failedEpoch);
    }

    // ---------------------------------------------------------------- queries and the record

    public boolean isRunning() {
        return state != ElectionState.IDLE;
    }

    /** Returns how many elections in a row have produced no leader. */
    public int failures() {
        return deadline.failures();
    }

    /** Returns the other members in the order in which they could get this member's token. */
    public List<NodeRef> successors() {
        return ring.successors();
    }

    public ElectionStatus status() {
        NodeRef next = ring.successor();
        return new ElectionStatus(
                state,
                ring.view(),
                epoch,
                ring.selfIsCandidate(),
                highest == null ? Uid.NOBODY : highest,
                nominee,
                trace.forwarded(),
                trace.discarded(),
                hopCount,
                next == null ? Uid.NOBODY : next.uid(),
                trace.reason());
    }

    /** Returns what a nominee's token has brought back, or null if no record is kept. */
    public ElectionResult result() {
        return recorder.result(initiator);
    }

    /** Notes for the record that this member got no quorum of promises. */
    public void onNoQuorum() {
        recorder.onNoQuorum();
    }

    public ElectionCounters counters() {
        return hops.counters(gate.dropped());
    }
}
