package org.gavel.protocol.client;

import java.util.List;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;

/**
 * What one node of an event says about its own copy.
 *
 * <p>Each node answers a census with the state of its own copy, even if it has no ring. A computer is connected only if
 * its data is trusted, and it has stored what its leaders announced three heartbeats ago. Nodes of another version are
 * ignored, and named by their addresses. Of two nodes with one ID, the later one stops, and its computer becomes a
 * desk.
 *
 * @param computer the ID of its computer, or an empty string if it does not know that
 * @param epoch the highest epoch that it has seen in the ring
 * @param pausedMs for how long it has been unable to take part in the ring or in a sale, counted at most from its own
 *     start and from the last return of another node
 * @param upMs for how long its process has been running
 * @param profile the event's profile in the logs that it has set aside, as JSON, while it has no ring; or else null
 * @param otherVersions the addresses at which another version of Gavel has recently refused it
 */
public record CopyStatus(
        NodeInfo node,
        String computer,
        State state,
        long epoch,
        long pausedMs,
        long upMs,
        String profile,
        List<String> otherVersions) {
    /** A list that the JSON omits is empty. */
    public CopyStatus {
        otherVersions = otherVersions == null ? List.of() : List.copyOf(otherVersions);
    }

    /** The state of a copy. */
    public enum State {
        /** The node votes, and stores what it is sent. */
        CURRENT,
        /** The node is a member of the ring, but its data is doubtful. */
        DOUBTFUL,
        /** The node is no member of the ring. */
        NO_MEMBER,
        /** The node hears a leader, but has not stored that leader's entries. */
        NOT_STORING
    }

    public Uid nodeId() {
        return Uid.parseHex(node.uid());
    }

    /** Returns true if this is the node of that computer. */
    public boolean isOf(Computer listed) {
        return listed.nodes().contains(nodeId()) || listed.id().toString().equals(computer);
    }

    /** Returns the event's profile as this node has it from before it lost its ring. */
    public EventProfile lastProfile() {
        return profile == null ? EventProfile.NONE : ReplyJson.parse(profile, EventProfile::within);
    }
}
