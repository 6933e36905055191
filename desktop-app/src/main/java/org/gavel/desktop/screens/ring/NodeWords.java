package org.gavel.desktop.screens.ring;

import java.util.Locale;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Health;
import org.gavel.desktop.model.NodeView;

/** What is said of a node, in few words and in many. */
public final class NodeWords {
    private static final long SECONDS_FROM_MS = 10_000;

    private NodeWords() { }

    /** What stands under its name, in one or two lines. */
    public static String under(NodeView node) {
        return switch (node.health()) {
            case DEAD -> "was " + node.duty() + "\ndown " + time(node.downMs());
            case LATE -> node.duty() + "\nlast seen " + time(node.seenMsAgo());
            case SUSPECTED -> node.duty() + "\nsuspected";
            case ALIVE -> phase(node);
        };
    }

    private static String phase(NodeView node) {
        return "member".equals(node.status().phase()) ? node.duty() : node.status().phase();
    }

    /** Everything at once, for a screen reader and for the tip. */
    static String spoken(NodeView node, ClusterView view) {
        String who = node.name() + ", node ID " + node.shortUid() + ", " + node.duty();
        String inm = node.status().inm().isEmpty() ? "no manager" : "manager: " + view.nameOf(org.gavel.protocol.identity.Uid.parseHex(node.status().inm()));
        return who + ", " + health(node) + (node.health() == Health.DEAD ? "" : ", " + inm);
    }

    private static String health(NodeView node) {
        return switch (node.health()) {
            case DEAD -> "dead: " + node.why();
            case LATE -> "two heartbeats missed";
            case SUSPECTED -> "suspected by another member";
            case ALIVE -> "alive";
        };
    }

    /** '1.2 s', '45 s', '3 min'. */
    public static String time(long ms) {
        if (ms < SECONDS_FROM_MS) {
            return String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
        }
        return ms < 120_000 ? ms / 1_000 + " s" : ms / 60_000 + " min";
    }
}
