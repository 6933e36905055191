package org.gavel.node.verification.simulation.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;

/**
 * Checks the order of commits between the ring's log and the auctions' logs in one cluster instance. Each side may act
 * only on what the other has committed (protocol.md, sections 8 and 9).
 */
final class CrossLogCheck {
    private record Assignment(String auctionId, PeerId node) {}

    private final Set<Assignment> assignments = new HashSet<>();
    private final Map<Long, Uid> storedReplicas = new HashMap<>();
    private final Set<String> begun = new HashSet<>();
    private final Set<String> ended = new HashSet<>();

    /** Whether the ring has assigned all its members to every auction. */
    private boolean united;

    /** Records a command that the ring has committed and accepted. */
    void onRingCommand(RingCommand command, String auctionId) {
        if (command instanceof DirectoryCommand.Claim claim) {
            assign(auctionId, claim.members());
        } else if (command instanceof DirectoryCommand.Members named) {
            assign(auctionId, named.members());
        } else if (command instanceof DirectoryCommand.Unite) {
            united = true;
        } else if (command instanceof DirectoryCommand.Elect) {
            begun.add(auctionId);
        } else if (command instanceof DirectoryCommand.Settle settle
                && ReportedOutcome.of(settle.result()).kind() == EntryKind.CLOSED
                && !ended.contains(auctionId)) {
            throw new Violation(
                    InvariantNames.LOGS_IN_STEP,
                    "the ring has a result of " + auctionId + ", whose group has not committed its end");
        }
    }

    private void assign(String auctionId, List<NodeRef> nodes) {
        nodes.forEach(node -> assignments.add(new Assignment(auctionId, node.peer())));
    }

    /** Checks a replica that a node has newly created, as opposed to loaded from its disk. */
    void copyMade(String auctionId, NodeRef node, long logId) {
        if (!united && !assignments.contains(new Assignment(auctionId, node.peer()))) {
            throw new Violation(
                    InvariantNames.SEAT_BEFORE_COPY,
                    node + " creates a replica of " + auctionId
                            + ", but the ring's log does not assign it to that auction");
        }
        if (storedReplicas.containsKey(logId)) {
            throw new Violation(
                    InvariantNames.SEAT_BEFORE_COPY,
                    node + " creates the replica " + Long.toHexString(logId) + " of " + auctionId + " a second time");
        }
    }

    /**
     * Records that a replica is on disk and may count towards a quorum. One lost before that has acknowledged nothing.
     */
    void copyStored(long logId, Uid node) {
        storedReplicas.put(logId, node);
    }

    /** Forgets which replicas a node has stored, as its own disk has. */
    void forgetReplicasOf(Uid node) {
        storedReplicas.values().removeIf(node::equals);
    }

    /** Checks an auction whose group has committed its opening. */
    void opened(String auctionId) {
        if (!begun.contains(auctionId)) {
            throw new Violation(
                    InvariantNames.LOGS_IN_STEP,
                    auctionId + " was opened before the ring committed its permission to open");
        }
    }

    /** Records that the auction's group has committed its end. */
    void ended(String auctionId) {
        ended.add(auctionId);
    }
}
