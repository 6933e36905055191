package org.gavel.node.server.membership;

import java.util.LinkedHashSet;
import java.util.Set;
import org.gavel.node.server.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;

/** Elects the ring's manager among the members of the view. */
public final class ManagerElection extends LeaderElection {
    /** After this many timeouts without a manager, every member becomes a candidate. */
    private static final int MAX_TIMEOUTS = 2;

    private final RingGroup ring;
    /** The number of consecutive timeouts without a manager. */
    private int timeouts;

    ManagerElection(NodeContext context, RingGroup ring) {
        super(
                context,
                ring.group(),
                Links.RING_GROUP,
                ring.links(),
                context.settings().timeouts().managerRetry());
        this.ring = ring;
    }

    /** Starts an election if this node is a candidate. */
    void start(String reason) {
        installRing();
        if (candidates().contains(context().self().uid())) {
            begin(reason);
        } else {
            scheduleRetryIfIdle(); // The candidates might never start the election.
        }
    }

    /** Starts an election after a death, unless one is running: a higher epoch would only depose its winner. */
    void startAfterDeath(String reason) {
        installRing();
        if (lcr().isRunning()) {
            scheduleRetryIfIdle();
        } else {
            start(reason);
        }
    }

    /**
     * Starts the election with which the manager steps down, even if it serves an auction and so is not a candidate.
     */
    void handOver(String reason) {
        installRing();
        if (context().hasFixedVoters()) {
            beginUnlessRunning(reason);
        } else {
            begin(reason);
        }
    }

    @Override
    public void retry() {
        if (ring.leader() == null && !ring.isManager() && ring.view() != null) {
            timeouts++;
            ring.electAgain("there is still no manager");
        }
    }

    @Override
    public void concluded(long epoch) {
        timeouts = 0;
        super.concluded(epoch);
    }

    /**
     * Returns the candidates: the idle nodes, including an idle former manager (protocol.md section 6). All members are
     * candidates if no idle node is alive, or if the idle nodes do not take part. That happens when they bootstrapped
     * another ring during a partition: they answer every probe but ignore this ring's tokens.
     */
    private Set<Uid> candidates() {
        Set<Uid> all = new LinkedHashSet<>();
        Set<Uid> idle = new LinkedHashSet<>();
        for (NodeRef node : ring.view().nodes()) {
            if (!ring.isDead(node.uid())) {
                all.add(node.uid());
                if (isPreferred(node)) {
                    idle.add(node.uid());
                }
            }
        }
        return idle.isEmpty() || timeouts >= MAX_TIMEOUTS ? all : idle;
    }

    /** An event has no idle nodes, and prefers those that are not about to lose their votes. */
    private boolean isPreferred(NodeRef node) {
        return context().hasFixedVoters()
                ? ring.state().web().event().isVoter(node.uid())
                : ring.state().auctionOf(node.uid()).isEmpty();
    }

    /** Makes election tokens travel around the installed view, skipping its dead members. */
    void installRing() {
        RingView view = ring.view();
        lcr().installRing(view.id(), view.nodes(), candidates());
        view.uids().stream().filter(ring::isDead).forEach(this::dead);
    }
}
