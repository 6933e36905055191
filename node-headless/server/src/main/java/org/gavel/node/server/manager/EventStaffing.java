package org.gavel.node.server.manager;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.EventProfile;

/**
 * Staffs a hosted event (rules.md). The event's profile decides who votes, in the ring and in every sale, so silence
 * changes nothing. A node leaves the sales first, then the ring, and then the profile.
 *
 * <p>Tokens skip a silent node, and the manager withdraws its web address. Members send failure notices directly.
 * {@code status} calls a node missing only after a crash or three missed heartbeats.
 *
 * <p>A joining computer lists itself. The manager admits only listed nodes, and each auctioneer adds them once they
 * have caught up ({@code SaleVoters}).
 *
 * <p>A new sale has all voters as its voters. One that is off creates its empty replica when it reads the claim. This
 * does not apply to a sale that was restored, continued or recovered, because its log did not begin empty.
 *
 * <p>A lost log is replaced like a joining node. Of two voters, the other continues alone in a new epoch (decision
 * 0001). If the folder was moved in between, the new incarnation proves nothing about the old one, and replaces it only
 * with a quorum of the others.
 *
 * <p>A computer that rejoins after its removal gets a new node ID, and so sets all its logs aside.
 *
 * <p>A node without a vote leaves the sales, then the view, and then the profile ({@code retire}), after which its
 * computer stops it. If it leads, it calls an election.
 */
final class EventStaffing implements RingStaffing {
    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final AuctioneerReports reports;
    private final ReplacementDesk replacements;

    /** The nodes whose retirement is in the log. Their computers stop them as soon as it is committed. */
    private final Set<Uid> retiring = BoundedCollections.set(RingView.MEMBERS_MAX);

    EventStaffing(
            NodeContext context, RingGroup<RingState> ring, AuctioneerReports reports, ReplacementDesk replacements) {
        this.context = context;
        this.ring = ring;
        this.reports = reports;
        this.replacements = replacements;
    }

    @Override
    public void start() {
        if (!ring.state().duties().isUnited()) {
            ring.group().propose(new DirectoryCommand.Unite().toBytes(), 0);
        }
    }

    /** The next epoch commits or drops all proposals of this one. */
    @Override
    public void stop() {
        retiring.clear();
    }

    @Override
    public void onView() {}

    private EventProfile profile() {
        return ring.state().event().profile();
    }

    /** A node that an earlier version has evicted may still lead a sale, and needs the ring to hand that over. */
    @Override
    public boolean admits(NodeRef node) {
        return profile().isVoter(node.uid())
                || profile().retiringNodes().contains(node.uid())
                        && !retiring.contains(node.uid())
                        && !haveSalesMoved();
    }

    /**
     * A later incarnation proves nothing about one that began in another folder, but takes its place once it has caught
     * up.
     */
    @Override
    public boolean evicts(NodeRef dead, boolean hasSuccessor) {
        return hasSuccessor || ring.isKnownEnded(dead);
    }

    /** A manager that is leaving itself leaves this to its successor. */
    @Override
    public List<NodeRef> leaving() {
        List<NodeRef> leaving = dispensable();
        return leaving.stream().anyMatch(context::isSelf) ? List.of() : leaving;
    }

    /** Returns the members without a vote, once the sales and the ring can do without them. */
    private List<NodeRef> dispensable() {
        List<NodeRef> voters = ring.state().event().voters();
        return Quorum.majority(voters, voter -> !ring.isDead(voter.uid())).isReached() && haveSalesMoved()
                ? ring.view().nodes().stream()
                        .filter(node -> !voters.contains(node))
                        .toList()
                : List.of();
    }

    private boolean haveSalesMoved() {
        return haveAllSales(voters -> voters.stream().allMatch(profile()::isVoter));
    }

    private boolean haveAllSales(Predicate<List<Uid>> areRightVoters) {
        return ring.state().directory().auctionsRunning().stream()
                .map(DirectoryEntry::auctionId)
                .allMatch(sale -> {
                    AuctionMessage.ActiveReport report = reports.newest(sale);
                    return report != null
                            && reports.hasRecent(sale)
                            && !report.voters().isEmpty()
                            && areRightVoters.test(report.voters());
                });
    }

    @Override
    public boolean isSettled() {
        Set<Uid> members = Set.copyOf(ring.view().uids());
        return ring.group().isConfigurationSettled()
                && members.stream().allMatch(profile()::isVoter)
                && haveAllSales(voters -> members.equals(Set.copyOf(voters)));
    }

    @Override
    public void beat(Runnable reviewView) {
        if (!ring.isPaused() && ring.group().isConfigurationSettled()) {
            followProfile();
        }
        reviewView.run();
    }

    private void followProfile() {
        List<Uid> retired = profile().retiringNodes().stream()
                .filter(node -> !ring.view().contains(node))
                .toList();
        if (!retired.isEmpty() && haveSalesMoved()) {
            retiring.addAll(retired);
            ring.group().propose(new EventStateCommand.Retire(retired).toBytes(), 0);
        }
        for (NodeRef member : ring.view().nodes()) {
            // Phones must not be sent to a silent computer. It announces its address again when it returns.
            if (ring.isDead(member.uid()) && ring.state().event().web().hasAddress(member.peer())) {
                WebChange change = new WebChange.Withdraw(member.uid());
                RingCommand command =
                        new EventStateCommand.Web(Answers.name(context.randomId()), change, KeptPaddles.ENTERED);
                ring.group().propose(change, command.toBytes(), 0);
            }
        }
        if (dispensable().stream().anyMatch(context::isSelf)) {
            ring.handOver("the manager is leaving the event");
        }
    }

    // ---------------------------------------------------------------- a sale's members

    @Override
    public String refusal(DirectoryCommand.Start start) {
        return ring.state().event().voters().isEmpty()
                ? "the event's computers are changing; try again in a moment"
                : null;
    }

    @Override
    public List<NodeRef> chooseMembers() {
        return ring.state().event().voters();
    }

    @Override
    public List<NodeRef> chooseAcceptors(List<NodeRef> members) {
        return members;
    }

    @Override
    public List<NodeRef> firstMembers(DirectoryEntry auction) {
        return auction.firstVoters();
    }

    @Override
    public int acceptancesNeeded(DirectoryEntry auction) {
        return Quorum.majorityOf(auction.firstVoters().size());
    }

    @Override
    public int acceptorsWanted() {
        return ring.view().size();
    }

    /** Every member of the ring serves every sale. */
    @Override
    public List<Uid> membersToRecord(AuctionMessage.ActiveReport report) {
        return List.of();
    }

    @Override
    public void onReport(DirectoryEntry auction, AuctionMessage.ActiveReport report) {}

    @Override
    public void onNeedMember(NodeRef auctioneer, DirectoryEntry auction, AuctionMessage.NeedMember need) {
        replacements.inviteMissing(auction, ring.state().event().voters(), need);
    }

    /** No other node can take a voter's place, and the auctioneer asks for it again. */
    @Override
    public void onRefusal(NodeRef node, DirectoryEntry auction, AuctionMessage.ActiveReport report) {}
}
