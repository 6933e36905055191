package org.gavel.protocol.wire;

import org.gavel.protocol.identity.NodeRef;

/**
 * A replica whose promises and acknowledgements count towards a quorum.
 *
 * @param node the incarnation of the node that has the replica
 * @param logId a random number that is stored with the log, so that a node without that log is another acceptor
 */
public record Acceptor(NodeRef node, long logId) {}
