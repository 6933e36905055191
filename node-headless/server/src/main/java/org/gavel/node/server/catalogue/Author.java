package org.gavel.node.server.catalogue;

import org.gavel.protocol.identity.Uid;

/**
 * Who asks for a change of the catalogue, and in which request.
 *
 * @param requestId the same in every repetition of the request, whichever manager receives it
 * @param owner the key of a user who may change only their own items; empty for an operator, and for everybody in a
 *     cluster without operators
 * @param client the user's ID
 */
public record Author(String requestId, String owner, Uid client) {
    /** Returns how the catalogue remembers who has added an item, and may therefore see its reserve. */
    public String seller() {
        return owner.isEmpty() ? client.toString() : owner;
    }
}
