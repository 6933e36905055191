package org.gavel.node.server.manager;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.RingCommand;
import org.gavel.node.server.state.WebChange;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Message;

/**
 * Tells the manager of an event whom the ring admits and whom it lets go (protocol.md section 8). The event's profile
 * owns that decision, so silence changes nothing. A node leaves the sales first, then the ring, and then the profile.
 */
public final class RingVoters {
    private final NodeContext context;
    private final RingGroup ring;
    private final AuctionDesk desk;

    /** The nodes whose retirement is in the log. Their computers stop them as soon as it is committed. */
    private final Set<Uid> retiring = BoundedCollections.set(RingView.MEMBERS_MAX);

    RingVoters(NodeContext context, RingGroup ring, AuctionDesk desk) {
        this.context = context;
        this.ring = ring;
        this.desk = desk;
    }

    /** A new epoch has committed or dropped all earlier proposals. */
    void start() {
        retiring.clear();
    }

    private EventProfile profile() {
        return ring.state().web().event();
    }

    /** A node that an earlier version has evicted may still lead a sale, and needs the ring to hand that over. */
    boolean admits(NodeRef node) {
        return profile().isVoter(node.uid())
                || profile().retiringNodes().contains(node.uid())
                        && !retiring.contains(node.uid())
                        && !haveSalesMoved();
    }

    /** Returns the members without a vote, once the sales and the ring can do without them. */
    List<NodeRef> dispensable() {
        List<NodeRef> voters = ring.state().voters();
        long living = voters.stream().filter(voter -> !ring.isDead(voter.uid())).count();
        return 2 * living > voters.size() && haveSalesMoved()
                ? ring.view().nodes().stream()
                        .filter(node -> !voters.contains(node))
                        .toList()
                : List.of();
    }

    private boolean haveSalesMoved() {
        return haveAllSales(voters -> voters.stream().allMatch(profile()::isVoter));
    }

    private boolean haveAllSales(Predicate<List<Uid>> areRightVoters) {
        return ring.state().auctionsRunning().stream()
                .map(DirectoryEntry::auctionId)
                .allMatch(sale -> {
                    Message.ActiveReport report = desk.report(sale);
                    return report != null
                            && desk.hasRecentReport(sale)
                            && !report.voters().isEmpty()
                            && areRightVoters.test(report.voters());
                });
    }

    /** Returns true if exactly the ring's members vote in every group, and none of them is about to leave. */
    public boolean areSettled() {
        Set<Uid> members = Set.copyOf(ring.view().uids());
        return ring.group().isConfigurationSettled()
                && members.stream().allMatch(profile()::isVoter)
                && haveAllSales(voters -> members.equals(Set.copyOf(voters)));
    }

    /** Does what is due at a heartbeat, apart from changing the view. */
    void beat() {
        if (ring.isPaused() || !ring.group().isConfigurationSettled()) {
            return;
        }
        List<Uid> retired = profile().retiringNodes().stream()
                .filter(node -> !ring.view().contains(node))
                .toList();
        if (!retired.isEmpty() && haveSalesMoved()) {
            retiring.addAll(retired);
            propose(new RingCommand.Retire(retired));
        }
        for (NodeRef member : ring.view().nodes()) {
            // Phones must not be sent to a silent computer. It announces its address again when it returns.
            if (ring.isDead(member.uid()) && ring.state().web().hasAddress(member.peer())) {
                propose(new RingCommand.Web(Answers.name(context.randomId()), new WebChange.Withdraw(member.uid())));
            }
        }
        if (dispensable().stream().anyMatch(context::isSelf)) {
            ring.handOver("the manager is leaving the event");
        }
    }

    private void propose(RingCommand command) {
        ring.group().propose(command.toBytes(), 0);
    }
}
