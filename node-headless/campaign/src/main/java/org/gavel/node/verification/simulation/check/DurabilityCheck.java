package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Checks that a bid is on two disks when a client learns it was accepted, so that it survives a total power cut. */
final class DurabilityCheck implements OperationObserver {
    static final int COPIES_MIN = 2;

    private final Function<String, AuctionRecord> auctions;
    private final Consumer<Violation> violations;
    /** Every incarnation of every node, because a disk can outlive its process. */
    private final List<SimulatedNode> incarnations = new ArrayList<>();

    DurabilityCheck(Function<String, AuctionRecord> auctions, Consumer<Violation> violations) {
        this.auctions = auctions;
        this.violations = violations;
    }

    void watch(SimulatedNode started) {
        incarnations.add(started);
    }

    @Override
    public void onOk(Operation operation, Object result) {
        AuctionRecord auction = auctions.apply(operation.auctionId());
        // Nodes delete an ended auction's replicas once the ring has its result, and a late answer may arrive after
        // that.
        if (result instanceof BidResult bid
                && bid.accepted()
                && bid.seq() > 0
                && auction != null
                && !auction.model().isOver()) {
            Set<Uid> holders = holders(auction.key().group(), auction.log().at(bid.seq()));
            if (holders.size() < COPIES_MIN) {
                violations.accept(new Violation(
                        InvariantNames.STORED,
                        operation.process() + " was told that its bid of " + operation.amountCents()
                                + " is at position " + bid.seq() + " of " + operation.auctionId()
                                + ", but it is only on the disks of " + holders));
            }
        }
    }

    private Set<Uid> holders(long group, Committed committed) {
        Set<Uid> holders = new HashSet<>();
        for (SimulatedNode incarnation : incarnations) {
            if (committed != null
                    && !holders.contains(incarnation.uid())
                    && incarnation
                            .host()
                            .store()
                            .recover(group)
                            .filter(log -> holds(
                                    log,
                                    committed.entry().index(),
                                    committed.entry().checksum()))
                            .isPresent()) {
                holders.add(incarnation.uid());
            }
        }
        return holders;
    }

    /** Returns true if the stored log has this entry, or a snapshot that includes its index. */
    static boolean holds(Store.Recovered stored, long index, long checksum) {
        if (index < stored.firstIndex()) {
            return index <= stored.snapshotIndex();
        }
        int at = (int) (index - stored.firstIndex());
        if (at >= stored.entries().size()) {
            return false;
        }
        byte[] bytes = stored.entries().get(at);
        try {
            return LogEntry.read(bytes, 0, bytes.length).checksum() == checksum;
        } catch (MalformedException e) {
            return false; // The write was torn.
        }
    }
}
