package org.gavel.node.client.event;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * The computers that may still hold the guests' names after an erasure.
 *
 * @param unreached the event's computers on which some node has not confirmed the erasure
 * @param removed the names of those that were removed while they were off
 */
public record StrayCopies(List<Computer> unreached, List<String> removed) {
    /** Finds the computers that an erasure has missed. */
    public static StrayCopies after(Erasure erasure, EventProfile profile) {
        List<Uid> confirmed = erasure.confirmed().stream()
                .map(node -> Uid.parseHex(node.uid()))
                .toList();
        return new StrayCopies(
                profile.computers().stream()
                        .filter(one -> !confirmed.containsAll(one.nodes()))
                        .toList(),
                removed(profile));
    }

    /** Returns the names of the computers that were removed while they were off. */
    public static List<String> removed(EventProfile profile) {
        return profile.get(EventField.REMOVED_WHILE_OFF).lines().toList();
    }

    /** Returns the names of all these computers. */
    public List<String> names() {
        return Stream.concat(unreached.stream().map(Computer::name), removed.stream())
                .distinct()
                .toList();
    }
}
