package org.gavel.protocol.heartbeat;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.gavel.protocol.heartbeat.Suspicion.Evidence;
import org.gavel.protocol.heartbeat.Suspicion.Source;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Message;

/**
 * Moves peers through the state diagram of protocol.md section 5, whose rules the comments cite.
 *
 * <p>Witnesses that are not responding are not asked, but still count towards the size of the majority. Unless the peer
 * has crashed, the manager keeps asking them after its verdict, because an eviction needs their agreement. A round asks
 * 16 witnesses, and one more for each that agrees. Nobody is asked if too few respond for a majority. A monitor that
 * has been asked waits for the asker's notice, and polls only in its turn; the first few after the suspect go first.
 */
public final class FailureDetector {
    /** Only the first probes of a suspicion are traced, because a partition of a large ring causes thousands. */
    public static final int TRACED_PROBES_MAX = 8;

    private static final int PROBES_OF_DEAF_PEER = 3;
    private static final int PROBERS_AT_FULL_RATE = 16;
    /** The members of a small group never wait for a turn. */
    private static final int POLLS_IN_FIRST_TURN = 5;

    private final NodeRef self;
    private final Host host;
    private final Links links;
    private final DetectorListener listener;
    private final HeartbeatSettings settings;
    private final Waits base;
    private final PeerTable table;
    private final Patience patience;
    private final DetectorClock clock;
    private final Prober prober;
    private final ProbeResponder responder;
    private final FitnessCheck fitness;

    public FailureDetector(
            NodeRef self, Host host, Links links, DetectorListener listener, HeartbeatSettings settings) {
        this.self = self;
        this.host = host;
        this.links = links;
        this.listener = listener;
        this.settings = settings;
        table = new PeerTable(host);
        base = Waits.unmeasured(0).with(settings);
        patience = new Patience(host, links, base, listener);
        clock = new DetectorClock(host, base, patience, this::withdrawSuspicions);
        prober = new Prober(self.uid(), host, links, table);
        responder = new ProbeResponder(self.peer(), host, links);
        fitness = new FitnessCheck(host, links, table, settings);
    }

    public FitnessCheck fitness() {
        return fitness;
    }

    public PeerTable table() {
        return table;
    }

    /** Returns how long this node waits for each step in a group of this size. */
    public Waits waits(int members) {
        return patience.waits(members);
    }

    /** Returns how long this node would wait for an answer from that one. */
    public long patienceMs(NodeRef peer) {
        return patience.withPeerMs(peer);
    }

    /** Returns how long this node waits at least before it repeats anything to this peer. */
    public long repeatPauseMs(PeerId peer) {
        return patience.repeatPauseMs(peer);
    }

    /** Reports that this process has loaded the code that it needs, so its delays until now predict nothing. */
    public void onStartUpEnded() {
        patience.onStartUpEnded();
    }

    /** Starts the heartbeats, the first within a tenth of the period, and the check for silence. */
    public void start() {
        clock.every(Math.floorMod(host.random(), settings.periodMs() / 10 + 1), settings.periodMs(), this::beat);
        clock.every(base.silenceCheckMs(), base.silenceCheckMs(), this::suspectSilentPeers);
    }

    private void beat() {
        // A peer may be restarted unnoticed, and the exit of its former process then says nothing about it.
        table.rows(this::hasExitedHere).forEach(peer -> peer.runsHere = false);
        table.prune();
        listener.onBeat();
        clock.timeWork();
    }

    /**
     * Sets whose heartbeats this node expects. Of two incarnations it monitors the older, as the later proves nothing.
     *
     * @param members the nodes that relay probes, and are probed for as long as they are dead
     */
    public void monitor(Collection<NodeRef> wanted, Collection<NodeRef> members) {
        Map<Uid, NodeRef> oldest = new LinkedHashMap<>();
        wanted.forEach(node -> oldest.merge(node.uid(), node, (a, b) -> a.incarnation() <= b.incarnation() ? a : b));
        oldest.remove(self.uid());
        Map<PeerId, NodeRef> others = new LinkedHashMap<>();
        members.forEach(node -> others.putIfAbsent(node.peer(), node));
        others.remove(self.peer());
        List<Peer> returning = table.rows(peer -> peer.health.isDead()
                && (!table.isMember(peer) && others.containsKey(peer.node.peer())
                        || !peer.monitored && isAmong(peer, oldest)));
        table.setMembers(others);
        for (Peer peer : table.rows(row -> row.monitored && !isAmong(row, oldest))) {
            peer.monitored = false;
            links.unwatch(peer.node);
        }
        for (NodeRef node : oldest.values()) {
            Peer peer = table.findOrAdd(node);
            if (!peer.monitored) {
                peer.monitored = true;
                peer.lastHeardMs = host.nowMs();
                links.watch(node);
            }
        }
        for (Peer peer : returning) {
            peer.suspicion.hurry();
            beginRound(peer);
        }
    }

