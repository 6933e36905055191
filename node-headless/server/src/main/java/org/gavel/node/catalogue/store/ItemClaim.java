package org.gavel.node.catalogue.store;

/**
 * One auction's claim on an item. Two claims are the same only if all four fields are equal.
 *
 * @param clusterId the cluster instance ID in hexadecimal
 * @param requestId the random ID of the start request; clusters restored from one backup share all the other fields
 */
public record ItemClaim(String itemId, String clusterId, String auctionId, String requestId) {}
