package org.gavel.protocol.membership;

import java.util.List;
import java.util.function.Supplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.context.RingControl;
import org.gavel.protocol.context.RingSettings;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.DetectorListener;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.LinkSettings;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.InvariantViolation;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * A node that finds a ring, joins it, and replicates the ring's state machine with the other members. This class
 * constructs the protocols of a process and connects them. All methods must be called on the host's thread.
 *
 * <p>It knows nothing of what the state machine does. {@code RingMember} is the simplest program on top of it.
 */
public final class RingNode<S extends RingMachine> {
    private final RingControl control;
    private final LinkLayer links;
    private final FailureDetector detector;
    private final NodeContext context;
    private final RingParticipant<S> participant;
    private final MessageRouter router;
    private final InboundGate gate;

    /**
     * Builds the node, which does nothing until {@link #start}. The host delivers datagrams to {@link #receiver}.
     *
     * @param newState creates the empty state machine for each ring that the node enters
     */
    public RingNode(RingSettings settings, Host host, RingControl control, Supplier<S> newState) {
        this.control = control;
        host.operators().enforce();
        NodeRef self = new NodeRef(
                settings.uid(), settings.incarnation(), host.address(), settings.name(), settings.process());
        LinkSettings linkSettings =
                LinkSettings.DEFAULTS.withUnacknowledgedMs(settings.waits().unacknowledgedMs());
        links = new LinkLayer(host, self, settings.cluster(), new LinkEvents(), linkSettings);
        detector = new FailureDetector(
                self, host, links, new DetectorEvents(), settings.waits().settings());
        context = NodeContext.of(settings, self, host, links, detector, control);
        participant = new RingParticipant<>(context, control, newState);
        router = new MessageRouter(context, participant);
        gate = new InboundGate(links, () -> participant.application().listing(), context);
    }

    public DatagramReceiver receiver() {
        return gate;
    }

    public NodeContext context() {
        return context;
    }

    public LinkLayer links() {
        return links;
    }

    public RingParticipant<S> participant() {
        return participant;
    }

    public MessageRouter router() {
        return router;
    }

    /** Resumes from the stored state, or starts to search for a ring. */
    public void start() {
        NodeRef self = context.self();
        context.trace(
                TraceProtocol.DISCOVERY,
                TraceKind.START,
                Links.NODE_GROUP,
                self.uid(),
                "starts as " + self.name() + " at " + self.address());
        if (new PersistentState(context.host().store()).hasMoved(self.address())) {
            links.onMoved();
        }
        detector.start();
        participant.otherGroups().resume();
        participant.start();
        gate.open();
    }

    /**
     * Announces a graceful shutdown at the end of this event-loop iteration. The node then neither receives nor sends,
     * so the others can replace it at once, however long its process takes to exit.
     */
    public void announceShutdown() {
        gate.close();
        context.host().atFlush(() -> {
            participant.application().onShutdown();
            Message goodbye = new Message.Goodbye(context.self().peer());
            if (participant.view() != null) {
                participant.view().nodes().stream()
                        .filter(node -> !context.isSelf(node))
                        .forEach(node -> links.sendThrice(node, Links.NODE_GROUP, goodbye));
            }
            links.stopSending();
        });
    }

    // ---------------------------------------------------------------- messages

    private final class LinkEvents implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            // Only a rollback or a clone revives such an incarnation. It would start elections that it cannot win,
            // because the others send nothing to a dead node.
            if (context.policy().recoversByItself()
                    && group != Links.NODE_GROUP
                    && context.health().of(from) == Health.CONFIRMED_DEAD) {
                links.sendUnreliable(
                        address,
                        from,
                        Links.NODE_GROUP,
                        new Message.Refused(
                                Message.Refused.SUPERSEDED, "a later incarnation has used this node's data folder"));
                return;
            }
            detector.heard(from);