    private static boolean isAmong(Peer peer, Map<Uid, NodeRef> nodes) {
        NodeRef listed = nodes.get(peer.node.uid());
        return listed != null && listed.sameStart(peer.node);
    }

    // ---------------------------------------------------------------- causes (rule 1)

    /** Reports a closed port or an overdue answer. It has no effect on a peer that nobody here is waiting for. */
    public void hint(PeerId id, FailureCause cause) {
        Peer peer = table.find(id);
        boolean isCrash = cause == FailureCause.PORT_UNREACHABLE;
        if (isCrash && settings.crashHints()) {
            responder.onPortClosed(id);
        }
        if (peer != null && (peer.monitored || peer.suspicion != null) && (!isCrash || settings.crashHints())) {
            suspect(peer, cause, isCrash ? Evidence.CRASH : Evidence.OVERDUE, Source.THIS_NODE);
        }
    }

    /** Finds out whether a node answers, monitored or not. The cause is what will be true of it if it does not. */
    public void check(NodeRef node, FailureCause cause) {
        suspect(table.findOrAdd(node), cause, Evidence.OVERDUE, Source.QUESTION);
    }

    private void suspectSilentPeers() {
        long limitMs = host.nowMs() - base.silenceMs();
        table.rows(peer -> peer.monitored && peer.lastHeardMs <= limitMs)
                .forEach(peer -> suspect(peer, FailureCause.HEARTBEATS_MISSED, Evidence.SILENCE, Source.THIS_NODE));
    }

    /** Silence usually affects a whole machine, so its other nodes are probed before an election has to skip them. */
    private void suspectNeighbours(NodeRef silent) {
        Address at = links.current(silent).address();
        if (!host.staysHere(at)) {
            table.rows(peer -> links.current(peer.node).address().ipv4() == at.ipv4())
                    .forEach(peer -> hint(peer.node.peer(), FailureCause.NEIGHBOUR_SILENT));
        }
    }

    private void suspect(Peer peer, FailureCause cause, Evidence claimed, Source source) {
        Suspicion running = peer.suspicion;
        if (peer.health.isDead()) {
            return;
        }
        if (running != null && running.evidence.compareTo(claimed) >= 0) {
            if (claimed == Evidence.CRASH) {
                running.onCrashReported(source);
                judge(peer, false);
            }
            return;
        }
        boolean exited = claimed != Evidence.OVERDUE
                && (host.hasEnded(peer.node.process()) || claimed == Evidence.CRASH && hasExitedHere(peer));
        Evidence evidence = claimed == Evidence.CRASH && !exited && !peer.acceptsCrashHint(host.nowMs())
                ? Evidence.OVERDUE
                : claimed;
        if (running == null) {
            open(peer, cause, evidence, source);
        } else if (running.evidence == evidence) {
            return;
        } else {
            running.strengthen(cause, evidence);
        }
        if (exited) {
            judge(peer, true);
            return;
        }
        if (evidence == Evidence.CRASH) {
            peer.suspicion.onCrashReported(source);
        }
        reportUnlessQuiet(peer);
        long waitMs = running == null && evidence == Evidence.OVERDUE ? untilNextProbeMs(peer) : 0;
        if (waitMs > 0) {
            later(peer, waitMs, lateMs -> beginRound(peer));
        } else {
            beginRound(peer);
        }
    }

    private void open(Peer peer, FailureCause cause, Evidence evidence, Source source) {
        Poll poll = new Poll(
                witness -> links.sendUnreliable(
                        witness, Links.NODE_GROUP, new Message.Overdue(peer.nonce, peer.node, cause)),
                1);
        peer.suspicion = new Suspicion(
                cause, evidence, source, poll, base, peer.monitored ? peer.lastHeardMs : host.nowMs(), host.nowMs());
        peer.health = Health.OVERDUE;
        peer.nonce = host.random();
    }

