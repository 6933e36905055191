package org.gavel.node.verification.simulation.campaign;

import java.util.Locale;

/** What a run does to its cluster, and what it requires in return. */
public enum Mode {
    /** Faults within the failure model come and go, and the cluster must recover once they have ended. */
    FAULTS,
    /** Faults go beyond the failure model. The cluster may stop, but must neither destroy data nor hide a loss. */
    DISASTERS,
    /** A majority of the machines is healed and all other faults are permanent. That majority must keep working. */
    LIVENESS,
    /** The computers of a hosted event join, leave and fail. What they report about its protection must be true. */
    EVENTS;

    /** Returns the value of {@code simulate --mode}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
