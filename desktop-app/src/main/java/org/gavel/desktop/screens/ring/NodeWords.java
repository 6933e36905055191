package org.gavel.desktop.screens.ring;

import java.util.Locale;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.faults.Spares;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.identity.Uid;

/** Describes a node and its times in words. */
public final class NodeWords {
    private static final long TENTHS_BELOW_MS = 10_000;
    private static final long SECONDS_BELOW_MS = 120_000;

    private NodeWords() {}

    /** Returns the description for a screen reader and for the tooltip. */
    static String spoken(NodeView node, Kind kind, ClusterView view) {
        String who = node.name() + ", node ID " + node.shortUid() + ", " + node.duty();
        String inm = node.status().inm();
        String manager = inm.isEmpty() ? ", no manager" : ", manager: " + view.nameOf(Uid.parseHex(inm));
        return who
                + switch (kind) {
                    case CRASHED -> node.why().isEmpty() ? ", dead" : ", dead: " + node.why();
                    case OFF -> ", switched off";
                    case STARTING -> ", starting";
                    case UNKNOWN -> ", state unknown";
                    case SUSPECTED ->
                        (node.health() == NodeHealth.LATE ? ", two heartbeats missed" : ", suspected by another member")
                                + manager;
                    case CANDIDATE -> ", candidate" + manager;
                    case FOLLOWER ->
                        (Spares.includes(node, view) ? ", a spare without a vote" : "") + ", alive" + manager;
                    default -> ", alive" + manager;
                };
    }

    /** Returns a duration such as "1.2 s", "45 s" or "3 min". */
    public static String time(long ms) {
        return ms < TENTHS_BELOW_MS ? String.format(Locale.ROOT, "%.1f s", ms / 1_000.0) : roughTime(ms);
    }

    /** Returns a duration in whole seconds or minutes. */
    public static String roughTime(long ms) {
        return ms < SECONDS_BELOW_MS ? ms / 1_000 + " s" : ms / 60_000 + " min";
    }
}
