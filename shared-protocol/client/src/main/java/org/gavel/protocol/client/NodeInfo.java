package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;

/**
 * A node as {@code status} shows it.
 *
 * @param uid         16 hex digits
 * @param address     {@code host:port}
 * @param role        null if the sender does not say
 * @param auctionId   of its auction, or null
 * @param lastHeardMs ms since the answering node last heard it; 0 for itself
 * @param missing     true if the ring waits for it, or is about to go on without it; else null
 */
public record NodeInfo(String uid, String name, String address, @JsonAdapter(value = WordJson.class, nullSafe = false) Duty role, String auctionId, long incarnation, long lastHeardMs, Boolean missing) {
    public NodeRef ref() {
        return new NodeRef(Uid.parseHex(uid), incarnation, Address.parse(address), name, ProcessIdentity.UNKNOWN);
    }

    public boolean isMissing() {
        return Boolean.TRUE.equals(missing);
    }
}
