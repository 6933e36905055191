package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/** Observes a lesson's cluster directly, without using the lesson's own measurements. */
final class GroundTruth implements OperationObserver {
    /** A group's leader and the cost of its election. A leader that re-elects itself counts as the same leader. */
    static final class Leader {
        private final List<TraceEvent> sent = new ArrayList<>();
        private Uid uid = Uid.NOBODY;
        private long epoch;
        private long formerEpoch;
        private long firstEpoch;
        private final List<TraceEvent> starts = new ArrayList<>();

        Uid uid() {
            return uid;
        }

        /** Counts the nodes that started its election of their own accord. */
        long initiators() {
            return starts.stream().filter(event -> event.epoch() > formerEpoch).count();
        }

        /** Counts the tokens that were sent in its election. */
        long tokens() {
            return sent.stream()
                    .filter(event -> event.epoch() > formerEpoch && event.kind().equals("token-sent"))
                    .count();
        }

        /** Counts the tokens and announcements that were sent for its election. */
        long messages() {
            return sent.stream()
                    .filter(event -> event.epoch() > formerEpoch && event.epoch() <= firstEpoch)
                    .count();
        }

        private void observe(SimulatedNode node, ReplicatedGroup group) {
            if (group != null && group.status().role() == GroupStatus.Role.SERVING) {
                leads(node.uid(), group.epoch());
            }
        }

        private void leads(Uid node, long itsEpoch) {
            if (itsEpoch <= epoch) {
                return;
            }
            if (!node.equals(uid)) {
                uid = node;
                formerEpoch = epoch;
                firstEpoch = itsEpoch;
            }
            epoch = itsEpoch;
        }
    }

    private final World world;
    private final Leader ring = new Leader();
    private final Leader auction = new Leader();
    private final Map<String, List<Long>> delivered = new HashMap<>();
    private long highestCents;
    private long accepted;

    GroundTruth(World world) {
        this.world = world;
        world.observe(this);
        world.traces(this::note);
        world.afterStepOfNode(node -> {
            ring.observe(node, node.inside().ringGroup());
            auction.observe(node, node.inside().auctionGroup());
        });
    }

    private void note(TraceEvent event) {
        if (event.isFrom(TraceProtocol.REPLICATION) && event.kind().equals("serving")) {
            // A node may lead for less than one step if the next election has already begun.
            (event.group() == Links.RING_GROUP ? ring : auction).leads(event.node(), event.epoch());
        }
        if (event.isFrom(TraceProtocol.ELECTION) && event.kind().equals("started")) {
            (event.group() == Links.RING_GROUP ? ring : auction).starts.add(event);
        }
        if (event.isFrom(TraceProtocol.ELECTION) && event.isSending()) {
            (event.group() == Links.RING_GROUP ? ring : auction).sent.add(event.at(world.nowMs()));
        }
    }

    @Override
    public void onOk(Operation operation, Object result) {
        if (result instanceof BidResult bid && bid.accepted()) {
            highestCents = Math.max(highestCents, operation.amountCents());
            accepted++;
        }
    }

    @Override
    public void onEvent(String client, AuctionEvent event) {
        if (event.kind() == EventKind.BID) {
            delivered.computeIfAbsent(client, name -> new ArrayList<>()).add(event.seq());
        }
    }

    /** Returns whether several clients delivered the same bids, in the order of their places in the log. */
    boolean clientsFollowTheLog() {
        return delivered.size() > 1
                && delivered.values().stream().distinct().count() == 1
                && delivered.values().stream()
                        .allMatch(numbers ->
                                numbers.equals(numbers.stream().sorted().toList()));
    }

    /** Returns the number of bids that were reported as accepted. */
    long accepted() {
        return accepted;
    }

    Leader ring() {
        return ring;
    }

    Leader auction() {
        return auction;
    }

    boolean isAuctionLed() {
        return world.livingNodes().stream().anyMatch(node -> node.inside().isActive());
    }

    /** Returns the number of bids that the auctioneer has. */
    long bids() {
        return world.livingNodes().stream()
                .filter(node -> node.inside().isActive())
                .mapToLong(node -> node.inside().auctionState().standing().bids())
                .max()
                .orElse(0);
    }

    /** Returns whether the auctioneer has exactly the bids that were reported as accepted. */
    boolean isEveryBidThere() {
        return accepted > 0
                && bids() == accepted
                && world.livingNodes().stream()
                        .filter(node -> node.inside().isActive())
                        .anyMatch(
                                node -> node.inside().auctionState().standing().priceCents() == highestCents);
    }
}
