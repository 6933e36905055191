package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * What the ring draws of a story's step, apart from the tokens of an election.
 *
 * @param clients the names of the story's clients, in the order in which they stand beside the ring
 * @param outsiders the nodes that are not in the ring yet
 * @param entryOnItsWay the log entry that no client has acknowledged yet in this step, or 0
 * @param motion how far the messages have come, from 0 to 1
 */
public record Exchange(
        Map<Uid, String> clients, Set<Uid> outsiders, List<Transfer> transfers, long entryOnItsWay, double motion) {
    public static final Exchange NONE = new Exchange(Map.of(), Set.of(), List.of(), 0, 0);
}
