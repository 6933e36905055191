package org.gavel.protocol.client;

import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;

/**
 * A node as {@code status} shows it.
 *
 * @param uid         16 hex digits
 * @param address     {@code host:port}
 * @param role        idle, inm, active or follower
 * @param auctionId   of its auction, or null
 * @param lastHeardMs ms since the answering node last heard it; 0 for itself
 * @param missing     true if the ring waits for it, or is about to go on without it; else null
 */
public record NodeInfo(String uid, String name, String address, String role, String auctionId, long incarnation, long lastHeardMs, Boolean missing) {
    /** One that is here. */
    public NodeInfo(String uid, String name, String address, String role, String auctionId, long incarnation, long lastHeardMs) {
        this(uid, name, address, role, auctionId, incarnation, lastHeardMs, null);
    }

    public NodeRef ref() {
        return new NodeRef(Uid.parseHex(uid), incarnation, Address.parse(address), name, ProcessIdentity.UNKNOWN);
    }

    public boolean isMissing() {
        return Boolean.TRUE.equals(missing);
    }
}
