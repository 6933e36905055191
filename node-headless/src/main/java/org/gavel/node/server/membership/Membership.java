package org.gavel.node.server.membership;

import java.util.List;
import java.util.Locale;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.context.NodeControl;
import org.gavel.protocol.discovery.BroadcastSchedule;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;

/**
 * How a node gets into a ring and stays in one (protocol.md section 4): it says Hello until admitted, asks the INM that it hears of to take it
 * in, and founds a ring together with the nodes heard so far when no member answers.
 */
public final class Membership {
    /** An INM is asked again after this. */
    static final long JOIN_PERIOD_MS = 1_000;
    /** A node that has heard no member for this long founds. */
    static final long FOUNDING_AFTER_MS = 1_000;

    /**
     * A ring of which no member is heard for this long is looked for no longer: its founder may have died before it took anybody in. Members answer every
     * Hello and the INM announces itself at each heartbeat, so that much silence means that nobody of it is left here.
     */
    static final long SILENCE_MS = 5_000;

    /** Members of the ring that this node comes from are asked as well, so many with each Hello: broadcasts may not get through just now. */
    static final int FORMER_ASKED = 5;

    /** Where a node stands with its ring. */
    public enum Phase {
        /** Says Hello; has heard of no installed view. */
        SEARCHING,
        /** Heard nobody with a view: elects, among those heard, the one that founds. */
        FOUNDING,
        /** Knows an INM and waits to be taken in. */
        JOINING,
        /** Part of the installed view. */
        MEMBER
    }

    /** What membership asks of the node. */
    public interface Listener {
        /** Make a ring group as a newcomer with this fresh log id, in place of any earlier one. */
        void onJoining(long logId, long foundation);

        /** Found a ring: nobody has one. */
        void onFound(long logId, long foundation, ElectionResult election);

        /** Drop the ring group: this node is nobody's member any more. */
        void onReset(String reason);

        /** The view and the INM to name to others; NONE and null if there is none. */
        ViewId view();

        NodeRef inm();

        /** All of that view, or empty. */
        List<NodeRef> members();

        /** Returns the ring whose users' data this node stores, or 0. Such a node neither bootstraps a ring nor joins another one. */
        long boundTo();

        /** Returns true if this node has a replica of an auction, which its group may still need. */
        boolean keepsAuction();

        /** Returns true if this node has left its ring, and would resume from that ring's log if it were restarted. */
        boolean hasLeftLog();

        /** This node's copy is of a ring that has sold, and may be counted by a view that it has not heard of. */
        boolean mayCount();

        /** A later start has this node's place, which keeps a copy: is that still needed? */
        void onReplaced(NodeRef refuser);
    }

    private enum Timer { FOUND, JOIN, JOIN_PATIENCE, SILENCE }

    private final NodeContext context;
    private final Listener listener;
    private final NodeControl control;
    private final Timers<Timer> timers;
    private final Bootstrap founding;
    private Phase phase = Phase.SEARCHING;
    private final BroadcastSchedule hellos;
    private long logId;
    private long foundation;
    private NodeRef inm;
    /** While searching: members of a ring answer, though none names an INM. */
    private boolean ringHeard;
    /** While searching: a node that stores users' data of a ring that cannot admit this one; or null. */
    private NodeRef awaited;
    private long awaitedHeardMs;
    private ViewId lastView = ViewId.NONE;
    /** Of the ring that this node was a member of last; at most as many as a view has. */
    private List<NodeRef> former = List.of();
    private int formerAsked;
    private long nextDirectHelloMs = Long.MIN_VALUE;
    /** While searching: this node is bound to a ring, and no member of it has answered for a while. */
    private boolean ownRingSilent;
    private boolean replaced;
    private boolean otherVersionHeard;

    public Membership(NodeContext context, Listener listener, NodeControl control) {
        this.context = context;
        this.listener = listener;
        this.control = control;
        timers = new Timers<>(context.host(), this::onTimer);
        hellos = new BroadcastSchedule(context.host(), this::sayHello);
        founding = new Bootstrap(context, this::found);
    }

    public Phase phase() {
        return phase;
    }

    /** Returns the last view that this process was a member of. */
    public ViewId lastView() {
        return lastView;
    }

    /** The phase for people. A searching node that keeps a copy is 'bound': it waits for that copy's ring, and may do so for ever (docs/internals/decisions/0006). */
    public String phaseWord() {
        return phase == Phase.SEARCHING && listener.boundTo() != 0 ? "bound" : phase.name().toLowerCase(Locale.ROOT);
    }

