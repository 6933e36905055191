package org.gavel.protocol.client;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.identity.Address;

/**
 * The nodes of an event that answer, whether or not they have a ring.
 *
 * @param status the ring's own account, unless no node that answers is a member
 * @param otherVersions the addresses at which another version of Gavel has answered
 */
public record Census(Optional<ClusterStatus> status, List<CopyStatus> copies, List<Address> otherVersions) {
    public Census {
        copies = List.copyOf(copies);
        otherVersions = List.copyOf(otherVersions);
    }

    /** Returns a census in which no node has spoken for itself. */
    public static Census of(ClusterStatus status) {
        return new Census(Optional.of(status), List.of(), List.of());
    }
}
