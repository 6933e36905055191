package org.gavel.node.verification.simulation;

import java.util.List;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.LeaderElection;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.wire.InjectedFault;

/**
 * One start of one production {@link ServerNode} in a {@link World}. A restart is another object at the same place; see {@link World#restart}.
 * Its own faults (kill, pause, isolate) are real here: a client's {@code fault} call is obeyed as well.
 */
public final class SimulatedNode {
    /** Starts the name of a machine that is only named after its one node. */
    static final String OWN_MACHINE = "machine-of-";

    private final World world;
    private final SimulatedHost host;
    private final ServerNode node;
    private final NodeInspection inspection;
    private final long startedAtMs;
    private String refusal = "";
    private boolean twin;
    private boolean restarted;

    SimulatedNode(SimulatedHost host, NodeSettings settings, World world, StoreExecutor database, long startLagMs) {
        this.host = host;
        this.world = world;
        startedAtMs = world.nowMs();
        node = new ServerNode(settings, host, world.settings().items(), new Control(), database);
        inspection = new NodeInspection(node);
        remembers(true);
        host.start(node.receiver());
        host.execute(startLagMs == 0 ? node::start : () -> host.schedule(startLagMs, node::start));
    }

    public String name() {
        return node.self().name();
    }

    /** 'birch, cedar and delta'; 'nobody'. */
    public static String names(List<SimulatedNode> nodes) {
        List<String> names = nodes.stream().map(SimulatedNode::name).toList();
        int last = names.size() - 1;
        return last < 0 ? "nobody" : last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    public Uid uid() {
        return node.self().uid();
    }

    /** This very start. */
    public NodeRef self() {
        return node.self();
    }

    /** Simulated ms since the world's begin. */
    public long startedAtMs() {
        return startedAtMs;
    }

    /** Returns the name of the machine on which this node runs. */
    public String machine() {
        return host.process().host();
    }

    public SimulatedHost host() {
        return host;
    }

    /** What the node knows, for checks and pictures. */
    public NodeInspection inside() {
        return inspection;
    }

    /** Returns the part of {@link #inside} that the lessons read. */
    public NodeFacts facts() {
        return new NodeFacts(inspection);
    }

    /** What the node would tell a watcher now. */
    public NodeStatus status() {
        return inspection.status();
    }

    public LogPage logPage(LogPage.Query query) {
        return inspection.logPage(query);
    }

    /** Why it can never be admitted, such as a twin; empty otherwise. */
    public String refusal() {
        return refusal;
    }

    /** Returns the number of its ring, or 0 if it has none. */
    public long foundation() {
        return inspection.foundation();
    }

    public boolean isAlive() {
        return host.isAlive();
    }

    /** What happens, as every node does; not, to see what that costs. */
    void remembers(boolean itDoes) {
        host.traceTo(itDoes ? node::onTrace : null);
    }

    // ---------------------------------------------------------------- faults

    /** As kill -9: ends here and now; its port answers 'unreachable' where the network's faults allow. */
    public void kill() {
        host.crash();
    }

    /** Says goodbye first, as after SIGTERM: whoever hears it knows for certain that it has ended. */
    public void terminate() {
        host.execute(() -> node.shutDown(() -> host.atFlush(host::crash)));
    }

    /** The machine loses its power: nothing answers for it. */
    public void powerOff() {
        host.powerOff();
    }

    /** Processes nothing for {@code ms} of simulated time; what arrives waits in a bounded buffer. */
    public void pause(long ms) {
        host.pause(ms);
    }

    /** Drops every packet from and to it for {@code ms}. */
    public void isolate(long ms) {
        host.isolate(ms);
    }

    /** Returns the election in which this member can be a candidate. */
    public LeaderElection election() {
        return node.election();
    }

    /** Injects a fault as a user's command does, so that the node also reports it. */
    public void inject(InjectedFault fault) {
        host.execute(() -> node.inject(fault));
    }

    /** Separates this node from these others for an hour, as the command {@code partition} does. */
    public void separateFrom(List<SimulatedNode> others) {
        inject(partitionFrom(others));
        others.forEach(other -> other.inject(partitionFrom(List.of(this))));
    }

    private static InjectedFault partitionFrom(List<SimulatedNode> nodes) {
        return new InjectedFault(InjectedFault.Kind.PARTITION, InjectedFault.DURATION_MS_MAX, nodes.stream().map(SimulatedNode::uid).toList(), 0, 0, "");
    }

    /** Ends the process so that it is started again. */
    public void restart(String reason) {
        world.network().note(name() + " restarts: " + reason);
        restarted = true;
        host.crash();
    }

    /** Returns true if the process has ended itself in order to be started again. */
    public boolean hasAskedForRestart() {
        return restarted;
    }

    /** Returns true if the process has ended because another one has its node ID. */
    public boolean isTwin() {
        return twin;
    }

    @Override
    public String toString() {
        return node.self() + (isAlive() ? "" : " (ended)");
    }

    /** Does for the server what the node's process does on a real machine. */
    private final class Control implements NodeControl {
        @Override
        public String hostName() {
            return machine().startsWith(OWN_MACHINE) ? null : machine();
        }

        @Override
        public void kill() {
            SimulatedNode.this.kill();
        }

        @Override
        public void terminate() {
            SimulatedNode.this.terminate();
        }

        @Override
        public void pause(long ms) {
            SimulatedNode.this.pause(ms);
        }

        @Override
        public void onRefused(String sentence) {
            refusal = sentence;
            host.execute(host::crash);
        }

        @Override
        public Uid computer() {
            return world.computerOf(machine());
        }

        @Override
        public void restart(String reason) {
            SimulatedNode.this.restart(reason);
        }

        @Override
        public void onTwoHistories(RuntimeException contradiction) {
            if (!world.mayHaveTwoHistories()) {
                throw contradiction;
            }
        }

        @Override
        public void onTwin(String sentence) {
            twin = true;
            onRefused(sentence);
        }
    }
}
