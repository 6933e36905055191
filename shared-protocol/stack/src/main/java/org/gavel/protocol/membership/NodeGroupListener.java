package org.gavel.protocol.membership;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.replication.GroupListener;
import org.gavel.protocol.wire.Trust;

/**
 * Answers the questions of a replicated group that depend only on the node, for the ring and for other groups alike.
 */
public abstract class NodeGroupListener implements GroupListener {
    private final NodeContext node;

    protected NodeGroupListener(NodeContext node) {
        this.node = node;
    }

    /** Returns the ID of this node's log of the group. */
    protected abstract long ownLogId();

    @Override
    public long graceMs(int voters) {
        return node.detector().waits(voters).promiseGraceMs();
    }

    @Override
    public boolean expectsRollbacks() {
        return node.policy().recoversByItself();
    }

    @Override
    public boolean survivesLostLog() {
        return node.policy().recoversByItself();
    }

    @Override
    public Trust trust() {
        return node.doubt().of(ownLogId());
    }

    @Override
    public void onRefilled() {
        node.doubt().onRefilled(ownLogId());
    }
}
