package org.gavel.node.verification.mutation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;

/** Records what clients are told, and detects the failures they would notice: a lost bid or an item sold twice. */
final class SafetyObserver implements OperationObserver {
    /**
     * @param epoch the epoch of the bid's log entry
     * @param active the auctioneer that accepted the bid
     */
    private record Accepted(Operation bid, long index, long epoch, SimulatedNode active) {
        String sentence() {
            return bid.process() + "'s bid of " + Money.format(bid.amountCents()) + ", accepted as #" + index;
        }
    }

    private final World world;
    private final ScenarioRecorder recorder;
    private final boolean targetsStart;
    private final List<Accepted> accepted = new ArrayList<>();
    private final List<Integer> bids = new ArrayList<>();
    private final Map<String, String> auctions = new HashMap<>();
    private final Map<String, Long> minimums = new HashMap<>();
    /** The sales are keyed by winner, because two competing auctions may have the same ID. */
    private final Map<String, String> sales = new LinkedHashMap<>();

    private Runnable onAccepted = () -> {};
    private String violation;
    private ScenarioResult.Bid lost;
    private long atMs;

    SafetyObserver(World world, ScenarioRecorder recorder, boolean targetsStart) {
        this.world = world;
        this.recorder = recorder;
        this.targetsStart = targetsStart;
        world.observe(this);
        world.afterStepOfNode(this::checkLog);
    }

    boolean hasJoined(SimulatedClient bidder) {
        return auctions.containsKey(bidder.name());
    }

    String auctionOf(SimulatedClient bidder) {
        return auctions.get(bidder.name());
    }

    long minimumCents(SimulatedClient bidder) {
        return minimums.getOrDefault(bidder.name(), 1L);
    }

    /** Runs the action once, when the next bid is accepted. */
    void onAccepted(Runnable action) {
        onAccepted = action;
    }

    void bids(int number) {
        bids.add(number);
    }

    boolean hasViolation() {
        return violation != null;
    }

    ScenarioResult result() {
        return new ScenarioResult(
                violation, lost, atMs, recorder.steps(), bids, recorder.logs(), recorder.cuts(), recorder.lines());
    }

    // ---------------------------------------------------------------- what clients are told

    @Override
    public void onOk(Operation operation, Object result) {
        if (result instanceof StartResult started && targetsStart) {
            recorder.tell(operation.process() + " starts an auction for the lamp: " + started.auctionId());
        } else if (result instanceof BidResult answer && answer.seq() > 0) {
            recorder.tell(operation.process() + " bids " + Money.format(operation.amountCents()) + ": "
                    + (answer.accepted() ? "accepted" : "too low") + ", #" + answer.seq());
            if (answer.accepted()) {
                accept(operation, answer.seq());
                Runnable action = onAccepted;
                onAccepted = () -> {};
                action.run();
            }
        }
    }

    private void accept(Operation bid, long index) {
        Accepted one = world.nodes().stream()
                .filter(n -> isAt(bid, n.inside().auctionGroup(), index))
                .max(Comparator.comparing(n -> n.inside().isActive()))
                .map(node -> {
                    long epoch = node.inside().auctionGroup().entry(index).epoch();
                    recorder.accepted(
                            node,
                            epoch,
                            index,
                            bid.process() + " was told: " + Money.format(bid.amountCents()) + " accepted, #" + index);
                    return new Accepted(bid, index, epoch, node);
                })
                .orElseThrow();
        accepted.add(one);
    }

    private static boolean isAt(Operation bid, ReplicatedGroup group, long index) {
        LogEntry entry = group == null ? null : group.entry(index);
        return entry != null && new String(entry.body(), StandardCharsets.UTF_8).contains('"' + bid.note() + '"');
    }

    @Override
    public void onEvent(String process, AuctionEvent event) {
        auctions.putIfAbsent(process, event.auctionId());
        if (event.outcome().minimumCents() > 0) {
            minimums.put(process, event.outcome().minimumCents());
        }
        if (event.kind() == EventKind.CLOSED && event.outcome().sold()) {
            String winner = event.outcome().winnerName();
            if (sales.putIfAbsent(
                            winner,
                            winner + " for " + Money.format(event.outcome().priceCents()))
                    == null) {
                recorder.tell(winner + " is told that the lamp is sold to " + sales.get(winner));
            }
            if (sales.size() > 1) {
                reportViolation("The lamp is sold twice: to " + String.join(", and to ", sales.values()) + ".");
            }
        }
    }

    // ---------------------------------------------------------------- what the nodes store

    /** Checks that the current auctioneer's log contains every accepted bid. */
    private void checkLog(SimulatedNode node) {
        ReplicatedGroup group = node.inside().auctionGroup();
        if (targetsStart || violation != null || group == null || !node.inside().isActive()) {
            return;
        }
        for (Accepted bid : accepted) {
            if (bid.index() <= group.committedIndex()
                    && group.entry(bid.index()) != null
                    && !isAt(bid.bid(), group, bid.index())) {
                lost = new ScenarioResult.Bid(
                        bid.bid().process(), bid.bid().amountCents(), bid.bid().auctionId(), bid.index());
                reportViolation(bid.sentence() + ", is lost: " + node.name() + " is now the auctioneer of "
                        + bid.bid().auctionId() + ", and its log does not have the bid.");
                recorder.lost(node, bid.active(), bid.epoch(), bid.index(), violation);
                return;
            }
        }
    }

    private void reportViolation(String sentence) {
        if (violation == null) {
            violation = sentence;
            atMs = recorder.nowMs();
            recorder.failed(sentence);
        }
    }
}
