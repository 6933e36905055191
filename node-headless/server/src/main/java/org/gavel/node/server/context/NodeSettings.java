package org.gavel.node.server.context;

import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.context.RingSettings;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;

/**
 * What a server node is told at its start, apart from its host (address, card, port) and its items.
 *
 * @param cluster         name; messages of other clusters are ignored
 * @param uid             of this server
 * @param incarnation     of this start
 * @param name            for people
 * @param process         operating-system process, or UNKNOWN
 * @param heartbeatMs     period of heartbeats, default 2,000
 * @param minFollowers    2 or 3: fewest followers that an auction may start with, default 2
 * @param founders        members that the ring must have had before auctions start, default 3
 * @param extendWindowMs  soft close; 0 is off
 * @param allowFaults     accept injected faults
 * @param crashHints      use port-unreachable as a reason to verify at once
 * @param bootstraps      whether the node may create a ring; if not, it only joins one
 * @param eventTitle      the title under which a hosted event is listed on the network, or null
 * @param fixedVoters     whether every node votes in every group until a person removes it, as in a hosted event
 */
public record NodeSettings(String cluster, Uid uid, long incarnation, String name, ProcessIdentity process, long heartbeatMs,
                           int minFollowers, int founders, long extendWindowMs, boolean allowFaults, boolean crashHints,
                           boolean bootstraps, String eventTitle, boolean fixedVoters) {
    public static final long HEARTBEAT_MS = RingSettings.HEARTBEAT_MS;
    public static final int MIN_FOLLOWERS = 2;
    public static final int FOUNDERS = 3;

    /** Returns the settings that the protocol stack needs. */
    public RingSettings ring() {
        return new RingSettings(cluster, uid, incarnation, name, process, heartbeatMs, crashHints, bootstraps, policy());
    }

    public MembershipPolicy policy() {
        return fixedVoters ? MembershipPolicy.EVENT : MembershipPolicy.LAB;
    }
}
