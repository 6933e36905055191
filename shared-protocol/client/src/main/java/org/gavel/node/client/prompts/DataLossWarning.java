package org.gavel.node.client.prompts;

import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.money.Money;

/**
 * Builds the warnings that the terminal and the desktop app show before {@code release} and {@code forget}. They say
 * what the reachable replicas hold and what may be lost.
 */
public final class DataLossWarning {
    private DataLossWarning() {}

    /**
     * Returns the warning for {@code release}. The auctions come from the cluster's status, and are empty without one.
     */
    public static String beforeRelease(String item, List<AuctionInfo> auctions) {
        return auctions.stream()
                .filter(a -> a.standsStill() && a.itemId().equals(item))
                .findFirst()
                .map(DataLossWarning::beforeRelease)
                .orElse("If a node of the old auction of " + item
                        + " comes back, the item may be sold twice. The bids of the old auction will be void.");
    }

    private static String beforeRelease(AuctionInfo auction) {
        List<String> missing = auction.nodes().copies().missing();
        boolean one = missing.size() == 1;
        return notice(auction) + knownBids(auction) + auction.auctionId() + " and all its bids will be void. If "
                + named(missing) + (one ? " is" : " are")
                + " still running but unreachable, the item may already have been sold there, and would be sold twice.";
    }

    /** Returns the warning for {@code forget} of the node with this name. */
    public static String beforeForget(String node, List<AuctionInfo> auctions) {
        String general = "If " + node
                + " is still running or comes back, data that no other node has may be lost: membership changes, auction starts and results.";
        return general + copiesAwaited(node, auctions);
    }

    /** Describes the auctions that wait for this node's replica. The text is empty or begins with a space. */
    public static String copiesAwaited(String node, List<AuctionInfo> auctions) {
        return auctions.stream()
                .filter(a -> a.standsStill() && a.nodes().copies().missing().contains(node))
                .map(a -> " " + notice(a) + knownBids(a) + "The auction is waiting for the replica on " + node
                        + ", which may be lost with that node.")
                .collect(Collectors.joining());
    }

    private static String notice(AuctionInfo auction) {
        return auction.notice() + ". ";
    }

    private static String knownBids(AuctionInfo auction) {
        if (auction.nodes().copies().here() == 0 && !auction.isReported()) {
            return "The reachable nodes do not know its bids. ";
        }
        String unconfirmed = auction.unconfirmedSentence("");
        if (auction.bidding().bids() == 0 && !unconfirmed.isEmpty()) {
            return unconfirmed + " There may be later ones. ";
        }
        String bids = auction.bidding().bids() == 0
                ? "no bid"
                : auction.bidding().bids() == 1
                        ? "1 bid, " + highest(auction)
                        : auction.bidding().bids() + " bids, the highest " + highest(auction);
        return "The reachable replicas hold " + bids
                + (unconfirmed.isEmpty() ? "; there" : ". " + unconfirmed + " There") + " may be later ones. ";
    }

    private static String highest(AuctionInfo auction) {
        return Money.format(auction.bidding().priceCents())
                + (auction.bidding().leader() == null
                        ? ""
                        : " by " + auction.bidding().leader());
    }

    private static String named(List<String> names) {
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " or " + names.get(names.size() - 1);
    }
}
