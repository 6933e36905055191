package org.gavel.protocol.membership;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.Turns;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/** Decides to whom a member of the ring sends heartbeats, whom it monitors, and who its witnesses are. */
final class RingWatch {
    /**
     * Without a manager, a member monitors this many living ones on each side, and hears of the others from their
     * neighbours.
     */
    private static final int NEIGHBOURS = 5;
    /**
     * A ring that has had no manager for this many heartbeats may be partitioned, so everybody monitors everybody. The
     * time of a first election does not count, because the additional heartbeats would slow it down.
     */
    private static final int BEATS_OF_AN_ELECTION = 3;

    private enum Timer {
        HEARTBEAT_TO_MANAGER
    }

    private final NodeContext context;
    private final RingParticipant<?> participant;
    private final Timers<Timer> timers;

    /** The end of the manager's log at its last heartbeat, and whether the one before is still uncommitted. */
    private long announcedIndex;

    private boolean isLogStalled;
    private long lastBeatMs;
    /** A process that has not seen a manager yet must find out who is running at all. */
    private int beatsWithoutManager = BEATS_OF_AN_ELECTION;

    RingWatch(NodeContext context, RingParticipant<?> participant) {
        this.context = context;
        this.participant = participant;
        timers = new Timers<>(context.host(), timer -> beatToManager());
    }

    void beat() {
        NodeRef manager = participant.leader();
        if (manager != null) {
            beatsWithoutManager = 0;
        } else if (!isMember() || !participant.ring().election().isInFirstAttempt()) {
            beatsWithoutManager = Math.min(BEATS_OF_AN_ELECTION, beatsWithoutManager + 1);
        }
        isLogStalled = participant.isManager() && participant.ring().group().committedIndex() < announcedIndex;
        announcedIndex = participant.isManager() ? participant.ring().group().lastIndex() : 0;
        if (participant.isManager()) {
            monitorPeers();
            return;
        }
        if (isMember() && (manager == null || context.policy().monitorsAllMembers())) {
            heartbeatPeers(NEIGHBOURS).stream()
                    .filter(node -> !context.isSelf(node) && !context.health().isDead(node))
                    .forEach(this::sendHeartbeat);
        }
        timers.setIfIdle(Timer.HEARTBEAT_TO_MANAGER, 0);
        monitorPeers();
    }

    /**
     * Moves this member's heartbeat to its place in the manager's period. The members then beat at even intervals, so
     * one of them soon finds the port of a manager that has crashed.
     */
    void onManagersHeartbeat(NodeRef manager) {
        if (context.host().nowMs() - lastBeatMs > context.settings().heartbeatMs()) {
            beatToManager(); // Otherwise a late timer would be put off again and again.
        }
        List<NodeRef> ring = Turns.from(manager, ringNodes());
        long place = ring.stream().takeWhile(node -> !context.isSelf(node)).count();
        long slotMs = context.settings().heartbeatMs() / Math.max(1, ring.size() - 1);
        timers.set(Timer.HEARTBEAT_TO_MANAGER, Math.max(0, place * slotMs - slotMs / 2));
    }

    private void beatToManager() {
        NodeRef manager = participant.leader();
        if (isMember()
                && manager != null
                && !context.isSelf(manager)
                && !context.policy().monitorsAllMembers()) {
            sendHeartbeat(manager);
            lastBeatMs = context.host().nowMs();
            timers.set(Timer.HEARTBEAT_TO_MANAGER, context.settings().heartbeatMs());
        }
    }

    private boolean isMember() {
        return participant.ring() != null && participant.ring().hasThisNode();
    }

    private List<NodeRef> ringNodes() {
        return participant.view() == null ? List.of() : participant.view().nodes();
    }

    /** Returns the members that this one exchanges heartbeats with in an event, or while there is no manager. */
    private List<NodeRef> heartbeatPeers(int neighbours) {
        List<NodeRef> ring = ringNodes();
        if (context.policy().monitorsAllMembers() || beatsWithoutManager == BEATS_OF_AN_ELECTION) {
            return ring;
        }
        int own = (int) ring.stream().takeWhile(node -> !context.isSelf(node)).count();
        Set<NodeRef> near = new HashSet<>();
        for (int direction : List.of(1, -1)) {
            for (int distance = 1, living = 0; distance < ring.size() && living < neighbours; distance++) {
                NodeRef next = ring.get(Math.floorMod(own + direction * distance, ring.size()));
                near.add(next);
                living += context.health().isDead(next) ? 0 : 1;
            }
        }
        return ring.stream().filter(near::contains).toList();
    }

