package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerTable;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;

/**
 * Delays an auctioneer's shutdown while a silent follower keeps the others from electing a successor (protocol.md
 * section 5, rule 5). Meanwhile it goes on serving, and replaces that follower as usual.
 */
public final class AuctioneerExit {
    /** This is enough to notice and replace a follower, and less than a node's parent process waits for its exit. */
    public static final long STAY_MS_MAX = 2_400;

    private static final long CHECK_MS = 5;

    private final NodeContext context;
    private final Auctions auctions;
    private final Runnable leave;
    private final long beganMs;

    private AuctioneerExit(NodeContext context, Auctions auctions, Runnable leave) {
        this.context = context;
        this.auctions = auctions;
        this.leave = leave;
        beganMs = context.host().nowMs();
    }

    /** Runs {@code leave} as soon as staying would not help, which is at once on a node that leads no auction. */
    public static void begin(NodeContext context, Auctions auctions, Runnable leave) {
        AuctioneerExit exit = new AuctioneerExit(context, auctions, leave);
        // In an idle auction, a follower may have fallen silent unnoticed.
        exit.voters().stream().filter(voter -> !context.isSelf(voter)).forEach(voter -> context.detector()
                .check(voter, FailureCause.UNACKNOWLEDGED));
        exit.check();
    }

    private void check() {
        if (context.host().nowMs() - beganMs < STAY_MS_MAX && isWorthStaying()) {
            context.host().schedule(CHECK_MS, this::check);
        } else {
            leave.run();
        }
    }

    private List<NodeRef> voters() {
        AuctionGroup auction = auctions.current();
        // A hosted event does not replace a silent voter.
        return auction == null
                        || !auction.group().isServing()
                        || context.policy().keepsSilentVoters()
                ? List.of()
                : auction.group().committedConfiguration().acceptors().stream()
                        .map(Acceptor::node)
                        .toList();
    }

    private boolean isWorthStaying() {
        List<NodeRef> voters = voters();
        return !Quorum.majority(voters, this::answers).isReached()
                && Quorum.majority(voters, voter -> answers(voter) || mayBeReplacedSoon(voter))
                        .isReached();
    }

    private boolean answers(NodeRef voter) {
        return !context.isSelf(voter) && table().of(voter.peer()) == Health.ALIVE;
    }

    /** A follower that has shut down too, or that nobody has replaced for a while, is not worth waiting for. */
    private boolean mayBeReplacedSoon(NodeRef voter) {
        return !context.isSelf(voter)
                && table().death(voter.peer())
                        .map(death ->
                                death.cause() != FailureCause.SHUTDOWN && beganMs - death.suspectedMs() < STAY_MS_MAX)
                        .orElse(true);
    }

    private PeerTable table() {
        return context.detector().table();
    }
}