    private void reportUnlessQuiet(Peer peer) {
        if (peer.health == Health.OVERDUE && !peer.suspicion.isQuiet()) {
            peer.suspicion.reportedMs = host.nowMs();
            peer.health = Health.SUSPECTED;
            trace(TraceKind.SUSPECTED, peer, "suspects " + peer.node + ": " + peer.suspicion.cause.sentence());
            listener.onSuspicionChanged(peer.node);
        }
    }

    // ---------------------------------------------------------------- rounds of probes (rule 2)

    private long untilNextProbeMs(Peer peer) {
        long pauseMs = Math.max(Waits.overdueRoundMs(patienceMs(peer.node)), probePauseMs(peer));
        return peer.lastProbeMs + pauseMs - host.nowMs();
    }

    /** A busy peer gets fewer probes than rounds. A dead one still gets one in each of its long rounds. */
    private long probePauseMs(Peer peer) {
        long patienceMs = patienceMs(peer.node);
        long repeatMs = repeatPauseMs(peer.node.peer());
        long pauseMs = listener.isManager(peer.node) && listener.senders(peer.node.peer()) > PROBERS_AT_FULL_RATE
                ? Waits.sharedProbePauseMs(repeatMs, patienceMs, peer.lastProbeMs - peer.suspicion.beganMs)
                : Waits.probePauseMs(repeatMs, patienceMs);
        return peer.health.isDead() ? Math.min(pauseMs, settings.periodMs() / 2) : pauseMs;
    }

    private void beginRound(Peer peer) {
        Suspicion suspicion = peer.suspicion;
        boolean isDead = peer.health.isDead();
        if (peer.health == Health.CONFIRMED_DEAD || isDead && !table.isMember(peer)) {
            return;
        }
        int relayed = isDead ? 0 : suspicion.relayedProbes(host.nowMs());
        boolean isUrgent = relayed > 0 && (suspicion.evidence == Evidence.CRASH || suspicion.probesRelayed == 0);
        if (isUrgent || suspicion.isWaiting() || host.nowMs() - peer.lastProbeMs >= probePauseMs(peer)) {
            prober.probe(peer, suspicion.isWaiting(), relayed);
            clock.timeWork();
        }
        // After a verdict, the manager may still need witnesses for an eviction.
        if (peer.monitored && (isDead ? !peer.death.crashed() : suspicion.evidence == Evidence.OVERDUE)) {
            List<NodeRef> witnesses = witnesses(peer);
            List<NodeRef> responsive = table.responsive(witnesses);
            if (isDead || suspicion.asksWitnesses(responsive.size(), witnesses.size())) {
                suspicion.poll.beginRound(responsive);
            }
        }
        long roundMs = suspicion.beginRound(isDead, patienceMs(peer.node), links.resendTimerMs(peer.node));
        // Peers that died together are probed at different times, so that one probe soon meets the network's return.
        long jitterMs = isDead && roundMs >= settings.periodMs() ? host.random() % (roundMs / 2) : 0;
        later(peer, roundMs + jitterMs, lateMs -> endRound(peer, lateMs));
    }

    private void later(Peer peer, long delayMs, LongConsumer action) {
        peer.round.cancel();
        peer.roundEndsMs = host.nowMs() + delayMs;
        peer.round = clock.after(delayMs, lateMs -> {
            if (peer.suspicion != null) {
                action.accept(lateMs);
            }
        });
    }

    private void endRound(Peer peer, long lateMs) {
        Suspicion suspicion = peer.suspicion;
        peer.firstProbeMs = host.nowMs() - peer.firstProbeAgeMs(host.nowMs());
        suspicion.endRound(host.nowMs(), lateMs, patienceMs(peer.node));
        reportUnlessQuiet(peer);
        if (!judge(peer, host.hasEnded(peer.node.process()))) {
            beginRound(peer);
        }
    }

    // ---------------------------------------------------------------- answers (rule 3)

