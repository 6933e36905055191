package org.gavel.protocol.heartbeat;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.FailureCause;

/**
 * A verdict of this node.
 *
 * @param crashed whether it rests on more than silence
 * @param exited whether the process is known to have exited, even if its successor may resume the incarnation
 * @param reason the cause and the findings, for people
 * @param suspectedMs when the suspicion was first reported, by this node's monotonic clock
 */
public record Death(
        NodeRef node, FailureCause cause, boolean crashed, boolean exited, String reason, long suspectedMs) {}
