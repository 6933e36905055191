package org.gavel.desktop.model.election;

import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * What the ring says about the step that is on show.
 *
 * @param headline a few words for the middle of the ring, such as "Electing a manager"; empty if no step is on show
 * @param auctionId the auction whose auctioneer is elected; empty for a manager's election
 * @param notes a few words to put after a node's role, such as "not in this auction" or "nominated"
 * @param suspect the previous leader in the step in which it is suspected; otherwise NOBODY
 * @param past whether the picture is held at an earlier instant
 * @param way the links along which the election's tokens travel; empty before the first token
 * @param exchange the messages and clients of any other story
 */
public record ElectionScene(
        String headline,
        String auctionId,
        Map<Uid, String> notes,
        Uid suspect,
        boolean past,
        Set<Leg> way,
        Exchange exchange) {
    /** The link from a node to its successor in the electing group. */
    public record Leg(Uid from, Uid to) {}

    public static final ElectionScene NONE =
            new ElectionScene("", "", Map.of(), Uid.NOBODY, false, Set.of(), Exchange.NONE);

    public boolean isShown() {
        return !headline.isEmpty();
    }

    /** Returns the note about this node, or an empty string. */
    public String note(Uid node) {
        return notes.getOrDefault(node, "");
    }
}