    private void sendHeartbeat(NodeRef node) {
        RingGroup<?> ring = participant.ring();
        ReplicatedGroup log = ring.group();
        ring.links()
                .sendUnreliable(
                        node,
                        Links.RING_GROUP,
                        new Message.Heartbeat(
                                ring.state().view().id(),
                                log.epoch(),
                                log.lastIndex(),
                                log.committedIndex(),
                                0,
                                List.of(),
                                false));
    }

    /** All members answer a manager or a nominee at once. The manager and the members of another group never wait. */
    int senders(PeerId peer) {
        if (participant.isManager() || participant.otherGroups().isMember(peer)) {
            return 0;
        }
        if (!isMember() && participant.membership().isAsking(peer)) {
            return participant.membership().crowd();
        }
        RingView view = participant.view();
        return view != null && view.contains(peer) ? view.size() : 0;
    }

    /**
     * Returns true for a manager to which many nodes write at once, because it is taking over or admitting them. Its
     * late acknowledgements are no evidence against it.
     */
    boolean isSettlingManager(PeerId peer) {
        boolean isSettling = isMember()
                ? participant.ring().election().isSettlingIn(peer.uid()) || hasJustAdmitted(peer)
                : participant.membership().isAsking(peer);
        return isSettling && !participant.otherGroups().isMember(peer);
    }

    private boolean hasJustAdmitted(PeerId peer) {
        RingGroup<?> ring = participant.ring();
        long memberForMs =
                context.host().nowMs() - ring.memberSinceMs(context.self().peer());
        return ring.election().wasElectedLast(peer.uid())
                && memberForMs < ring.election().waits().takeOverMs();
    }

    /** Returns the group that has a say on a suspect (protocol.md section 5, rule 4). */
    List<NodeRef> witnesses(NodeRef suspect) {
        if (participant.isManager() && participant.ring().isMember(suspect.peer())) {
            return ringNodes();
        }
        if (context.health().isDead(suspect)) {
            return List.of();
        }
        List<NodeRef> shared = participant.otherGroups().membersWith(suspect.peer());
        return shared.isEmpty() ? ringNodes() : shared;
    }

    /**
     * Adjusts the monitoring to a verdict. When the manager crashes, its machine is still up. Until its next heartbeat,
     * a member that cannot monitor the whole ring then keeps to the nearest on each side, because opening ten sockets
     * on every member would only delay the election. Those two notice it if the nominee crashes too.
     */
    void onDead(Death death) {
        boolean isElecting = participant.leader() == null && beatsWithoutManager == 0;
        monitorPeers(death.crashed() && isElecting && ringNodes().size() > 2 * NEIGHBOURS ? 1 : NEIGHBOURS);
    }

    /** Tells the failure detector and the links about the current members and roles. */
    void monitorPeers() {
        monitorPeers(NEIGHBOURS);
    }

    private void monitorPeers(int neighbours) {
        List<NodeRef> monitored = new ArrayList<>();
        List<NodeRef> members = new ArrayList<>(ringNodes());
        if (isMember()) {
            boolean reliesOnManager =
                    participant.leader() != null && !context.policy().monitorsAllMembers();
            monitored.addAll(
                    reliesOnManager
                            ? members.stream()
                                    .filter(this::isMonitoredWithManager)
                                    .toList()
                            : heartbeatPeers(neighbours));
            monitored.addAll(participant.ring().awaitedJoiners());
        } else if (participant.leader() != null) {
            monitored.add(
                    participant.leader()); // A view may count this node already, and then needs it for a pre-vote.
        }
        monitored.addAll(participant.otherGroups().monitored());
        // Another group may run on nodes that a ring without a quorum cannot admit again.
        participant.otherGroups().livingMembers().stream()
                .filter(node ->
                        participant.view() == null || !participant.view().contains(node.peer()))
                .forEach(members::add);
        if (participant.view() != null) {
            context.links().relays(members);
        }
        context.detector().monitor(monitored, members);
    }

    /**
     * A group's leader vouches that its followers are alive, but not that a manager whose log has stalled reaches them.
     */
    private boolean isMonitoredWithManager(NodeRef node) {
        return participant.isManager()
                ? isLogStalled
                        || !participant.duties().isVouchedFor(node)
                        || context.health().isDead(node)
                : participant.leader().sameStart(node);
    }
}
