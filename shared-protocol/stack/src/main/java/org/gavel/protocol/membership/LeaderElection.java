package org.gavel.protocol.membership;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionListener;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.election.LcrElection;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Succession;

/**
 * Knows who leads a replicated group, and elects a leader whenever it has none (protocol.md section 6). A pre-vote
 * allows the election, LCR nominates a candidate, and the promises of section 7 make it the leader. A subclass says
 * only who the members and candidates are.
 */
public abstract class LeaderElection {
    /** After this many failed elections in a row, nodes that should rather not lead are candidates too. */
    private static final int FAILURES_MAX = 2;

    /** A node that has been nominated in vain this often stands back, however many voters it seems to reach. */
    private static final int NOMINATIONS_MAX = 2;

    /** Each suspected successor makes a member probe this many more. */
    private static final int PROBED_BEHIND_SUSPECT = 4;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final String office;
    private final PeerHealth health;
    private final Runnable onLeaderLost;
    private final LcrElection lcr;
    private final PreVote preVote;
    private final SuccessionWriter succession;
    /** The successors that have been probed since the group last had a leader. */
    private final Set<PeerId> probed = new HashSet<>();

    private Uid leader = Uid.NOBODY;
    private long lastLedMs;
    /** The latest nominee or leader, and when this node last learned that it is taking over. */
    private Uid elected = Uid.NOBODY;

    private long electedAtMs;
    private LastLeader last;
    private boolean wasLeaderQuiet;
    private boolean isLeaderPaused;
    private boolean isAskingForPromises;
    /** How often this node has asked for promises in vain since the group last had a leader. */
    private int failedNominations;
    /** Until then, this node may have to leave elections to the others. */
    private long standsBackUntilMs = Long.MIN_VALUE;
    /** Receives the start of each election in the place of the pre-vote, or is null. */
    private Consumer<Runnable> insteadOfPreVote;

    /** The members of a view in ring order, and those that may win. */
    public record Ballot(ViewId view, List<NodeRef> members, Predicate<NodeRef> isCandidate) {}

    /** Creates the election of the group that has this number on the wire. */
    @SuppressWarnings("this-escape") // Timers and messages arrive on the same thread, after construction.
    protected LeaderElection(
            NodeContext context,
            ReplicatedGroup group,
            long number,
            String office,
            Links links,
            PeerHealth health,
            Runnable onLeaderLost) {
        this.context = context;
        this.group = group;
        this.health = health;
        this.onLeaderLost = onLeaderLost;
        last = new LastLeader(context, Uid.NOBODY, 0);
        succession = new SuccessionWriter(context);
        this.office = office;
        lcr = new LcrElection(number, context.self(), context.host(), links, new Nominations());
        preVote = new PreVote(context, group, this, (to, message) -> links.sendUnreliable(to, number, message));
    }

    /**
     * Returns who takes part, or null while this node does not know.
     *
     * @param isLastResort whether the preferred candidates have failed to elect a leader
     */
    protected abstract Ballot ballot(boolean isLastResort);

    /** Returns the member with this node ID, or null. */
    protected abstract NodeRef member(Uid uid);

    /** Called with the view that another member has named. */
    protected abstract void onViewSeen(NodeRef sender, ViewId view);

    /** Returns true if this node is still waiting to be admitted, and so cannot start an election. */
    protected boolean isJoining() {
        return false;
    }

    /** Returns true if any leader would send this node a heartbeat in every period. */
    protected boolean expectsHeartbeats() {
        return false;
    }

    protected final NodeContext context() {
        return context;
    }

    public final ElectionStatus status() {
        return lcr.status();
    }

    /** Returns true if an election is running or is about to, and none has timed out since the last leader served. */
    public final boolean isInFirstAttempt() {
        return lcr.failures() == 0 && (lcr.isRunning() || preVote.expectsToken());
    }

    /** Returns true if this node has known a leader since it entered the group, even if it knows none now. */
    public final boolean hasHadLeader() {
        return !last.uid().isNobody();
    }

    /** Returns the leader as far as this node knows, or null. */
    public final NodeRef leader() {
        return leader.equals(context.self().uid()) ? context.self() : member(leader);
    }

    public final boolean isLedBy(NodeRef node) {
        NodeRef current = leader();
        return current != null && current.sameStart(node);
    }

    /** Returns true if this node has a quorum of promises. */
    final boolean isLeading() {
        return group.leader().equals(context.self().uid());
    }

    /** Returns true if the leader has acted as one within three heartbeats. */
    public final boolean hasRecentLeader() {
        return context.host().nowMs() - lastLedMs <= context.settings().waits().silenceMs();
    }

