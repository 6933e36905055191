package org.gavel.protocol.client.status;

/**
 * A node that a user has killed and keeps down. Its supervisor restarts it on request.
 *
 * @param address where that supervisor listens
 * @param forMs the time until it restarts by itself
 */
public record KeptDownNode(String uid, String name, String address, long forMs) {}