    /** Handles any message, which shows only that its sender can send. */
    public void heard(PeerId from) {
        Peer peer = table.find(from);
        if (peer == null || peer.health == Health.CONFIRMED_DEAD) {
            return;
        }
        peer.lastMessageMs = host.nowMs();
        if (peer.health == Health.ALIVE) {
            peer.lastHeardMs = host.nowMs();
            peer.everHeard = true;
        } else if (peer.health.isDead()) {
            prober.probeUnlessJustProbed(peer);
            prober.probeAllAfterOutage(settings.periodMs());
        } else {
            suspect(peer, peer.suspicion.cause, Evidence.OVERDUE, Source.THIS_NODE);
            peer.suspicion.evidence = Evidence.OVERDUE;
            peer.suspicion.sending = true;
        }
    }

    /**
     * Handles an acknowledgement or a probe reply, which shows that its sender receives as well as sends. A
     * {@code Goodbye} may have overtaken it, so after a shutdown only the reply to a later probe counts.
     */
    public void answered(PeerId from) {
        Peer peer = table.find(from);
        if (peer != null && (peer.death == null || peer.death.cause() != FailureCause.SHUTDOWN)) {
            onAnswer(peer);
        }
    }

    private void onAnswer(Peer peer) {
        if (peer.health == Health.CONFIRMED_DEAD) {
            return;
        }
        peer.repeatedProbes = 0;
        peer.everHeard = true;
        if (peer.death == null ? peer.suspicion != null && peer.suspicion.isExhausted() : !peer.death.crashed()) {
            patience.onFalseSuspicion(host.nowMs() - peer.suspicion.beganMs);
        }
        if (acquit(peer)) {
            trace(TraceKind.CLEARED, peer, peer.node + " is responding again");
            listener.onAlive(peer.node);
        }
    }

    /** A node that has stalled has heard nobody, so it accuses nobody. One that may have slept probes everybody. */
    private void withdrawSuspicions(long stallMs) {
        boolean mayHaveSlept = stallMs > waits(table.members().size() + 1).sleepMs();
        for (Peer peer : table.rows(row -> !row.health.isDead())) {
            if (acquit(peer)) {
                trace(
                        TraceKind.CLEARED,
                        peer,
                        "does not suspect " + peer.node + ": the local timer fired " + stallMs + " ms late");
                listener.onSuspicionChanged(peer.node);
            }
            if (mayHaveSlept) {
                prober.probe(peer, false, 0);
            }
        }
    }

    /** Makes the peer alive, and returns true if it was suspected or dead. */
    private boolean acquit(Peer peer) {
        boolean wasReported = peer.health.compareTo(Health.SUSPECTED) >= 0;
        peer.lastHeardMs = host.nowMs();
        if (peer.suspicion != null) {
            peer.round.cancel();
            peer.health = Health.ALIVE;
            peer.suspicion = null;
            peer.death = null;
        }
        return wasReported;
    }

    /** Handles probes, their replies, a witness's agreement, {@code Goodbye} and {@code Fitness}. */
    public void onMessage(PeerId from, Address address, Message message) {
        switch (message.type()) {
            case PROBE -> onProbe(from, address, (Message.Probe) message);
            case PROBE_REPLY -> onReply((Message.ProbeReply) message);
            case PROBE_REQUEST -> responder.onRequest(from, address, (Message.ProbeRequest) message);
            case UNREACHABLE -> onAgreement(from, (Message.Unreachable) message);
            case GOODBYE -> onGoodbye(from, (Message.Goodbye) message);
            case FITNESS ->
                Optional.ofNullable(table.member(from))
                        .ifPresent(member -> fitness.onMessage(member, ((Message.Fitness) message).step()));
            default -> throw new IllegalArgumentException("not a failure detection message: " + message.type());
        }
    }

    /**
     * A peer that keeps probing may not be receiving the replies. Nothing else reveals that on an idle link. Only the
     * probes of one suspicion add up, or on a lossy network each suspicion would cause several more.
     */
    private void onProbe(PeerId from, Address address, Message.Probe probe) {
        responder.onProbe(from, address, probe);
        Peer peer = table.find(from);
        if (peer != null) {
            boolean isRepeated = probe.nonce() == peer.probesNonce || probe.nonce() == ~peer.probesNonce;
            peer.repeatedProbes = isRepeated ? peer.repeatedProbes + 1 : 1;
            peer.probesNonce = probe.nonce();
            if (peer.repeatedProbes >= PROBES_OF_DEAF_PEER) {
                hint(from, FailureCause.DEAF);
            }
        }
    }