    /**
     * Returns true if this member has just been elected, and its first view has not arrived. Its answers then wait
     * behind everybody's promises and acknowledgements, so their delay is no evidence against it.
     */
    public final boolean isSettlingIn(Uid member) {
        return wasElectedLast(member)
                && status().view().epoch() < group.promisedEpoch()
                && context.host().nowMs() - electedAtMs < waits().takeOverMs();
    }

    final boolean wasElectedLast(Uid member) {
        return member.equals(elected);
    }

    final Waits waits() {
        return context.detector().waits(lcr.successors().size() + 1);
    }

    /** Returns true if the leader's last heartbeat has said that it reaches no quorum. */
    public final boolean isLeaderPaused() {
        return isLeaderPaused;
    }

    // ---------------------------------------------------------------- starting an election

    /** Makes the tokens travel around the current members. */
    public final void installRing() {
        Ballot ballot = ballot(lcr.failures() >= FAILURES_MAX);
        if (ballot != null) {
            lcr.installRing(
                    ballot.view(),
                    ballot.members(),
                    ballot.members().stream()
                            .filter(ballot.isCandidate())
                            .filter(member -> !context.isSelf(member) || !standsBack())
                            .map(NodeRef::uid)
                            .collect(Collectors.toSet()));
        }
    }

    /** Returns the members in the order in which they may start an election. The likely winner needs only one lap. */
    final List<NodeRef> livingCandidatesFirst() {
        Ballot ballot = ballot(lcr.failures() >= FAILURES_MAX);
        return ballot == null
                ? List.of()
                : ballot.members().stream()
                        .filter(member -> !health.isDead(member))
                        .sorted(Comparator.<NodeRef, Boolean>comparing(
                                        ballot.isCandidate().negate()::test)
                                .thenComparing(last::sharedMachineWith)
                                .thenComparing(NodeRef::uid, Comparator.reverseOrder()))
                        .toList();
    }

    /** Gives the others time to name a leader or to start an election, before this node starts one. */
    public final void awaitLeader() {
        installRing();
        if (leader() == null) {
            lcr.awaitLeader();
        }
    }

    /**
     * Gives up the leader, if there is one, and starts an election if this node is a candidate. An election that is
     * running continues, because a higher epoch would only depose its winner.
     */
    public final void elect(String reason) {
        boolean hadLeader = !leader.isNobody();
        if (hadLeader) {
            last.onLost(leader());
        }
        leader = Uid.NOBODY;
        awaitLeader();
        if (hadLeader) {
            preVote.reconsiderRefusals();
            onLeaderLost.run();
        }
        probeSuccessors();
        if (insteadOfPreVote != null) {
            insteadOfPreVote.accept(() -> begin(reason));
        } else if (preVote.isWaiting()) {
            preVote.passIfGranted();
        } else if (!lcr.isRunning() && status().candidate() && !standsBack()) {
            preVote.request(() -> begin(reason));
        }
    }

    /**
     * Finds out who will take this node's token, while there is no leader. All members do so at the same time, so the
     * token need not wait for one silent member after another.
     */
    final void probeSuccessors() {
        if (!leader.isNobody() || last.uid().isNobody()) {
            return;
        }
        int left = 1;
        for (NodeRef successor : lcr.successors()) {
            if (left > 0 && !health.isDead(successor)) {
                left += context.health().isSuspected(successor) ? PROBED_BEHIND_SUSPECT - 1 : -1;
                if (probed.add(successor.peer())) {
                    context.detector().check(successor, FailureCause.UNACKNOWLEDGED);
                }
            }
        }
    }

    /**
     * Lets a simulation choose the initiators. When this node loses its leader, it hands the start of its election to
     * the replacement, which may run it later or never. Null restores the pre-vote.
     */
    public final void replacePreVote(Consumer<Runnable> replacement) {
        insteadOfPreVote = replacement;
    }

    /** Starts an election without a pre-vote, which a leader may do in order to step down. */
    public final void start(String reason) {
        if (isHalfConnected()) {
            standBack();
        }
        installRing();
        if (!lcr.isRunning()) {
            last.onSteppingDown();
            // An earlier attempt may have used its epoch up without this node being asked for a promise.
            lcr.start(Math.max(group.highestEpoch(), status().epoch()) + 1, reason);
        }
    }

    private void begin(String reason) {
        installRing();
        if (!lcr.isRunning()) {
            lcr.start(group.highestEpoch() + 1, reason);
        }
    }

    public final void stop() {
        preVote.cancel();
        lcr.stop();
    }

    // ---------------------------------------------------------------- events

