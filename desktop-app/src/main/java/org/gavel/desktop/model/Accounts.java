package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.PlainText;

/** The accounts of all groups: the manager's, and that of each auction that has not ended. */
public record Accounts(GroupAccount ring, List<GroupAccount> auctions) {
    /** Reads the accounts from the nodes' reports. The market adds only titles, and which auctions have ended. */
    public static Accounts of(List<NodeView> nodes, PowerView power, Market market) {
        Map<Served, List<NodeView>> holders = NodeView.perAuction(nodes).stream()
                .filter(node -> !node.status().auctionId().isEmpty() && power.of(node.uid()) != NodePower.ABSENT)
                .collect(Collectors.groupingBy(node -> Served.by(node.status())));
        List<GroupAccount> auctions = new ArrayList<>();
        holders.forEach((auction, members) -> {
            Optional<AuctionInfo> info =
                    listed(market).filter(auction::isThatOf).findFirst();
            boolean isOpen = info.map(one -> !one.status().isOver() && one.status() != AuctionStatus.CLOSED)
                    .orElseGet(() ->
                            members.stream().anyMatch(node -> node.health().isLiving()));
            if (isOpen) {
                String title = info.map(AuctionInfo::title).map(PlainText::line).orElse(auction.auctionId());
                auctions.add(new AccountReader(auction, title, members, nodes, power).read());
            }
        });
        auctions.sort(Comparator.comparing(GroupAccount::auctionId).thenComparing(GroupAccount::state));
        return new Accounts(
                new AccountReader(new Served("", Links.RING_GROUP), "", nodes, nodes, power).read(),
                List.copyOf(auctions));
    }

    private static Stream<AuctionInfo> listed(Market market) {
        return Stream.concat(
                        Stream.ofNullable(market.status()).map(ClusterStatus::auctions),
                        Stream.ofNullable(market.list()).map(AuctionList::auctions))
                .filter(Objects::nonNull)
                .flatMap(List::stream);
    }

    public Optional<GroupAccount> auction(String auctionId) {
        return auctions.stream()
                .filter(one -> one.auctionId().equals(auctionId))
                .findFirst();
    }

    /** Tells the auctions of two rings apart, which may have the same ID. */
    public Optional<GroupAccount> auction(AuctionInfo info) {
        return auctions.stream()
                .filter(one -> new Served(one.auctionId(), one.group()).isThatOf(info))
                .findFirst();
    }

    /** Returns the account of this auction, or else the manager's. */
    public GroupAccount inFocus(String auctionId) {
        return auction(auctionId).orElse(ring);
    }

    /** Returns the auctions, followed by the manager's group. */
    public Stream<GroupAccount> all() {
        return Stream.concat(auctions.stream(), Stream.of(ring));
    }
}
