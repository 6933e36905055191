package org.gavel.protocol.seal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;

/** The filter between a host's network and its protocols. Every datagram passes through it, in both directions. */
public interface Door {
    /** The services that a host provides to its filter. */
    interface Sides {
        /**
         * Sends a datagram, or broadcasts it if {@code to} is null. The bytes are copied or sent before the call
         * returns.
         */
        void toNetwork(Address to, byte[] datagram, int length);

        /** Delivers an accepted datagram. The bytes are valid only during the call. */
        void toProtocols(Address from, byte[] datagram, int length);

        /** Returns a monotonic time in milliseconds. */
        long nowMs();

        /** Returns 64 unpredictable bits. */
        long secret();

        /** Returns the address on which this host receives. */
        Address address();

        /** Returns what this host tells a stranger about its cluster, or nothing if it is not a node. */
        default Optional<ClusterListing> listing() {
            return Optional.empty();
        }
    }

    /** Sends a datagram, or broadcasts it if {@code to} is null. */
    void send(Address to, byte[] datagram, int length);

    void onDatagram(Address from, byte[] datagram, int length);

    /**
     * Returns the verified {@link IdentityKey} of the sender of the datagram that is being delivered. It is empty in an
     * open cluster, or if the sender has no key.
     */
    default String senderKey() {
        return "";
    }

    /** Asks every node in reach which cluster it belongs to. */
    default void survey() {}

    /** Returns the clusters that have answered {@link #survey} so far, sorted by name. */
    default List<ClusterListing> surveyed() {
        return List.of();
    }

    /** Returns the IPv4 addresses from which nodes of this cluster have answered {@link #survey}. */
    default Set<Integer> respondents(String cluster) {
        return Set.of();
    }

    /** Returns the number of rejected datagrams. */
    long refused();
}
