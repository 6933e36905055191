package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;

/** Records the bids that each watching client has handed to its application, in the order of delivery. */
final class Deliveries implements OperationObserver {
    /** A bid with its number in the auction's order. */
    record Ordered(long number, String bidder, long cents, boolean accepted) {
        static Ordered of(long number, ReportedOutcome outcome) {
            return new Ordered(number, outcome.name(), outcome.amountCents(), outcome.isAccepted());
        }

        String label() {
            return "#" + number + " " + bidder + " " + MoneyFormat.PLAIN.format(cents);
        }
    }

    private final Map<String, List<Ordered>> byClient = new LinkedHashMap<>();

    void watch(String client) {
        byClient.putIfAbsent(client, new ArrayList<>());
    }

    @Override
    public void onEvent(String client, AuctionEvent event) {
        if (event.kind() == EventKind.BID && byClient.containsKey(client)) {
            byClient.get(client).add(Ordered.of(event.seq(), event.outcome()));
        }
    }

    List<String> clients() {
        return List.copyOf(byClient.keySet());
    }

    List<Ordered> of(String client) {
        return byClient.get(client);
    }

    /** Returns whether there are watching clients, and all of them delivered the same bids in the same order. */
    boolean agree() {
        return byClient.values().stream().distinct().count() == 1;
    }

    /** Returns whether every watching client delivered exactly these bids, in this order. */
    boolean follow(List<LessonCluster.Bid> sent) {
        List<String> expected = sent.stream()
                .map(bid -> bid.bidder().name() + " " + bid.cents())
                .toList();
        return agree()
                && of(clients().get(0)).stream()
                        .map(bid -> bid.bidder() + " " + bid.cents())
                        .toList()
                        .equals(expected);
    }

    /** Returns whether this client watches, and has delivered at least this many bids. */
    boolean hasReached(String client, int bids) {
        return byClient.containsKey(client) && of(client).size() >= bids;
    }

    /** Returns whether every watching client has delivered at least this many bids. */
    boolean haveReached(int bids) {
        return byClient.values().stream().allMatch(delivered -> delivered.size() >= bids);
    }
}
