package org.gavel.node.server.auction;

import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Message;

/**
 * Decides when a node that the group has left behind steps down, and when it may discard its replica (protocol.md
 * section 8, the Over message). The ring's directory shows that a node has lost its place, but only the auctioneer
 * knows that its log and its promise are no longer needed. The node asks by sending a heartbeat.
 */
final class Retirement {
    private final NodeContext context;
    private final long number;
    private final String auctionId;
    private final ReplicatedGroup log;
    private final DirectoryView directory;
    /** Supplies the auctioneer that this node follows, or null. */
    private final Supplier<NodeRef> auctioneer;

    private boolean steppedDownAsReplaced;

    Retirement(NodeContext context, AuctionReplica replica, DirectoryView directory, Supplier<NodeRef> auctioneer) {
        this.context = context;
        this.directory = directory;
        this.auctioneer = auctioneer;
        number = replica.number();
        auctionId = replica.auctionId();
        log = replica.log();
    }

    /**
     * Returns the view that is newer than every configuration. It means that the ring has freed the auction's nodes.
     */
    static ViewId finalView(long number) {
        return new ViewId(number, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * Steps down if the ring knows a later auctioneer. This works even if no member that could fence this node is
     * reachable.
     */
    void stepDownIfSuperseded() {
        long recordedEpoch = directory.epoch();
        if (recordedEpoch > log.epoch()) {
            log.outdatedBy(recordedEpoch);
        }
    }

    /**
     * Steps down because a later incarnation has taken this node's place in the ring. The node can neither report to
     * the manager nor ask for followers. It steps down only once: if it is elected again, no other node is able to
     * lead.
     */
    void stepDownAsReplaced() {
        if (log.isServing() && !steppedDownAsReplaced) {
            steppedDownAsReplaced = true;
            log.outdatedBy(log.epoch() + 1);
        }
    }

    /** Returns the auctioneer that the ring has recorded, if this node is no longer assigned and so has to ask it. */
    Optional<NodeRef> auctioneerToAsk() {
        return Optional.ofNullable(directory.auctioneer())
                .filter(recorded -> !context.isSelf(recorded) && !directory.isAssigned(context.self()));
    }

    /** Answers a former member's heartbeat with an Over message if no node can need its replica. */
    void releaseIfUnneeded(NodeRef formerMember) {
        if (!directory.isAssigned(formerMember) && log.isDoneWithout(formerMember)) {
            context.links()
                    .sendUnreliable(
                            formerMember,
                            number,
                            new Message.Over(
                                    AuctioneerElection.view(number, log.committedConfiguration()),
                                    auctionId + " continues without this node"));
        }
    }

    /**
     * Returns true if an Over message releases this node. It must come from the current auctioneer. It must also name a
     * newer configuration than this node knows, or the one that evicted it, unless this node never received any.
     */
    boolean isReleasedBy(NodeRef sender, ViewId view) {
        if (!directory.isAssigned(sender) || directory.isAssigned(context.self()) || !isCurrentAuctioneer(sender)) {
            return false;
        }
        Configuration committed = log.committedConfiguration();
        if (committed == null) {
            return true;
        }
        ViewId known = AuctioneerElection.view(number, committed);
        return view.isNewerThan(known)
                || view.equals(known) && !committed.contains(context.self().uid(), log.logId());
    }

    /**
     * Returns true if an Over message releases a node that cannot read the ring's directory. The message names a
     * committed configuration without this replica, and a later one could include the replica only after this node had
     * received that entry. A view that is newer than the whole local log is therefore enough, from any sender.
     */
    boolean isReleasedOutsideRingBy(NodeRef sender, ViewId view) {
        Configuration latest = log.latestConfiguration();
        return latest == null || isFollowed(sender) || view.isNewerThan(AuctioneerElection.view(number, latest));
    }

    /**
     * Guards against a former auctioneer that was frozen. It sends Over in good faith, unaware of a successor whose
     * configuration may include this very replica.
     */
    private boolean isCurrentAuctioneer(NodeRef node) {
        Configuration latest = log.latestConfiguration();
        boolean directoryIsCurrent = latest == null || directory.epoch() >= latest.epoch();
        return directoryIsCurrent && directory.isAuctioneer(node.uid()) || isFollowed(node);
    }

    private boolean isFollowed(NodeRef node) {
        NodeRef followed = auctioneer.get();
        return followed != null && followed.sameStart(node);
    }
}
