package org.gavel.node.verification.simulation;

import java.util.List;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.auction.Item;

/**
 * What a simulated world is made of.
 *
 * @param cluster        name
 * @param heartbeatMs    period of heartbeats
 * @param founders       members that the ring must have had before auctions start; above half of all nodes, or a partition may found twice
 * @param extendWindowMs soft close, 0 is off
 * @param items          what each node brings along
 * @param lasting        whether nodes keep what they know on a disk; else it ends with their process
 * @param recentEvents   traces and faults kept for {@link World#recentEvents}; 0 is fastest
 * @param eventTitle the title of a hosted event, whose nodes serve several auctions each; null for any other cluster
 */
public record WorldSettings(String cluster, long heartbeatMs, int founders, long extendWindowMs, List<Item> items, boolean lasting,
                            int recentEvents, String eventTitle) {
    /** Production's defaults, the dozen sample items, 400 recent events. */
    public static final WorldSettings DEFAULTS = new WorldSettings("lab", NodeSettings.HEARTBEAT_MS, NodeSettings.FOUNDERS, 0, ItemCatalogue.samples().items(), false, 400, null);

    public WorldSettings {
        items = List.copyOf(items);
    }

    public WorldSettings withFounders(int count) {
        return new WorldSettings(cluster, heartbeatMs, count, extendWindowMs, items, lasting, recentEvents, eventTitle);
    }

    public WorldSettings withExtendWindowMs(long ms) {
        return new WorldSettings(cluster, heartbeatMs, founders, ms, items, lasting, recentEvents, eventTitle);
    }

    public WorldSettings withItems(List<Item> others) {
        return new WorldSettings(cluster, heartbeatMs, founders, extendWindowMs, others, lasting, recentEvents, eventTitle);
    }

    public WorldSettings withRecentEvents(int count) {
        return new WorldSettings(cluster, heartbeatMs, founders, extendWindowMs, items, lasting, count, eventTitle);
    }

    public WorldSettings withLasting(boolean onDisk) {
        return new WorldSettings(cluster, heartbeatMs, founders, extendWindowMs, items, onDisk, recentEvents, eventTitle);
    }

    /** Returns the settings of a hosted event. */
    public WorldSettings asEvent() {
        return new WorldSettings(cluster, heartbeatMs, founders, extendWindowMs, items, lasting, recentEvents, "Fair");
    }
}
