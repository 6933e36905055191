package org.gavel.desktop.model;

import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Which auction a node serves: each ring counts its own, so that two may be called lamp-1, and their groups' numbers tell them apart.
 *
 * @param group 0 where the node does not say it
 */
public record Served(String auctionId, long group) {
    public static Served by(NodeStatus status) {
        return new Served(status.auctionId(), NodeReport.auctionGroup(status));
    }

    public boolean isThatOf(AuctionInfo info) {
        return auctionId.equals(info.auctionId()) && (group == 0 || group == info.group());
    }
}