    /** Ends the election. A new leader may inherit a view without itself, and counts only once it is a member. */
    public void onLeader(long epoch, Uid uid) {
        last.noteLastMessage(leader());
        succession.onLeader(last, last.cause(lastLedMs));
        leader = uid;
        isLeaderPaused = false;
        isAskingForPromises = false;
        failedNominations = 0;
        last = new LastLeader(context, uid, epoch);
        lastLedMs = context.host().nowMs();
        elected = uid;
        electedAtMs = lastLedMs;
        probed.clear();
        preVote.cancel();
        lcr.concluded(epoch);
        awaitLeader();
    }

    /** A new member has had no heartbeats while it was joining, but its first view shows that the leader acts. */
    final void onViewInstalled(Uid author) {
        if (author.equals(leader)) {
            lastLedMs = context.host().nowMs();
        }
    }

    /**
     * Handles a nominee's request for a promise. If this node has given it, another election would only depose it. Only
     * a ring is so large that the request can be far ahead of the announcement.
     */
    final void onPrepare(NodeRef nominee, long epoch) {
        if (leader.isNobody() && epoch == group.promisedEpoch()) {
            preVote.cancel();
            elected = nominee.uid();
            electedAtMs = context.host().nowMs();
            lcr.onTakingOver(epoch);
        }
    }

    /** Notes the election in which this node was chosen to create the group. */
    public final void onBootstrapped(ElectionResult result) {
        succession.onNominated(result);
    }

    /** Handles a failover that this node has just won, and adds the election to its record. */
    public final Succession complete(Succession draft) {
        if (lcr.isRunning()) {
            lcr.onTakingOver(draft.epoch());
        }
        last.noteLastMessage(leader());
        return succession.complete(draft, last);
    }

    /** Handles a failover for which this node has found no quorum. */
    public final void onTakeOverFailed() {
        if (isAskingForPromises) {
            isAskingForPromises = false;
            failedNominations++;
            standBack();
        }
        lcr.onNoQuorum();
        onOwnEpochEnded();
    }

    /** Handles the end of this node's own epoch, or of its attempt at one. */
    public final void onOwnEpochEnded() {
        if (leader.equals(context.self().uid())) {
            leader = Uid.NOBODY;
        }
        awaitLeader();
    }

    /**
     * Handles a member that the table now lists as dead.
     *
     * @param what the rest of a sentence about that member
     */
    public final void onAbsent(NodeRef member, String what) {
        lcr.dead(member.uid());
        preVote.onAbsent(member);
        if (isLedBy(member)) {
            elect(member + " " + what);
        } else if (leader.isNobody()) {
            elect("there is no " + office + ", and " + member + " " + what);
        }
    }

    public final void onAlive(NodeRef member) {
        lcr.alive(member.uid());
        if (preVote.isWaiting() && preVote.voters().stream().anyMatch(member::sameStart)) {
            preVote.ask(member);
        }
    }

    /**
     * Gives up a leader whose first append arrived after its verdict. It also gives up one that is alive but has
     * stopped leading, for example because it left while this node slept. That takes two beats, because the first may
     * come right after the sleep.
     */
    public final void beat() {
        group.askAboutLosses();
        NodeRef current = leader();
        boolean isQuiet = current != null
                && !context.isSelf(current)
                && expectsHeartbeats()
                && !hasRecentLeader()
                && !context.health().isSuspected(current);
        if (current != null && health.isDead(current)) {
            elect(current + " is dead: it was declared dead earlier");
        } else if (isQuiet && wasLeaderQuiet) {
            elect(current + " is no longer the " + office);
        }
        wasLeaderQuiet = isQuiet && leader() != null;
    }

    /**
     * After a power cut, a former leader answers every probe, but its heartbeats list no members. One such heartbeat
     * may be a delayed one from before its election.
     */
    public final void onHeartbeat(NodeRef sender, Message.Heartbeat beat) {
        if (leader() == null) {
            onViewSeen(sender, beat.view());
        } else if (isLedBy(sender) && !beat.members().isEmpty()) {
            boolean hasJustPaused = beat.paused() && !isLeaderPaused;
            isLeaderPaused = beat.paused();
            lastLedMs = context.host().nowMs();
            if (hasJustPaused) {
                preVote.reconsiderRefusals();
            }
        } else if (isLedBy(sender) && !hasRecentLeader()) {
            elect(sender + " is no longer the " + office);
        }
    }

    /**
     * A node that reaches no quorum leaves tokens unanswered, so that it is skipped. It would otherwise pass them
     * around the few members that it reaches, and be nominated in vain again and again.
     */
    private boolean reachesQuorum() {
        return !group.isPausedLeader() && isQuorum(voter -> !health.isDead(voter));
    }

    /**
     * A half-connected node that has failed to take over, or to pass a token on, lets the others try. It would win
     * every election, or lose the winner's token in each. A bad signal causes no detours, so it shows only in repeated
     * failures.
     */
    final boolean standsBack() {
        return context.host().nowMs() < standsBackUntilMs
                && (failedNominations >= NOMINATIONS_MAX || isHalfConnected());
    }

