package org.gavel.node.server.auction;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.LeaderElection;
import org.gavel.node.server.replication.Configuration;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.wire.Message;

/**
 * Elects an auction's auctioneer and remembers the outcome. All members are candidates in the first election. In later
 * ones, the living acceptors are.
 */
public final class AuctioneerElection extends LeaderElection {
    /** After this many failed elections in a row, even a node that was replaced in the ring is a candidate. */
    private static final int FAILED_ELECTIONS_MAX = 3;

    private final long number;
    private final ReplicatedGroup log;
    private final Roster roster;
    private final BooleanSupplier isReplacedInRing;
    private final long createdMs;
    private ViewId view;
    private NodeRef auctioneer;
    private boolean everElected;
    /** Whether the ring has allowed the first election. */
    private boolean firstAllowed;
    /** The number of consecutive elections that produced no auctioneer. */
    private int failedElections;
    /** A configuration in this node's log that another member has reported as committed, or null. */
    private Configuration reportedCommitted;

    AuctioneerElection(
            NodeContext context, long number, ReplicatedGroup log, Roster roster, BooleanSupplier isReplacedInRing) {
        super(
                context,
                log,
                number,
                context.links(),
                context.settings().timeouts().auctioneerRetry());
        this.number = number;
        this.log = log;
        this.roster = roster;
        this.isReplacedInRing = isReplacedInRing;
        createdMs = context.host().nowMs();
        view = view(number, null);
    }

    /** Returns the ID of the ring of members around which the tokens travel. */
    public ViewId view() {
        return view;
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

    // ---------------------------------------------------------------- the outcome

    /** Returns the auctioneer as far as this node knows, or null if there is none. */
    NodeRef auctioneer() {
        return auctioneer;
    }

    /** Corrects who the auctioneer is without an election. Null means that there is none. */
    void setAuctioneer(NodeRef node) {
        auctioneer = node;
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

    /**
     * Ends the election because a leader is serving.
     *
     * @param winner the leader, or null if this node does not know it as a member yet
     */
    void onElected(long epoch, NodeRef winner) {
        everElected = true;
        auctioneer = winner;
        concluded(epoch);
    }

    @Override
    public void concluded(long epoch) {
        failedElections = 0;
        super.concluded(epoch);
    }

    /**
     * Returns true if another node has recently acted as the auctioneer. A deposed auctioneer may stay alive, so its
     * followers cannot simply wait for it to fail.
     */
    boolean isLedByAnother() {
        return auctioneer != null && !log.isServing() && hasRecentLeader();
    }

    // ---------------------------------------------------------------- starting an election

    /** Starts the first election, in which the member with the highest node ID wins. */
    void startFirst() {
        if (!firstAllowed && !everElected && auctioneer == null) {
            installRing();
            begin("the auction needs its first auctioneer");
        }
        firstAllowed = true;
    }

    /** Starts the election with which an auctioneer that has no vote steps down. */
    void handOver(String reason) {
        installRing();
        beginUnlessRunning(reason);
    }

    /** Prepares a restarted node to accept tokens from whichever member first notices that there is no auctioneer. */
    void resume() {
        installRing();
        scheduleRetry();
    }

    /**
     * Starts an election if this node is a candidate. Otherwise it waits for the candidates, and starts one later if
     * they do not. They may have no reason to: this node may be the only one that knows that their configuration is
     * committed, or it may be a deposed auctioneer from which they still receive heartbeats.
     */
    void start(String reason) {
        installRing();
        if (candidates().contains(context().self().uid())) {
            begin(reason);
        } else {
            scheduleRetryIfIdle();
        }
    }

    /**
     * Starts an election after the auctioneer has failed, unless one is running. A member that noticed the failure
     * earlier may have sent its token or its result already, and a higher epoch would only depose that winner.
     */
    void startForSuccessor(String reason) {
        if (lcr().isRunning()) {
            scheduleRetryIfIdle();
        } else {
            start(reason);
        }
    }

    @Override
    public void retry() {
        long delayMs = context().settings().timeouts().auctioneerRetry().delayMs();
        boolean due = everElected || context().host().nowMs() - createdMs > delayMs;
        if (auctioneer == null && !log.isServing() && due) {
            failedElections++;
            installRing();
            begin("there is still no auctioneer");
        }
    }

    // ---------------------------------------------------------------- the ring of candidates

    @Override
    public void onMessage(PeerId from, Message message) {
        if (message instanceof Message.Token token) {
            if (!everElected && !isRetryScheduled()) {
                installRing();
            }
            catchUpWith(token.view());
        }
        super.onMessage(from, message);
    }

    /**
     * Adopts the view of a token or heartbeat, which names the configuration that its sender knows to be committed. If
     * this node has that same entry, it is committed here too. No leader is left to say so, and the members that know
     * would otherwise wait for those that do not. The sender may even be outside the configuration and get no token.
     */
    void catchUpWith(ViewId reported) {
        if (everElected && reported.isNewerThan(view)) {
            log.configurations().stream()
                    .filter(c -> reported.equals(view(number, c)))
                    .findFirst()
                    .ifPresent(configuration -> {
                        reportedCommitted = configuration;
                        log.knownCommitted(configuration);
                        installRing();
                    });
        }
    }

    /** Installs the ring of a newly committed configuration, so that an evicted node cannot win in the old ring. */
    void onConfiguration() {
        if (everElected) {
            installRing();
        }
    }

    /** Returns the newest configuration that is known to be committed. */
    private Configuration configuration() {
        Configuration committed = log.committedConfiguration();
        boolean newer =
                reportedCommitted != null && (committed == null || reportedCommitted.index() > committed.index());
        return newer ? reportedCommitted : committed;
    }

    /**
     * Returns the candidates. This node leaves itself out if it was replaced in the ring and so cannot reach the
     * manager.
     */
    private Set<Uid> candidates() {
        Set<Uid> uids = new LinkedHashSet<>();
        Configuration configuration = configuration();
        for (NodeRef member : roster.living()) {
            if (!everElected || configuration != null && configuration.contains(member.uid())) {
                uids.add(member.uid());
            }
        }
        if (isReplacedInRing.getAsBoolean() && failedElections < FAILED_ELECTIONS_MAX) {
            uids.remove(context().self().uid());
        }
        return uids;
    }

    private void installRing() {
        Configuration configuration = configuration();
        view = view(number, configuration);
        lcr().installRing(
                        view,
                        configuration != null
                                        && (configuration == reportedCommitted
                                                || context().hasFixedVoters())
                                ? membersOf(configuration)
                                : roster.members(),
                        candidates());
        roster.dead().forEach(node -> dead(node.uid()));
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
