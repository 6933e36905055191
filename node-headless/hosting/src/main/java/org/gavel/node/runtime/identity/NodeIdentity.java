package org.gavel.node.runtime.identity;

import java.security.SecureRandom;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;

/**
 * Manages a node's unique ID (UID). The ID is given with {@code --uid} or chosen at random on the first start, and it
 * survives restarts in the node's data folder. The incarnation tells the starts of one node apart.
 *
 * @param uid the node ID
 * @param incarnation grows with every start, even if the clock was set back
 * @param folderId distinguishes this node's data folder from all others; 0 without a data folder
 */
public record NodeIdentity(Uid uid, long incarnation, long folderId) {
    /** Returns a random ID. It is never 0, which means "nobody". */
    public static Uid randomUid() {
        return new Uid(new SecureRandom().nextLong() | 1);
    }

    /** Returns a random ID whose default name is the one for this node of this machine. */
    public static Uid randomUid(int ipv4, int number) {
        String name = NodeNames.forMachine(ipv4, number);
        return new SecureRandom()
                .longs()
                .mapToObj(bits -> new Uid(bits | 1))
                .filter(uid -> NodeNames.of(uid).equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the identity of a node without a data folder. The requested ID may be null. */
    public static NodeIdentity temporary(Uid requested, Uid random, long nowMs) {
        return new NodeIdentity(requested == null ? random : requested, nowMs, 0);
    }

    /** Returns the identity for the first start in a data folder. The requested ID may be null. */
    public static NodeIdentity first(Uid requested, Uid random, long nowMs) {
        return new NodeIdentity(requested == null ? random : requested, nowMs, random.value());
    }

    /** Returns the identity for the next start in the same data folder. A folder without an ID receives one. */
    public NodeIdentity restarted(Uid random, long nowMs) {
        return new NodeIdentity(uid, Math.max(incarnation + 1, nowMs), folderId == 0 ? random.value() : folderId);
    }
}
