package org.gavel.protocol.membership;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.RingControl;
import org.gavel.protocol.discovery.Discovery;
import org.gavel.protocol.discovery.DiscoveryListener;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/**
 * Gets this node into a ring (protocol.md section 4). If {@link Discovery} finds a manager, the node asks it for
 * admission until a view includes the node. If it finds no ring, the searching nodes elect one of them to bootstrap it.
 * {@code ManagerRole} is the manager's side of the admission.
 */
public final class Membership {
    /** How far the node is on its way into a ring. Statuses contain these names. */
    public enum Phase {
        /** It broadcasts, and knows no manager. */
        SEARCHING,
        /** No ring has answered, so the searching nodes elect the one that bootstraps it. */
        FOUNDING,
        /** It has asked a manager for admission. */
        JOINING,
        /** The installed view includes it. */
        MEMBER
    }

    /** Holds the node's replica of the ring's log, which comes and goes with the phases. */
    public interface Listener {
        /** Replaces the replica with an empty one of this ring. */
        void onJoining(long logId, long foundation);

        /** Creates a new ring, whose only member is this node. */
        void onBootstrap(long logId, long foundation, ElectionResult election);

        /** Drops the replica, because this node has left its ring. */
        void onLeft();

        /**
         * Reports that a later incarnation has taken the place of this node, which still has another group's replica.
         */
        void onReplaced(NodeRef refuser);

        /** Returns the installed view, or {@link ViewId#NONE}. */
        ViewId view();

        /** Returns the manager, or null if this node knows of none. */
        NodeRef manager();

        /** Returns the members of the last view that included this node. */
        List<NodeRef> members();

        /** Returns the ring whose users' data this node stores, or 0. Such a node bootstraps and joins no other. */
        long boundTo();

        /** Returns true if the replica has users' data. A view that this node has not heard of may depend on it. */
        boolean hasUsersData();

        /** Returns true if this node has a replica of another group, which that group may still need. */
        boolean servesOtherGroup();

        /** Returns true if this node has left its ring, and would resume from that ring's log if it were restarted. */
        boolean hasLeftLog();
    }

    private enum Timer {
        BOOTSTRAP,
        JOIN,
        JOIN_PATIENCE,
        SILENCE
    }

    /** A running wait. It is measured again when it ends, because this node may have found itself busier by then. */
    private record Wait(long sinceMs, ToLongFunction<Waits> length) {}

    private final NodeContext context;
    private final Listener listener;
    private final RingControl control;
    private final Timers<Timer> timers;
    private final Map<Timer, Wait> running = new EnumMap<>(Timer.class);
    private final Discovery discovery;
    private final Bootstrap bootstrap;

    private Phase phase = Phase.SEARCHING;

    /** The replica with which this node joins, its ring, and the manager that it asks. */
    private long logId;

    private long foundation;
    private NodeRef manager;

    /** How long this node needed for a message from every searching node, when it began to join. */
    private long joinQueueMs;

    /** True if members of a ring have answered the search, although none has named a manager. */
    private boolean isRingHeard;

    /** True if this node is bound to a ring, and no member of it has answered the search for a while. */
    private boolean isOwnRingSilent;

    /** A node that stores users' data of a ring that cannot admit this one yet, or null. */
    private NodeRef awaited;

    private long awaitedHeardMs;
    private boolean isReplaced;
    private boolean isOtherVersionReported;

    public Membership(NodeContext context, Listener listener, RingControl control) {
        this.context = context;
        this.listener = listener;
        this.control = control;
        timers = new Timers<>(context.host(), this::onTimer);
        discovery = new Discovery(context.self(), context.host(), context.links(), new Finds());
        bootstrap = new Bootstrap(context, discovery, this::onBootstrapWon);
    }

    public Discovery discovery() {
        return discovery;
    }

    public Phase phase() {
        return phase;
    }

    /** Returns true while the node searches for the one ring that it is bound to. */
    public boolean isWaitingForOwnRing() {
        return phase == Phase.SEARCHING && listener.boundTo() != 0;
    }

    /** Returns true if this node is asking that manager for admission. */
    boolean isAsking(PeerId peer) {
        return phase == Phase.JOINING && manager != null && manager.peer().equals(peer);
    }