    /** Returns true if this node reaches no quorum without detours. */
    public final boolean isHalfConnected() {
        return !isQuorum(context.links()::isDirect);
    }

    private void standBack() {
        standsBackUntilMs = context.host().nowMs() + waits().standBackMs();
    }

    /**
     * A leader stays out of an election that a quorum has begun because it cannot reach that leader. Otherwise each
     * member that has presumed it dead would restart the election. A new leader may still meet the rivals of its own.
     */
    private boolean isBeingReplaced(Message message) {
        return message instanceof Message.Token token
                && token.epoch() > group.epoch()
                && group.isServing()
                && !lcr.isRunning()
                && context.host().nowMs() - electedAtMs >= waits().takeOverMs();
    }

    private boolean isQuorum(Predicate<NodeRef> counts) {
        return group.isQuorumWith(
                preVote.voters().stream().filter(counts).map(NodeRef::peer).collect(Collectors.toSet()));
    }

    /** Handles the messages of pre-votes and of LCR. */
    public final void onMessage(NodeRef sender, Message message) {
        if (message instanceof Message.PreVote question) {
            if (isLedBy(sender) && question.epoch() >= group.epoch()) {
                elect(sender + " is no longer the " + office);
            } else if (leader() != null && !isLeading() && !hasRecentLeader()) {
                // A leader whose data was rolled back answers probes, but knows neither its epoch nor all its
                // followers.
                elect(leader() + " is no longer the " + office);
            }
            onViewSeen(sender, question.view());
            preVote.onQuestion(sender, question);
        } else if (message instanceof Message.PreVoteReply reply) {
            preVote.onReply(sender, reply);
        } else if (reachesQuorum()
                && (message instanceof Message.TokenAck || !standsBack() && !isBeingReplaced(message))) {
            if (message instanceof Message.Token token) {
                onViewSeen(sender, token.view());
                installRing();
            } else if (message instanceof Message.ElectionStale stale) {
                onViewSeen(sender, stale.view());
            }
            boolean wasRunning = lcr.isRunning();
            lcr.onMessage(sender.peer(), message);
            if (!wasRunning && lcr.isRunning()) {
                preVote.cancel();
            }
        }
    }

    private final class Nominations implements ElectionListener {
        @Override
        public void onNominated(long epoch) {
            succession.onNominated(lcr.result());
            // A race between two elections leaves a gap of one, and a failover may begin a new generation.
            long highest = group.highestEpoch();
            boolean isFarBehind = epoch + 1 < highest && !EpochGeneration.isHigher(highest, epoch);
            group.takeOver(epoch);
            isAskingForPromises = group.role() == GroupStatus.Role.CANDIDATE;
            if (isFarBehind) {
                context.host().atEndOfPass(this::skipPromisedEpochs);
            }
        }

        /** The node that began the election does not know this node's promises, and would try each epoch in turn. */
        private void skipPromisedEpochs() {
            if (leader() == null) {
                preVote.request(() -> lcr.start(group.highestEpoch() + 1, "the nominee has promised a later epoch"));
            }
        }

        @Override
        public ElectionCause cause() {
            return last.cause(lastLedMs);
        }

        @Override
        public PeerHealth health() {
            return health;
        }

        @Override
        public long highestEpoch() {
            return group.highestEpoch();
        }

        @Override
        public Waits waits(int members) {
            return context.detector().waits(members);
        }

        @Override
        public boolean isSilent(NodeRef member) {
            return context.health().isSilent(member);
        }

        @Override
        public void beforeRetry(Runnable retry) {
            if (group.isServing() || !lcr.isRunning() && leader() != null) {
                stop();
                succession.onLeader(last, last.cause(lastLedMs));
                last = new LastLeader(context, leader, group.epoch()); // It has kept its office.

            } else if (group.role() == GroupStatus.Role.CANDIDATE) {
                return; // This node's own failover is still making progress, or its own timeout would have ended it.
            } else if (!isJoining() && !standsBack() && (lcr.isRunning() || !preVote.isWaiting())) {
                Runnable attempt = () -> {
                    installRing();
                    retry.run();
                };
                if (lcr.isRunning()) {
                    preVote.request(attempt);
                } else {
                    preVote.requestAfterSilence(attempt);
                }
            }
        }

        /** A new leader gets its own announcement back behind everybody's promises. */
        @Override
        public void onSkipped(NodeRef successor) {
            if (successor.uid().equals(status().best())) {
                standBack();
            }
            if (!isLedBy(successor) || !isSettlingIn(successor.uid())) {
                context.detector().hint(successor.peer(), FailureCause.TOKEN_UNACKNOWLEDGED);
            }
        }
    }
}