    private void onReply(Message.ProbeReply reply) {
        if (responder.onReply(reply)) {
            return;
        }
        for (Peer peer : table.rows(row -> row.nonce == reply.nonce() || ~row.nonce == reply.nonce())) {
            if (!reply.target().equals(peer.node.peer())) {
                suspect(peer, FailureCause.ADDRESS_REUSED, Evidence.CRASH, Source.THIS_NODE);
                continue;
            }
            if (reply.nonce() != peer.nonce) {
                patience.onReplyLate(reply.target(), peer.firstProbeAgeMs(host.nowMs()));
            }
            onAnswer(peer);
        }
    }

    /** A process sends nothing after its {@code Goodbye}, so there is nothing to wait for. */
    private void onGoodbye(PeerId from, Message.Goodbye goodbye) {
        NodeRef leaver = table.member(from);
        if (leaver == null || !from.equals(goodbye.leaver())) {
            return;
        }
        Health health = leaver.process().isLasting() ? Health.PRESUMED_DEAD : Health.CONFIRMED_DEAD;
        Peer peer = table.findOrAdd(leaver);
        if (peer.health.compareTo(health) < 0) {
            open(peer, FailureCause.SHUTDOWN, Evidence.CRASH, Source.THIS_NODE);
            links.onCrashed(leaver);
            declare(peer, health, true, "");
        }
    }

    // ---------------------------------------------------------------- witnesses and notices (rules 4 and 6)

    /** The list begins after this node, so that nodes that poll at the same time ask different witnesses. */
    private List<NodeRef> witnesses(Peer peer) {
        return Turns.from(self, listener.witnesses(peer.node)).stream()
                .filter(node -> !node.sameStart(self)
                        && !node.sameStart(peer.node)
                        && !table.of(node.peer()).isGone())
                .toList();
    }

    /**
     * Acts as a witness: probes the suspect, and agrees once this node cannot reach it either. The asker's notice will
     * name all who have agreed, so most witnesses put off their own polls.
     */
    public void onQuestion(NodeRef asker, Message.Overdue question) {
        Peer peer = table.findOrAdd(question.suspect());
        if (peer.health.isDead() || peer.suspicion != null && peer.suspicion.isExhausted()) {
            links.sendUnreliable(asker, Links.NODE_GROUP, new Message.Unreachable(question.nonce()));
        } else if (table.isMember(peer)) {
            suspect(peer, question.cause(), Evidence.OVERDUE, Source.QUESTION);
        }
        if (peer.monitored && peer.suspicion != null && peer.suspicion.turnsToWait == 0) {
            // Without a manager, only the suspect's neighbours monitor it, so their turns come first.
            List<NodeRef> order = table.responsive(Turns.from(peer.node, listener.witnesses(peer.node)));
            peer.suspicion.turnsToWait = Turns.before(self, order, POLLS_IN_FIRST_TURN);
        }
    }

    private void onAgreement(PeerId witness, Message.Unreachable answer) {
        for (Peer peer : table.rows(row -> row.suspicion != null && row.nonce == answer.nonce())) {
            peer.suspicion.poll.onAnswer(witness, true);
            judge(peer, false);
        }
        for (Peer peer : table.rows(row -> row.health == Health.SUSPECTED && ~row.nonce == answer.nonce())) {
            peer.suspicion
                    .onRelaysHint(witness, host.nowMs() - peer.lastProbeMs, links.roundTripMicros(peer.node) / 1_000)
                    .ifPresent(leftMs -> later(peer, leftMs, lateMs -> endRound(peer, lateMs)));
        }
    }

    /** Checks another member's verdict. It may be old, so its witnesses count only against a peer that is suspected. */
    public void onNotice(Message.Verdict notice) {
        Peer peer = table.findOrAdd(notice.dead());
        if (peer.suspicion != null) {
            peer.suspicion.source = Source.NOTICE;
        }
        if (peer.health == Health.SUSPECTED) {
            peer.suspicion.poll.adopt(notice.witnesses());
        }
        suspect(peer, notice.cause(), notice.crashed() ? Evidence.CRASH : Evidence.OVERDUE, Source.NOTICE);
        judge(peer, false);
    }

    // ---------------------------------------------------------------- verdicts (rules 5 and 10)