            try {
                router.route(from, address, group, message);
            } catch (InvariantViolation contradiction) {
                control.onTwoHistories(contradiction);
                startOverInSameRing(contradiction.getMessage());
            }
        }

        @Override
        public long repeatPauseMs(PeerId peer) {
            return Math.max(
                    detector.repeatPauseMs(peer), participant.membership().repeatPauseMs(peer));
        }

        @Override
        public void onAnswer(PeerId peer) {
            detector.answered(peer);
        }

        @Override
        public void onOverdue(PeerId peer) {
            if (!participant.watch().isSettlingManager(peer)) {
                detector.hint(peer, FailureCause.UNACKNOWLEDGED);
            }
        }

        @Override
        public void onUnacknowledged(PeerId peer) {
            onOverdue(peer);
            if (!participant.isKnownServer(peer)) {
                dropNonMember(peer);
            }
        }

        @Override
        public void onCrashHint(PeerId peer) {
            detector.hint(peer, FailureCause.PORT_UNREACHABLE);
            if (!participant.isKnownServer(peer)) {
                dropNonMember(peer);
            }
        }

        @Override
        public void onUndelivered(NodeRef peer, long group, Message message) {
            // Senders recover from their own state: logs resend at once, the rest with heartbeats and requests.
            if (participant.isRingGroup(group)) {
                participant.ring().group().onUndelivered(peer);
            } else {
                participant.otherGroups().onUndelivered(peer, group);
            }
        }

        @Override
        public void onTwin(Address at, boolean isSenior) {
            if (!isSenior) {
                control.onTwin(
                        "the node at " + at + " runs on a copy of this node's data folder, or on its original, and was"
                                + " started first; delete the folder that is the copy");
            }
        }

        @Override
        public void onOperatorsWord(String operator, Message command) {
            participant.application().onOperatorsCommand(operator, command);
        }

        @Override
        public void onRoom(NodeRef peer) {
            if (participant.ring() != null) {
                participant.ring().group().onRoom(peer);
            }
            participant.otherGroups().onRoom(peer);
        }
    }

    /** The node stays bound to its ring, so that it does not bootstrap another one if it is started alone. */
    private void startOverInSameRing(String reason) {
        long boundTo = new PersistentState(context.host().store()).boundTo();
        context.restarts().startOver(reason, store -> new PersistentState(store).bindTo(boundTo));
    }

    /** Drops the state kept for a client or a joining node that has stopped responding. */
    private void dropNonMember(PeerId peer) {
        participant.application().onPeerGone(peer);
        NodeRef node = new NodeRef(peer.uid(), peer.incarnation(), Address.NONE, "", ProcessIdentity.UNKNOWN);
        participant.onPeerGone(node);
        links.close(node);
    }

    // ---------------------------------------------------------------- failures and heartbeats

    private final class DetectorEvents implements DetectorListener {
        @Override
        public List<NodeRef> witnesses(NodeRef node) {
            return participant.watch().witnesses(node);
        }

        /**
         * A slow manager is not worth replacing, because the highest node ID gets that role back. An event's computers
         * all have the same work.
         */
        @Override
        public boolean couldReplace(NodeRef node) {
            return !context.policy().keepsSilentVoters()
                    && participant.otherGroups().isLeader(node);
        }

        @Override
        public boolean isManager(NodeRef peer) {
            return participant.ring() != null && participant.ring().election().wasElectedLast(peer.uid());
        }

        @Override
        public int senders(PeerId peer) {
            return participant.watch().senders(peer);
        }

        @Override
        public void onSuspicionChanged(NodeRef node) {
            participant.onSuspicionChanged();
            participant.application().onStatusChanged();
        }

        @Override
        public void announce(Message.Verdict notice) {
            participant.announceFailure(notice);
        }

        @Override
        public void onDead(Death death) {
            participant.otherGroups().onDead(death);
            participant.onDead(death);
            participant.application().onStatusChanged();
        }

        @Override
        public void onAlive(NodeRef node) {
            participant.onAlive(node);
            participant.otherGroups().onAlive(node);
            participant.application().onStatusChanged();
        }

        @Override
        public void onBeat() {
            gate.beat();
            participant.beat();
            participant.application().onBeat();
        }
    }
}
