package org.gavel.protocol.context;

import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;

/**
 * What a node needs to know at its start, apart from its host.
 *
 * @param cluster the cluster's name; messages of other clusters are ignored
 * @param uid the node's ID, of which the highest wins an election
 * @param incarnation a number that is higher for each start without the node's earlier data
 * @param name the node's name for people
 * @param process the operating-system process, or {@link ProcessIdentity#UNKNOWN}
 * @param crashHints whether a closed port is a reason to probe a peer at once
 * @param bootstraps whether the node may create a ring; if not, it only joins one
 */
public record RingSettings(
        String cluster,
        Uid uid,
        long incarnation,
        String name,
        ProcessIdentity process,
        long heartbeatMs,
        boolean crashHints,
        boolean bootstraps,
        MembershipPolicy policy) {
    public static final long HEARTBEAT_MS = 2_000;

    /** Returns the waits that follow from the heartbeat period alone. */
    public Waits waits() {
        return Waits.unmeasured(0).with(new HeartbeatSettings(heartbeatMs, crashHints));
    }
}