    /**
     * Returns how long this node waits at least before it repeats anything to the manager that it asks. While it waits,
     * it is idle and hears no other joining nodes, so it can no longer measure how busy that manager is.
     */
    long repeatPauseMs(PeerId peer) {
        return isAsking(peer) ? joinQueueMs : 0;
    }

    /** Returns true if a later incarnation has this node's place in the ring. */
    public boolean isReplaced() {
        return isReplaced;
    }

    /** Says why this node stays out of every ring and what a person can do about it, or returns an empty string. */
    public String waitingNotice() {
        if (isWaitingForOwnRing() && isOwnRingSilent) {
            return "this node has data of an event whose other nodes do not answer; start them. If they are gone"
                    + " permanently, " + remedyForLostRing();
        }
        return phase == Phase.SEARCHING && awaited != null
                ? awaited.name() + " at " + awaited.address() + " holds an earlier event of this cluster, and its"
                        + " terminal says what it is waiting for. For a new event, stop that node or use another"
                        + " --cluster name"
                : "";
    }

    private String remedyForLostRing() {
        if (!context.self().process().isLasting()) {
            return "stop this node, which discards what it has in memory";
        }
        return listener.hasLeftLog()
                ? "restart this node to read what it has"
                : "keep its data folder, and use another --cluster name";
    }

    // ---------------------------------------------------------------- phases

    public void start() {
        becomeSearching("started");
    }

    /** Continues the join of an earlier process, because a view may count its replica by now. */
    public void resumeJoining(long storedLogId, long storedFoundation) {
        phase = Phase.JOINING;
        logId = storedLogId;
        foundation = storedFoundation;
        discovery.start();
        await(Timer.SILENCE, Waits::ringSilenceMs);
    }

    /** Leaves the ring and searches again, as after an eviction or a dissolution. */
    public void reset(String reason) {
        if (phase == Phase.MEMBER) {
            discovery.onLeaving(listener.members());
        }
        listener.onLeft();
        becomeSearching(reason);
    }

    private void becomeSearching(String reason) {
        phase = Phase.SEARCHING;
        isRingHeard = false;
        isOwnRingSilent = false;
        awaited = null;
        manager = null;
        discovery.forgetSearchers();
        timers.cancelAll();
        discovery.start();
        await(Timer.BOOTSTRAP, Waits::searchMs);
        trace(TraceKind.SEARCHING, "searches for a ring: " + reason);
    }

    private void becomeBootstrapping() {
        phase = Phase.FOUNDING;
        awaited = null;
        int others = discovery.searchers().size() - 1;
        trace(
                TraceKind.FOUNDING,
                "no ring responded; bootstraps a new one with " + Plurals.count(others, "other node"));
        bootstrap.start();
        await(Timer.BOOTSTRAP, Waits::bootstrapMs);
    }

    private void becomeJoining(NodeRef newManager, long newFoundation) {
        joinQueueMs = Math.max(phase == Phase.JOINING ? joinQueueMs : 0, waits().queueMs());
        boolean needsReplica = phase != Phase.JOINING || newFoundation != foundation;
        phase = Phase.JOINING;
        foundation = newFoundation;
        manager = newManager;
        bootstrap.stop();
        timers.cancel(Timer.BOOTSTRAP);
        if (needsReplica) {
            logId = context.randomId();
            listener.onJoining(logId, foundation);
        }
        await(Timer.JOIN_PATIENCE, Waits::joinPatienceMs);
        await(Timer.SILENCE, Waits::ringSilenceMs);
        askToJoin();
    }

    /** Ends the search or the join, because the installed view includes this node. */
    public void becomeMember(ViewId view) {
        if (phase != Phase.MEMBER) {
            context.trace(
                    TraceProtocol.DISCOVERY,
                    TraceKind.JOINED,
                    Links.RING_GROUP,
                    Uid.NOBODY,
                    "is a member of view " + view);
        }
        phase = Phase.MEMBER;
        isReplaced = false;
        bootstrap.stop();
        discovery.onJoined(view);
        timers.cancelAll();
    }

    private void trace(TraceKind kind, String sentence) {
        context.trace(TraceProtocol.DISCOVERY, kind, Links.NODE_GROUP, Uid.NOBODY, sentence);
    }

    // ---------------------------------------------------------------- joining

