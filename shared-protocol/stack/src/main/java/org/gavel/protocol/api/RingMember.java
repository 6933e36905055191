package org.gavel.protocol.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.context.RingControl;
import org.gavel.protocol.context.RingSettings;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.ManagerDuties;
import org.gavel.protocol.membership.OtherGroups;
import org.gavel.protocol.membership.RingApplication;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.membership.RingNode;
import org.gavel.protocol.replication.GroupSettings;
import org.gavel.protocol.wire.Message;

/**
 * One node of a ring that replicates a state. It finds the other nodes by broadcast, and each election makes the
 * highest ID the manager, which orders all commands until it fails. The ring works while a majority of its members
 * runs.
 *
 * <p>It runs on a real or a simulated {@link Host}. Once that has started, call every method on the host's thread.
 */
public final class RingMember<S extends Replicated> {
    /**
     * What a member knows about its ring.
     *
     * @param manager the leader of the ring, or nothing while there is none
     * @param members the nodes in the ring's order
     * @param state this node's replica, which may be read only on the host's thread
     */
    public record Status<S>(Optional<NodeRef> manager, List<NodeRef> members, S state) {}

    private final RingNode<ReplicatedMachine<S>> node;
    private final Submissions submissions;
    private Consumer<Status<S>> listener = status -> {};

    /**
     * Builds a node, which does nothing until {@link #start}.
     *
     * @param cluster the name that all nodes of the ring share
     * @param id the node's own ID, which must not be 0
     * @param newState creates the empty state
     * @param onStopped gets the reason if the node cannot continue, as when its ID is taken; the program should then
     *     exit
     */
    public RingMember(Host host, String cluster, long id, String name, Supplier<S> newState, RingControl onStopped) {
        if (new Uid(id).isNobody()) {
            throw new IllegalArgumentException("0 is not a node ID; choose another number");
        }
        RingSettings settings = new RingSettings(
                cluster,
                new Uid(id),
                host.wallClockMs(),
                name,
                host.process(),
                RingSettings.HEARTBEAT_MS,
                true,
                true,
                MembershipPolicy.LAB);
        node = new RingNode<>(settings, host, onStopped, () -> newMachine(newState.get(), onStopped));
        submissions = new Submissions(node.context(), node.participant(), onStopped::onRefused);
        node.router().onManager(Message.Submit.class, submissions::onSubmit);
        node.router().on(Message.Answer.class, (from, answer) -> submissions.onAnswer(answer));
        node.router().on(Message.Notice.class, (from, refusal) -> submissions.onAnswer(refusal));
        node.participant().attach(new Events(), new OtherGroups() {});
    }

    private ReplicatedMachine<S> newMachine(S state, RingControl onStopped) {
        return new ReplicatedMachine<>(state, submissions::onApplied, onStopped::onRefused);
    }

    /** Sets the listener that is called whenever the manager, the members or the state may have changed. */
    public void onChange(Consumer<Status<S>> itsListener) {
        listener = itsListener;
    }

    /** Returns what the host must deliver its datagrams to. */
    public DatagramReceiver receiver() {
        return node.receiver();
    }

    /** Starts to search for the ring, and creates it if there is none. */
    public void start() {
        node.start();
    }

    /**
     * Has every member apply this command exactly once, after this member's earlier ones. While the ring has no manager
     * or no majority, the command waits in this process.
     *
     * @throws IllegalArgumentException if the command is longer than a log entry may be
     */
    public void submit(String command) {
        byte[] body = ReplicatedMachine.encode(command);
        int limit = GroupSettings.defaults().bodyBytesMax();
        if (body.length > limit) {
            throw new IllegalArgumentException(
                    "a command of " + body.length + " bytes exceeds the limit of " + limit + "; split it into several");
        }
        submissions.add(body);
    }

    /** Returns what this node knows, or nothing while it is in no ring. */
    public Optional<Status<S>> status() {
        return Optional.ofNullable(node.participant().ring())
                .filter(RingGroup::hasThisNode)
                .map(ring -> new Status<>(
                        Optional.ofNullable(ring.leader()).filter(leader -> ring.isLed()),
                        ring.view().nodes(),
                        ring.state().state()));
    }

    private final class Events implements RingApplication<ReplicatedMachine<S>> {
        private NodeRef manager;

        @Override
        public ManagerDuties dutiesIn(RingGroup<ReplicatedMachine<S>> ring) {
            submissions.onRingEntered(ring.foundation());
            return new ManagerDuties() {};
        }

        @Override
        public void onRingChanged() {
            status().ifPresent(listener);
        }

        @Override
        public void onStatusChanged() {
            if (node.participant().leader() != manager) {
                manager = node.participant().leader();
                node.context().host().atEndOfPass(submissions::send);
            }
            onRingChanged();
        }

        @Override
        public void onBeat() {
            submissions.send();
            onRingChanged();
        }
    }
}
