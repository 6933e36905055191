package org.gavel.protocol.client.session;

import org.gavel.protocol.identity.Uid;

/**
 * An entry that has reached a client before an earlier message.
 *
 * @param client the ID under which the auctioneer knows this process
 * @param isWaiting false once the gap has closed
 */
public record HeldBack(Uid client, long group, long index, boolean isWaiting) {}
