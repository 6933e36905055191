package org.gavel.node.server.auction;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.membership.LeaderElection;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;

/**
 * Says who takes part in the election of an auctioneer. All members are candidates in the first election. In later
 * ones, the living acceptors are.
 */
public final class AuctioneerElection extends LeaderElection {

    private final long number;
    private final ReplicatedGroup log;
    private final Roster roster;
    private final BooleanSupplier isReplacedInRing;

    private boolean everElected;
    /** Whether the ring has allowed the first election. */
    private boolean firstAllowed;

    /** A configuration in this node's log that another member has reported as committed, or null. */
    private Configuration reportedCommitted;

    AuctioneerElection(
            NodeContext context,
            long number,
            ReplicatedGroup log,
            Roster roster,
            BooleanSupplier isReplacedInRing,
            Runnable onLeaderLost) {
        super(context, log, number, "auctioneer", context.links(), roster, onLeaderLost);
        this.number = number;
        this.log = log;
        this.roster = roster;
        this.isReplacedInRing = isReplacedInRing;
    }

    /** Returns the ID of the ring of members around which the tokens travel. */
    public ViewId view() {
        return view(number, configuration());
    }

    /**
     * Returns the view ID of a configuration. Of two views, the one that is later in the log is newer.
     *
     * @param configuration null stands for the view before the first configuration entry
     */
    public static ViewId view(long number, Configuration configuration) {
        return new ViewId(
                number,
                configuration == null ? 0 : configuration.epoch(),
                1 + (configuration == null ? 0 : configuration.index()));
    }

    boolean hasEverElected() {
        return everElected;
    }

    /** Returns true if the group has had an auctioneer, or the ring has allowed it to elect its first. */
    boolean isAllowed() {
        return everElected || firstAllowed;
    }

    /** Records that the group had an auctioneer before this process started. */
    void markElectedBefore() {
        everElected = true;
    }

    @Override
    public void onLeader(long epoch, Uid uid) {
        everElected = true;
        super.onLeader(epoch, uid);
    }

    /**
     * Returns true if another node has recently acted as the auctioneer. A deposed auctioneer may stay alive, so its
     * followers cannot simply wait for it to fail.
     */
    boolean isLedByAnother() {
        return leader() != null && !log.isServing() && hasRecentLeader();
    }

    /** Starts the first election, in which the member with the highest node ID wins. */
    void startFirst() {
        if (!firstAllowed && !everElected) {
            elect("the auction needs its first auctioneer");
        }
        firstAllowed = true;
    }

    @Override
    protected NodeRef member(Uid uid) {
        return roster.member(uid);
    }

    /**
     * Adopts the view of a token or heartbeat, which names the configuration that its sender knows to be committed. If
     * this node has that same entry, it is committed here too. No leader is left to say so, and the members that know
     * would otherwise wait for those that do not. The sender may even be outside the configuration and get no token.
     */
    @Override
    protected void onViewSeen(NodeRef sender, ViewId reported) {
        if (everElected && reported.isNewerThan(view())) {
            log.configurations().stream()
                    .filter(c -> reported.equals(view(number, c)))
                    .findFirst()
                    .ifPresent(configuration -> {
                        reportedCommitted = configuration;
                        log.onReportedCommitted(configuration);
                        installRing();
                    });
        }
    }

    /** Returns the newest configuration that is known to be committed. */
    private Configuration configuration() {
        Configuration committed = log.committedConfiguration();
        boolean newer =
                reportedCommitted != null && (committed == null || reportedCommitted.index() > committed.index());
        return newer ? reportedCommitted : committed;
    }

    /** A node that was replaced in the ring cannot reach the manager, so it should rather not lead. */
    @Override
    protected Ballot ballot(boolean isLastResort) {
        Configuration configuration = configuration();
        boolean isRecorded = configuration != null
                && (configuration == reportedCommitted || context().policy().keepsSilentVoters());
        boolean abstains = !isLastResort && isReplacedInRing.getAsBoolean();
        return new Ballot(
                view(),
                isRecorded ? membersOf(configuration) : roster.members(),
                node -> (!everElected || configuration != null && configuration.contains(node.uid()))
                        && !(abstains && context().isSelf(node)));
    }

    /**
     * Returns the ring that the other members of this view have installed. The roster may not have it, because this
     * node did not know that the configuration was committed.
     */
    private List<NodeRef> membersOf(Configuration configuration) {
        List<NodeRef> recorded =
                configuration.payload() == null ? List.of() : GroupMembers.parse(configuration.payload());
        return recorded.isEmpty() ? roster.members() : recorded;
    }
}