    /** True of a start that keeps a copy, and has a later one in its place: the ring takes it in only if it puts that one out. */
    public boolean isReplaced() {
        return replaced;
    }

    /** Says why this node stays out of every ring and what a person can do about it, or returns an empty string. */
    public String waitingNotice() {
        if (phase == Phase.SEARCHING && listener.boundTo() != 0 && ownRingSilent) {
            String ifGone = !context.self().process().isLasting() ? "stop this node, which discards what it has in memory"
                : listener.hasLeftLog() ? "restart this node to read what it has" : "keep its data folder, and use another --cluster name";
            return "this node has data of an event whose other nodes do not answer; start them. If they are gone permanently, " + ifGone;
        }
        return phase == Phase.SEARCHING && awaited != null ? awaited.name() + " at " + awaited.address() + " holds an earlier event of this cluster, and its terminal "
            + "says what it is waiting for. For a new event, stop that node or use another --cluster name" : "";
    }

    /** Returns the Hello with which this node makes itself known. */
    public Message.Hello hello(ViewId view) {
        return new Message.Hello(context.self(), view, listener.boundTo(), founding.hearsMany());
    }

    public void start() {
        becomeSearching("started");
    }

    // ---------------------------------------------------------------- states

    private void becomeSearching(String why) {
        phase = Phase.SEARCHING;
        ringHeard = false;
        ownRingSilent = false;
        awaited = null;
        inm = null;
        founding.reset();
        timers.cancelAll();
        hellos.start();
        timers.set(Timer.FOUND, FOUNDING_AFTER_MS);
        context.trace("discovery", TraceKind.SEARCHING, Links.NODE_GROUP, Uid.NOBODY, "searches for a ring: " + why);
    }

    private void becomeFounding() {
        phase = Phase.FOUNDING;
        awaited = null;
        context.trace("discovery", TraceKind.FOUNDING, Links.NODE_GROUP, Uid.NOBODY,
            "no ring responded; bootstraps a new one with " + founding.others() + (founding.others() == 1 ? " other node" : " other nodes"));
        founding.start();
        timers.set(Timer.FOUND, FOUNDING_AFTER_MS * 3);
    }

    private void becomeJoining(NodeRef newInm, long newFoundation) {
        boolean fresh = phase != Phase.JOINING || newFoundation != foundation;
        foundation = newFoundation;
        phase = Phase.JOINING;
        inm = newInm;
        founding.stop();
        timers.cancel(Timer.FOUND);
        if (fresh) {
            logId = context.randomId();
            listener.onJoining(logId, foundation);
        }
        timers.set(Timer.JOIN_PATIENCE, context.settings().timeouts().joinPatienceMs());
        timers.set(Timer.SILENCE, SILENCE_MS);
        onTimer(Timer.JOIN);
    }

    /** The installed view names this very start. */
    public void becomeMember(ViewId view) {
        if (phase != Phase.MEMBER) {
            context.trace("discovery", TraceKind.JOINED, Links.RING_GROUP, Uid.NOBODY, "is a member of view " + view);
        }
        phase = Phase.MEMBER;
        replaced = false;
        lastView = view;
        founding.stop();
        hellos.stop();
        timers.cancelAll();
    }

    /** An earlier process waited to be taken in with this copy: views that it has not heard of may count it by now. */
    public void goOnJoining(long itsLogId, long itsFoundation) {
        phase = Phase.JOINING;
        logId = itsLogId;
        foundation = itsFoundation;
        hellos.start();
        timers.set(Timer.SILENCE, SILENCE_MS);
    }

    /** Back in the ring that an earlier process was in: the others may look for it elsewhere. */
    public void sayWhereItIs() {
        hellos.start();
    }

    /** A view without this node, an 'over', a dissolved ring: start again. */
    public void reset(String reason) {
        if (phase == Phase.MEMBER) {
            former = listener.members().stream().filter(n -> !context.isSelf(n)).toList();
        }
        listener.onReset(reason);
        becomeSearching(reason);
    }

    // ---------------------------------------------------------------- messages