    /** Declares the suspect dead if the facts allow that, and returns true if it has. */
    private boolean judge(Peer peer, boolean hasExited) {
        Suspicion suspicion = peer.suspicion;
        if (suspicion == null || peer.health.isDead() && !hasExited) {
            return false;
        }
        SuspicionFacts facts = suspicion.facts(hasExited, peer.monitored, witnesses(peer));
        Optional<SuspicionFacts.Grounds> verdict = facts.grounds();
        verdict.ifPresent(grounds -> {
            boolean isProven = hasExited && host.hasEnded(peer.node.process());
            if (hasExited && !isProven) {
                reportUnlessQuiet(peer);
            }
            if (grounds.isCrash()) {
                links.onCrashed(peer.node);
            }
            String reason = facts.describe(grounds, host.nowMs() - suspicion.beganMs);
            declare(peer, isProven ? Health.CONFIRMED_DEAD : Health.PRESUMED_DEAD, grounds.isCrash(), reason);
        });
        return verdict.isPresent();
    }

    private boolean hasExitedHere(Peer peer) {
        return peer.runsHere && host.processState(peer.node.process()) == Host.ProcessState.ENDED;
    }

    /** Records a death that needs no probes: that of a restarted or a forgotten node. */
    public void declare(NodeRef node, Health health, FailureCause cause) {
        Peer peer = table.findOrAdd(node);
        if (!node.sameStart(self) && (peer.health.compareTo(health) < 0 || !peer.death.crashed())) {
            boolean isNews = cause == FailureCause.RESTARTED && !peer.health.isDead();
            open(peer, cause, Evidence.CRASH, isNews ? Source.THIS_NODE : Source.NOTICE);
            declare(peer, health, true, "");
        }
    }

    private void declare(Peer peer, Health health, boolean crashed, String findings) {
        Suspicion suspicion = peer.suspicion;
        // A durable node may have been restarted, so the exit of its known process counts only beside a sign of a
        // crash.
        boolean isExitEvidence =
                !peer.node.process().isLasting() || crashed && suspicion.cause != FailureCause.FORGOTTEN;
        boolean exited = health == Health.CONFIRMED_DEAD
                || crashed && suspicion.cause == FailureCause.SHUTDOWN
                || isExitEvidence && host.processState(peer.node.process()) == Host.ProcessState.ENDED;
        Death death = new Death(
                peer.node,
                suspicion.cause,
                crashed,
                exited,
                suspicion.cause.sentence() + findings,
                Objects.requireNonNullElse(suspicion.reportedMs, host.nowMs()));
        peer.health = health;
        peer.death = death;
        peer.runsHere = false;
        String proof = exited && health == Health.CONFIRMED_DEAD ? TraceEvent.KNOWN_ENDED : "";
        trace(TraceKind.DEAD, peer, peer.node + " is dead: " + death.reason() + proof);
        if ((peer.monitored || death.cause() == FailureCause.RESTARTED) && suspicion.source != Source.NOTICE) {
            suspicion.source = Source.NOTICE;
            List<PeerId> agreeing = Stream.concat(Stream.of(self.peer()), suspicion.poll.agreeing().stream())
                    .toList();
            listener.announce(new Message.Verdict(peer.node, death.cause(), crashed, agreeing));
        }
        if (crashed || !witnesses(peer).isEmpty()) {
            suspicion.hurry(); // After a long silence, short rounds serve only to ask witnesses for an eviction.
        }
        later(peer, Waits.ROUND_MS_MIN, lateMs -> beginRound(peer));
        listener.onDead(death);
        if (!crashed) {
            suspectNeighbours(peer.node);
        }
    }

    private void trace(TraceKind kind, Peer peer, String sentence) {
        if (host.tracing()) {
            host.trace(TraceEvent.ofMessage(
                            host.wallClockMs(),
                            self.uid(),
                            TraceProtocol.HEARTBEAT.word(),
                            kind.word(),
                            Links.NODE_GROUP,
                            peer.node.uid(),
                            sentence,
                            Uid.NOBODY,
                            0,
                            peer.node.name())
                    .with(finding(peer)));
        }
    }

    private static Finding finding(Peer peer) {
        if (peer.death != null) {
            return new Finding(peer.death.cause(), peer.death.crashed(), peer.death.exited());
        }
        Suspicion suspicion = peer.suspicion;
        return suspicion == null ? null : new Finding(suspicion.cause, suspicion.evidence == Evidence.CRASH, false);
    }
}
