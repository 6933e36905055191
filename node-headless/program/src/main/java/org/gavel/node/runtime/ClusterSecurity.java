package org.gavel.node.runtime;

import org.gavel.node.client.AdmissionRefusal;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.context.NodeControl;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.seal.Admission;

/** Warns the user about an open cluster, and reacts when a secured cluster does not admit this node. */
final class ClusterSecurity {
    private final String cluster;
    private final NodeOutput output;
    private final Admission admission;
    private ServerNode node;
    private NodeControl control;
    private boolean warned;

    ClusterSecurity(String cluster, Admission admission, NodeOutput output) {
        this.cluster = cluster;
        this.output = output;
        this.admission = admission.andWhenClosed(this::onNotAdmitted);
    }

    Admission admission() {
        return admission;
    }

    /** Warns if the cluster has no passphrase although other machines can reach it. */
    void warnIfOpen(BindAddress bind) {
        if (!admission.isSealed() && !bind.isLoopback()) {
            output.onNotice("this cluster is open: anybody on this network can take part, under any name; to secure "
                    + "it, create a passphrase with 'gavel-node phrase' and use --passphrase-file");
        }
    }

    /** Must be called before the node is started. */
    void attach(ServerNode serverNode, NodeControl nodeControl) {
        node = serverNode;
        control = nodeControl;
    }

    /**
     * Stops a node without a passphrase, unless it has already joined an open ring. A node with a different passphrase
     * only warns: its own may be the right one, because anybody can claim that a cluster is secured.
     */
    private void onNotAdmitted() {
        String message = AdmissionRefusal.message(cluster, admission.isSealed());
        if (!admission.isSealed()) {
            if (node.summary().members().isEmpty()) {
                control.onRefused(message);
            }
        } else if (!warned) {
            warned = true;
            output.onNotice(message);
        }
    }
}
