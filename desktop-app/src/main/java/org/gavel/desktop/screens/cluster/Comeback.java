package org.gavel.desktop.screens.cluster;

import java.util.List;
import org.gavel.desktop.model.NodeView;
import org.gavel.node.runtime.supervisor.RestartPolicy;
import org.gavel.node.text.Durations;

/** When a node that is killed or shut down returns, if its machine restarts nodes. */
enum Comeback {
    AFTER_ELECTION,
    ON_REQUEST,
    AT_ONCE;

    /** A node returns after this time even if the app has closed meanwhile. */
    static final long DOWN_MS_MAX = 600_000;

    /** Returns the choices for this node, the default first. Only a leader's absence causes an election. */
    static List<Comeback> choices(NodeView node) {
        return node.role().leads() ? List.of(values()) : List.of(AT_ONCE, ON_REQUEST);
    }

    String sentence() {
        return switch (this) {
            case AFTER_ELECTION -> "Restart it once this app has shown the election";
            case ON_REQUEST -> "Keep it down until Restart, for " + Durations.brief(DOWN_MS_MAX) + " at most";
            case AT_ONCE -> "Let its machine restart it after " + Durations.brief(RestartPolicy.DELAY_MS);
        };
    }
}
