package org.gavel.protocol.context;

/**
 * Lists the rules in which a lab and a hosted event differ (protocol.md section 8). {@link RingSettings} names one. The
 * application has the parts that need state. The package {@code replication} knows none of them.
 */
public enum MembershipPolicy {
    /** Nodes are plentiful. A silent one is evicted and replaced. */
    LAB,

    /** Each computer is one node, which votes in every group until a person removes it. */
    EVENT;

    /** Returns true if a member stays in its groups for as long as it is off, and may then have missed whole groups. */
    public boolean keepsSilentVoters() {
        return this == EVENT;
    }

    /** Returns true if all members exchange heartbeats and failure notices directly, even while there is a manager. */
    public boolean monitorsAllMembers() {
        return this == EVENT;
    }

    /**
     * Returns true if a node whose data the cluster has overruled sets all its logs aside and rejoins by itself.
     * Otherwise it leaves only the ring, or exits and leaves the decision to an operator.
     */
    public boolean recoversByItself() {
        return this == EVENT;
    }
}