    public void onHello(PeerId from, Message.Hello hello) {
        NodeRef node = hello.node();
        if (node.uid().equals(context.self().uid())) {
            refuseTwin(node);
            return;
        }
        if (phase == Phase.MEMBER) {
            context.links().sendUnreliable(node, Links.NODE_GROUP,
                new Message.HelloReply(context.self(), listener.view(), listener.inm()));
        } else if (hello.boundTo() != 0) {
            if (listener.boundTo() == 0) {
                noteAwaited(node);
                waitForInm();
            }
        } else if (listener.boundTo() != 0 || founding.add(hello, phase == Phase.FOUNDING)) {
            // Where broadcast is blocked it reached us as a seed: the sender must hear of us, too, or each of us founds a ring of its own.
            context.links().sendUnreliable(node, Links.NODE_GROUP, hello(lastView));
        }
    }

    /** Keeps naming the same node for as long as it responds, so that the notice does not change with every Hello. */
    private void noteAwaited(NodeRef node) {
        if (awaited == null || awaited.sameStart(node) || context.host().nowMs() - awaitedHeardMs > SILENCE_MS) {
            awaited = node;
            awaitedHeardMs = context.host().nowMs();
        }
    }

    /** protocol.md section 1: the older start stays, the newer is told who has its uid. */
    private void refuseTwin(NodeRef node) {
        if (node.incarnation() > context.self().incarnation()) {
            context.links().sendUnreliable(node, Links.NODE_GROUP, Message.Refused.uidTaken(context.self()));
        }
    }

    public void onHelloReply(Message.HelloReply reply) {
        long bound = listener.boundTo();
        if (reply.view().isNone()) {
            return;
        }
        if (bound != 0 && bound != reply.view().foundation()) {
            // That manager may not receive this node's broadcasts. The pause ends an exchange between two nodes that name each other.
            if (reply.inm() != null && !reply.inm().sameStart(reply.member()) && context.host().nowMs() >= nextDirectHelloMs) {
                nextDirectHelloMs = context.host().nowMs() + JOIN_PERIOD_MS;
                context.links().sendUnreliable(reply.inm(), Links.NODE_GROUP, hello(lastView));
            }
            return;
        }
        if (phase == Phase.MEMBER) {
            return;
        }
        ownRingSilent = false;
        if (context.isSelf(reply.inm())) {
            sayWhoIsHere(reply.member(), reply.view().foundation());
            return;
        }
        if (phase == Phase.JOINING && !listener.view().isNone() && !EpochGeneration.isPlausible(reply.view().epoch(), listener.view().epoch())) {
            // Its unfinished replica would ignore that manager for ever, whereas an empty one accepts any epoch.
            reset("the ring has gone through many generations since this node began to join it");
            return;
        }
        if (phase == Phase.JOINING) {
            timers.set(Timer.SILENCE, SILENCE_MS);
        }
        if (reply.inm() == null) {
            waitForInm();
            return;
        }
        // An INM may be another ring's by now: the one that it led has dissolved.
        boolean another = inm != null && (!inm.sameStart(reply.inm()) || reply.view().foundation() != foundation);
        if (phase != Phase.JOINING || inm == null || another && !timers.isRunning(Timer.JOIN_PATIENCE)) {
            becomeJoining(reply.inm(), reply.view().foundation());
        }
    }

    /** One that takes this node for its INM would wait for ever, and send all who look for a ring here. */
    private void sayWhoIsHere(NodeRef misled, long itsFoundation) {
        if (phase == Phase.JOINING && itsFoundation == foundation) {
            context.links().send(misled, Links.RING_GROUP, new Message.JoinRequest(context.self(), logId));
        } else {
            context.links().sendUnreliable(misled, itsFoundation, new Message.Over(ViewId.NONE, "this node has no replica of that ring"));
        }
    }

    /** Whoever looks for an INM, or takes itself for one, may count on a copy that this node has given up: it learns that another one is being made here. */
    public void onRingMessage(NodeRef sender, Message message) {
        boolean toAMember = message.type() == MessageType.TOKEN || message.type() == MessageType.PREPARE || message.type() == MessageType.HEARTBEAT;
        if (phase == Phase.JOINING && toAMember && (inm == null || !sender.sameStart(inm))) {
            context.links().send(sender, Links.RING_GROUP, new Message.JoinRequest(context.self(), logId));
        }
    }

    /** A member without an INM: its ring elects one, or needs the operator. Whoever has heard of it founds no other (protocol.md section 4). */
    private void waitForInm() {
        if (phase == Phase.FOUNDING) {
            founding.stop();
            phase = Phase.SEARCHING;
        }
        if (phase == Phase.SEARCHING) {
            ringHeard = true;
            timers.set(Timer.FOUND, SILENCE_MS);
        }
    }