    private void onRingFound(NodeRef member, ViewId view, NodeRef itsManager) {
        isOwnRingSilent = false;
        if (context.isSelf(itsManager)) {
            correctMisledMember(member, view.foundation());
            return;
        }
        if (phase == Phase.JOINING) {
            ViewId own = listener.view();
            if (!own.isNone() && !EpochGeneration.isPlausible(view.epoch(), own.epoch())) {
                // Its unfinished replica would ignore that manager for ever, whereas an empty one accepts any epoch.
                reset("the ring has gone through many generations since this node began to join it");
                return;
            }
            await(Timer.SILENCE, Waits::ringSilenceMs);
        }
        if (itsManager == null) {
            awaitManager();
            return;
        }
        // The same manager may lead another ring by now, if its first one has dissolved.
        boolean isAnother = manager != null && (!manager.sameStart(itsManager) || view.foundation() != foundation);
        if (phase != Phase.JOINING || manager == null || isAnother && !timers.isRunning(Timer.JOIN_PATIENCE)) {
            becomeJoining(itsManager, view.foundation());
        }
    }

    /** A member that takes this node for its manager would wait for ever, and would send all searching nodes here. */
    private void correctMisledMember(NodeRef member, long itsFoundation) {
        if (phase == Phase.JOINING && itsFoundation == foundation) {
            sendJoinRequest(member);
        } else {
            Message over = new Message.Over(ViewId.NONE, "this node has no replica of that ring");
            context.links().sendUnreliable(member, itsFoundation, over);
        }
    }

    /** Bootstraps no second ring while one that was heard is electing a manager, or is waiting for an operator. */
    private void awaitManager() {
        if (phase == Phase.FOUNDING) {
            bootstrap.stop();
            phase = Phase.SEARCHING;
        }
        if (phase == Phase.SEARCHING) {
            isRingHeard = true;
            await(Timer.BOOTSTRAP, Waits::ringSilenceMs);
        }
    }

    private void askToJoin() {
        if (phase == Phase.JOINING && manager != null) {
            sendJoinRequest(manager);
            await(Timer.JOIN, Waits::searchMs);
        }
    }

    private void sendJoinRequest(NodeRef node) {
        context.links().send(node, Links.RING_GROUP, new Message.JoinRequest(context.self(), logId));
    }

    /** Tells a member that still counts on this node's former replica that the node now joins with another one. */
    public void onRingMessage(NodeRef sender, Message message) {
        boolean isForMembers = message instanceof Message.Token
                || message instanceof Message.Prepare
                || message instanceof Message.Heartbeat;
        if (isAsking(sender.peer())) {
            await(Timer.SILENCE, Waits::ringSilenceMs);
        } else if (phase == Phase.JOINING && isForMembers) {
            sendJoinRequest(sender);
        }
    }

    /** Handles another node's refusal of this node's ID, name or version. */
    public void onRefused(NodeRef refuser, Message.Refused refused) {
        boolean isTwin = phase != Phase.MEMBER && refused.code().equals(Message.Refused.UID_TAKEN);
        boolean isSuperseded = refused.code().equals(Message.Refused.SUPERSEDED) || isTwin && listener.boundTo() != 0;
        if (context.policy().recoversByItself() && isSuperseded) {
            // Its data may have been rolled back to an earlier incarnation. A new one is refused only if the other node
            // runs.
            context.restarts().startOver("the event counts another incarnation of this node");
        } else if (isTwin && listener.servesOtherGroup()) {
            // This is the older incarnation, which has slept. It ends only once its group can do without its replica.
            isReplaced = true;
            listener.onReplaced(refuser);
        } else if (isTwin) {
            control.onTwin(refused.sentence());
        } else if (refused.code().equals(Message.Refused.NAME_TAKEN) && phase != Phase.MEMBER) {
            control.onRefused(refused.sentence());
        } else if (refused.code().equals(Message.Refused.OTHER_VERSION)) {
            onOtherVersion(refused.sentence());
        }
    }

    private void onOtherVersion(String mismatch) {
        String sentence = mismatch + ": stop all nodes, upgrade them and start them again; no stored data is lost";
        if (phase != Phase.MEMBER && !context.policy().recoversByItself()) {
            control.onRefused(sentence);
        } else if (!isOtherVersionReported) {
            isOtherVersionReported = true;
            control.onIncompatibleVersion(sentence);
        }
    }

    // ---------------------------------------------------------------- bootstrapping

