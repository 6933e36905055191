package org.gavel.node.server.state;

import com.google.gson.JsonArray;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The nodes that have left the ring with users' data on their disks, which an erasure of names cannot reach. */
public final class FormerMembers {
    static final String FIELD = "formerMembers";

    /** A whole ring may have left. Beyond that, the nodes that left first are dropped. */
    private static final int KEPT_MAX = RingView.MEMBERS_MAX;

    private final List<NodeRef> nodes = new ArrayList<>();

    /** Adds the nodes with a data folder that the next view lacks. */
    void addLeavers(RingView before, RingView next) {
        before.nodes().stream()
                .filter(node ->
                        node.process().isLasting() && next.member(node.uid()).isEmpty())
                .forEach(nodes::add);
        nodes.subList(0, Math.max(0, nodes.size() - KEPT_MAX)).clear();
    }

    /** Drops the nodes that are members again, because they carry out the ring's erasures. */
    void removeMembers(RingView view) {
        nodes.removeIf(node -> view.member(node.uid()).isPresent());
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    public JsonArray toJson() {
        return Json.array(nodes, NodeJson::write);
    }

    /** Reads a snapshot, and returns the action that installs it. */
    Runnable read(JsonFields snapshot) throws MalformedException {
        List<NodeRef> read = snapshot.list(FIELD, KEPT_MAX, NodeJson::readNode);
        return () -> {
            nodes.clear();
            nodes.addAll(read);
        };
    }
}
