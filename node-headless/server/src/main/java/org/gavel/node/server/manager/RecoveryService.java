package org.gavel.node.server.manager;

import java.util.List;
import java.util.function.Predicate;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;

/**
 * Continues an auction from one replica after a permanent loss of quorum (protocol.md section 9). The ring records that
 * replica's node as the auctioneer of an epoch in a new generation, and the manager tells that node to begin.
 */
public final class RecoveryService {
    private final Links links;
    private final RingGroup<RingState> ring;
    private final Answers answers;
    private final Predicate<String> isRunning;
    private final Predicate<DirectoryEntry> mayBeRunning;

    /**
     * Creates the service.
     *
     * @param isRunning whether an auction has an auctioneer that can commit
     * @param mayBeRunning whether it may have one that has not reported to this manager yet
     */
    RecoveryService(
            Links links,
            RingGroup<RingState> ring,
            Answers answers,
            Predicate<String> isRunning,
            Predicate<DirectoryEntry> mayBeRunning) {
        this.mayBeRunning = mayBeRunning;
        this.links = links;
        this.ring = ring;
        this.answers = answers;
        this.isRunning = isRunning;
    }

    /**
     * Handles an operator's request. The client repeats it until the node has reported as the auctioneer.
     *
     * @param epoch the epoch of the operator's preview, which tells a repeated request from a second recovery
     * @throws RefusedException if the auction is unknown
     * @throws IllegalArgumentException with the reason, if the request is refused otherwise
     */
    public void onRecover(NodeRef client, long requestId, String auctionId, PeerId node, long epoch) {
        DirectoryEntry auction =
                ring.state().directory().auction(auctionId).orElseThrow(() -> UnknownId.AUCTION.refusal(auctionId));
        if (!EpochGeneration.isPlausible(epoch, auction.group().epoch())) {
            throw new IllegalArgumentException("epoch " + epoch + " is too high to result from elections");
        }
        if (!EpochGeneration.isHigher(auction.group().epoch(), epoch)) {
            begin(auction, node, epoch);
        } else if (auction.stage().isOver() || isRunning.test(auctionId)) {
            answers.give(client, requestId, ReplyCode.OK, "{}");
            return;
        } else {
            sendRecover(auction, node, auction.group().epoch());
        }
        answers.give(
                client,
                requestId,
                ReplyCode.UNDECIDED,
                auctionId
                        + " has not continued yet, but may still do so; check with 'status', and run 'recover' again if it stays paused");
    }

    private void begin(DirectoryEntry auction, PeerId node, long replicaEpoch) {
        if (auction.stage().isOver() || isRunning.test(auction.auctionId())) {
            throw new IllegalArgumentException(auction.auctionId() + " needs no recovery, because it "
                    + (auction.stage().isOver() ? "is over" : "is running"));
        }
        boolean isFree = ring.state()
                .view()
                .member(node.uid())
                .flatMap(member -> ring.state().duties().busyElsewhere(member.node(), auction))
                .isEmpty();
        if (!ring.isMember(node) || ring.isDead(node.uid()) || !isFree) {
            throw new IllegalArgumentException(
                    "that copy of " + auction.auctionId() + " is no longer available; try again in a moment");
        }
        if (mayBeRunning.test(auction)) {
            return;
        }
        // If both halves of a cluster recover the auction, the half whose ring prevails has the higher generation.
        long epoch = EpochGeneration.above(
                Math.max(
                        replicaEpoch,
                        Math.max(auction.group().epoch(), ring.group().epoch())),
                0);
        RingCommand command =
                new DirectoryCommand.Activated(auction.auctionId(), epoch, node.uid(), List.of(node.uid()));
        ring.group().propose(command.toBytes(), 0);
        sendRecover(auction, node, epoch);
    }

    private void sendRecover(DirectoryEntry auction, PeerId node, long epoch) {
        ring.state()
                .view()
                .member(node.uid())
                .ifPresent(member ->
                        links.send(member.node(), auction.assignment().group(), new AuctionMessage.Recover(epoch)));
    }
}
