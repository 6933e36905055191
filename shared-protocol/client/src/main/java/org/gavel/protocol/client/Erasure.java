package org.gavel.protocol.client;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;

/**
 * The result of erasing names.
 *
 * @param confirmed the members that have reported that their logs are rewritten
 * @param unconfirmed the members that did not report it in time
 * @param departed the nodes that left the ring with the names on their disks, and erase them only if they rejoin
 */
public record Erasure(List<NodeInfo> confirmed, List<NodeInfo> unconfirmed, List<NodeRef> departed) {
    /** Tells the organiser what the guests will notice. */
    public static final String SIGNED_OUT = "All phones are signed out, and the guests' codes no longer work.";

    /** Returns true if no node is known that may still have the names. */
    public boolean isComplete() {
        return unconfirmed.isEmpty() && departed.isEmpty();
    }
}
