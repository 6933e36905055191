package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * The nodes that serve one auction.
 *
 * @param auctionId  such as lamp-3
 * @param members    in ring order, dead ones that served it last included
 * @param active     NOBODY while none is known
 * @param electing   its members elect a new active
 * @param followers  living ones, as the active counts them
 * @param notice     what keeps it from committing, or empty
 * @param priceCents present price; -1 while unknown
 * @param bids       accepted so far
 */
public record GroupView(String auctionId, List<Uid> members, Uid active, boolean electing, int followers, String notice, long priceCents, long bids) {
    public GroupView {
        members = List.copyOf(members);
    }

    /** Counts the living nodes that the auctioneer reaches, or else those that call themselves followers. */
    static int followersOf(NodeView auctioneer, List<NodeView> members) {
        NodeStatus.LogReport log = auctioneer == null || auctioneer.status().details() == null ? null : auctioneer.status().details().auctionLog();
        return (int) members.stream().filter(node -> node.health().isLiving() && node != auctioneer).filter(node -> log == null ? node.role() == Role.FOLLOWER
                : log.holders().stream().anyMatch(holder -> holder.up() && holder.uid().equals(node.status().uid()))).count();
    }

    /** Returns the auctioneer's notice, or says that two lead one epoch, which must never happen. */
    static String noticeOf(List<NodeView> auctioneers) {
        Optional<NodeStatus.LogStatus> log = auctioneers.stream().findFirst().map(node -> node.status().auction());
        return auctioneers.size() < 2 ? log.map(NodeStatus.LogStatus::notice).orElse("") : auctioneers.stream().map(NodeView::name).collect(Collectors.joining(" and "))
                + " each claim to be its auctioneer in epoch " + log.map(NodeStatus.LogStatus::epoch).orElse(0L);
    }
}