    /** Handles a message of the bootstrap election. A searching node that gets a token takes part. */
    public void onElection(PeerId from, Message message) {
        if (phase == Phase.SEARCHING && !isRingHeard && mayBootstrap() && message instanceof Message.Token) {
            becomeBootstrapping();
        }
        boolean isOfElection =
                switch (message.type()) {
                    case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE -> true;
                    default -> false;
                };
        if (phase == Phase.FOUNDING && isOfElection) {
            bootstrap.onMessage(from, message);
        }
    }

    private boolean mayBootstrap() {
        return context.settings().bootstraps() && listener.boundTo() == 0;
    }

    private void onBootstrapDue() {
        if (isWaitingForOwnRing()) {
            trace(TraceKind.BOUND, "stores users' data and waits for the ring that it belongs to");
            isOwnRingSilent = true;
            await(Timer.BOOTSTRAP, Waits::ringSilenceMs);
        } else if (phase == Phase.SEARCHING && mayBootstrap()) {
            becomeBootstrapping();
        } else if (phase == Phase.FOUNDING) {
            // The winner may have died, or may never have heard this node.
            bootstrap.stop();
            becomeSearching("the bootstrap failed");
        }
    }

    private void onBootstrapWon(ElectionResult election) {
        if (phase == Phase.FOUNDING) {
            bootstrap.stop();
            logId = context.randomId();
            listener.onBootstrap(logId, context.randomId(), election);
        }
    }

    // ---------------------------------------------------------------- timers and finds

    /** Returns how many nodes may be searching or joining together with this one. */
    int crowd() {
        return phase == Phase.MEMBER
                ? listener.members().size()
                : discovery.searchers().size();
    }

    private Waits waits() {
        return context.detector().waits(crowd());
    }

    private void await(Timer timer, ToLongFunction<Waits> length) {
        running.put(timer, new Wait(context.host().nowMs(), length));
        timers.set(timer, length.applyAsLong(waits()));
    }

    private void onTimer(Timer timer) {
        Wait wait = running.get(timer);
        long leftMs = wait.sinceMs()
                + wait.length().applyAsLong(waits())
                - context.host().nowMs();
        if (leftMs > 0) {
            timers.set(timer, leftMs);
            return;
        }
        switch (timer) {
            case BOOTSTRAP -> onBootstrapDue();
            case JOIN -> askToJoin();
            case JOIN_PATIENCE ->
                context.trace(
                        TraceProtocol.DISCOVERY,
                        TraceKind.UNANSWERED,
                        Links.RING_GROUP,
                        manager == null ? Uid.NOBODY : manager.uid(),
                        "the manager has not admitted this node; listens for another manager");
            case SILENCE -> {
                if (listener.hasUsersData()) {
                    await(Timer.SILENCE, Waits::ringSilenceMs); // The remaining members may need its replica.
                } else {
                    reset("the ring that it was joining has stopped responding");
                }
            }
        }
    }

    private final class Finds implements DiscoveryListener {
        @Override
        public boolean isHelloDue(long sinceLastMs) {
            boolean hearsRing = phase == Phase.JOINING
                    && manager != null
                    && context.host().nowMs() - running.get(Timer.SILENCE).sinceMs() < waits().ringSilenceMs() / 2;
            return !hearsRing && sinceLastMs >= waits().helloMs();
        }

        @Override
        public void onRingFound(NodeRef member, ViewId view, NodeRef itsManager) {
            Membership.this.onRingFound(member, view, itsManager);
        }

        /**
         * Keeps naming the same node for as long as it responds, so that the notice does not change with every Hello.
         */
        @Override
        public void onBoundNodeFound(NodeRef node) {
            if (awaited == null
                    || awaited.sameStart(node)
                    || context.host().nowMs() - awaitedHeardMs > waits().ringSilenceMs()) {
                awaited = node;
                awaitedHeardMs = context.host().nowMs();
            }
            awaitManager();
        }

        @Override
        public void onSearcherFound() {
            if (phase == Phase.FOUNDING) {
                bootstrap.installRing();
            }
        }

        @Override
        public boolean isMember() {
            return phase == Phase.MEMBER;
        }

        @Override
        public boolean isFellowMember(NodeRef node) {
            return listener.members().stream().anyMatch(node::sameStart);
        }

        @Override
        public ViewId view() {
            return listener.view();
        }

        @Override
        public NodeRef manager() {
            return listener.manager();
        }

        @Override
        public long boundTo() {
            return listener.boundTo();
        }
    }
}
