package org.gavel.protocol.context;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.heartbeat.PeerTable;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceSource;
import org.gavel.protocol.wire.Worded;

/**
 * What all parts of one node share.
 *
 * @param partition the nodes on the other sides of an injected partition. No protocol may depend on it, only the accounts of groups.
 */
public record NodeContext(RingSettings settings, NodeRef self, Host host, Links links, FailureDetector detector, StoredDoubt doubt,
                          NodeRestarts restarts, Set<Uid> partition) {

    public static NodeContext of(RingSettings settings, NodeRef self, Host host, Links links, FailureDetector detector, RingControl control) {
        return new NodeContext(settings, self, host, links, detector, new StoredDoubt(host.store()), new NodeRestarts(host, control), new HashSet<>());
    }
    public void trace(TraceSource protocol, Worded kind, long group, Uid subject, String sentence) {
        if (host.tracing()) {
            host.trace(TraceEvent.of(host.wallClockMs(), self.uid(), protocol.word(), kind.word(), group, subject, sentence));
        }
    }

    /** Reports a step, but only while somebody watches. */
    public void trace(Supplier<StepTrace> step) {
        if (host.tracingMessages()) {
            host.trace(step.get().at(host.wallClockMs(), self.uid()));
        }
    }

    /** A random number that is never 0, for foundations, log ids and the like. */
    public long randomId() {
        long id = host.random();
        return id == 0 ? 1 : id;
    }

    /** Returns the machine on which a node runs, judged by its current address rather than the one that it joined with. */
    public MachineId machineOf(NodeRef node) {
        return MachineId.of(links.current(node).address());
    }

    public boolean isSelf(NodeRef node) {
        return node != null && node.sameStart(self);
    }

    public MembershipPolicy policy() {
        return settings.policy();
    }

    public PeerTable health() {
        return detector.table();
    }
}