    public void onAnnounce(Message.Announce announce) {
        onHelloReply(new Message.HelloReply(announce.inm(), announce.view(), announce.inm()));
    }

    public void onRefused(NodeRef refuser, Message.Refused refused) {
        boolean isTwin = phase != Phase.MEMBER && refused.code().equals("uid-taken");
        if (context.policy().recoversByItself() && (refused.code().equals(Message.Refused.SUPERSEDED) || isTwin && listener.boundTo() != 0)) {
            // Its data may have been rolled back to an earlier incarnation. A new one is refused only if the other node runs.
            context.restarts().startOver("the event counts another incarnation of this node");
        } else if (isTwin && listener.keepsAuction()) {
            replaced = true; // the older start, which slept: its copy may be needed, so it ends only once it has been let go
            listener.onReplaced(refuser);
        } else if (isTwin) {
            control.onTwin(refused.sentence());
        } else if (refused.code().equals(Message.Refused.NAME_TAKEN) && phase != Phase.MEMBER) {
            control.onRefused(refused.sentence());
        } else if (refused.code().equals("version")) {
            onOtherVersion(refused.sentence());
        }
    }

    private void onOtherVersion(String mismatch) {
        String sentence = mismatch + ": stop all nodes, upgrade them and start them again; no stored data is lost";
        if (phase != Phase.MEMBER && !context.policy().recoversByItself()) {
            control.onRefused(sentence);
        } else if (!otherVersionHeard) {
            otherVersionHeard = true;
            control.onIncompatibleVersion(sentence);
        }
    }

    /** A founding token: whoever gets one takes part with whom it has heard. */
    public void onElection(PeerId from, Message message) {
        if (phase == Phase.SEARCHING && !ringHeard && mayBootstrap() && message instanceof Message.Token) {
            becomeFounding();
        }
        boolean election = switch (message.type()) {
            case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE -> true;
            default -> false; // nothing else of the node's own group concerns a founding
        };
        if (phase == Phase.FOUNDING && election) {
            founding.onMessage(from, message);
        }
    }

    // ---------------------------------------------------------------- timers

    private void onTimer(Timer timer) {
        switch (timer) {
            case FOUND -> foundOrTryAgain();
            case JOIN -> askToJoin();
            case JOIN_PATIENCE -> context.trace("discovery", TraceKind.UNANSWERED, Links.RING_GROUP, inm == null ? Uid.NOBODY : inm.uid(),
                "the manager has not admitted this node; listens for another manager");
            case SILENCE -> {
                if (listener.mayCount()) {
                    timers.set(Timer.SILENCE, SILENCE_MS); // those who are left may need its copy; should another ring be heard, it joins that one
                } else {
                    reset("the ring that it was joining has stopped responding");
                }
            }
        }
    }

    private void sayHello() {
        if (phase == Phase.MEMBER && listener.inm() != null) {
            hellos.stop();
            return;
        }
        Message.Hello hello = hello(lastView);
        context.links().broadcast(Links.NODE_GROUP, hello);
        for (int i = 0; i < Math.min(FORMER_ASKED, former.size()); i++) {
            context.links().sendUnreliable(former.get(formerAsked++ % former.size()), Links.NODE_GROUP, hello);
        }
    }

    private boolean mayBootstrap() {
        return context.settings().bootstraps() && listener.boundTo() == 0;
    }

    private void foundOrTryAgain() {
        if (phase == Phase.SEARCHING && listener.boundTo() != 0) {
            context.trace("discovery", TraceKind.BOUND, Links.NODE_GROUP, Uid.NOBODY, "stores users' data and waits for the ring that it belongs to");
            ownRingSilent = true;
            timers.set(Timer.FOUND, SILENCE_MS);
        } else if (phase == Phase.SEARCHING && mayBootstrap()) {
            becomeFounding();
        } else if (phase == Phase.FOUNDING) {
            // The winner may have died or never heard us: forget whom we heard and listen again.
            founding.stop();
            becomeSearching("the bootstrap failed");
        }
    }

    private void askToJoin() {
        if (phase == Phase.JOINING && inm != null) {
            context.links().send(inm, Links.RING_GROUP, new Message.JoinRequest(context.self(), logId));
            timers.set(Timer.JOIN, JOIN_PERIOD_MS);
        }
    }

    private void found(ElectionResult election) {
        if (phase == Phase.FOUNDING) {
            founding.stop();
            logId = context.randomId();
            listener.onFound(logId, context.randomId(), election);
        }
    }
}
