package org.gavel.protocol.discovery;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;

/** Hears what {@link Discovery} has found, and tells it what to say about this node. */
public interface DiscoveryListener {
    /**
     * Reports a ring that this node may join.
     *
     * @param member the member that has answered
     * @param manager the ring's manager, or null while it has none
     */
    void onRingFound(NodeRef member, ViewId view, NodeRef manager);

    /** Reports a node that searches for the ring whose users' data it stores. */
    void onBoundNodeFound(NodeRef node);

    /** Reports that {@link Discovery#searchers} has a new node. */
    void onSearcherFound();

    /** Returns true if this node is a member of a ring. */
    boolean isMember();

    /** Returns true if that process is in the installed view too. Members also greet each other. */
    default boolean isFellowMember(NodeRef node) {
        return false;
    }

    /** Returns the view that this node has installed, or {@link ViewId#NONE}. */
    ViewId view();

    /** Returns the manager that this node knows, or null. */
    NodeRef manager();

    /** Returns the ring whose users' data this node stores, or 0. Such a node looks for no other ring. */
    long boundTo();

    /** Returns false if a broadcast would come too soon after the last, or would ask for what this node knows. */
    default boolean isHelloDue(long sinceLastMs) {
        return true;
    }
}
