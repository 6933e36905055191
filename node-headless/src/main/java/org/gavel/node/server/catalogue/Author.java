package org.gavel.node.server.catalogue;

/**
 * Who asks for a change of the catalogue, and in which request.
 *
 * @param requestId the same in every repetition of the request, whichever manager receives it
 * @param owner the key of a user who may change only their own items; empty for an operator, and for everybody in a
 *     cluster without operators
 */
public record Author(String requestId, String owner) {}
