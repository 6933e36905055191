package org.gavel.protocol.membership;

import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/**
 * Says where a message came from.
 *
 * @param node the sender as the view lists it, or a nameless reference if it is not a member
 * @param address the source address of the datagram, which differs from the view's if the sender has moved
 */
public record Origin(NodeRef node, Address address, long group) {
    public PeerId peer() {
        return node.peer();
    }
}
