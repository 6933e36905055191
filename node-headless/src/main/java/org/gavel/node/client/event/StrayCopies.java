package org.gavel.node.client.event;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventChange;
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

    /** Returns the change that records more such computers. The earliest give way if the names do not fit. */
    static EventChange adding(EventProfile profile, List<Computer> computers) {
        List<String> names = new ArrayList<>(
                Stream.concat(removed(profile).stream(), computers.stream().map(Computer::name))
                        .distinct()
                        .toList());
        while (String.join("\n", names).length() > EventField.REMOVED_WHILE_OFF.charsMax()) {
            names.remove(0);
        }
        return new EventChange.SetField(EventField.REMOVED_WHILE_OFF, String.join("\n", names));
    }

    public boolean isEmpty() {
        return unreached.isEmpty() && removed.isEmpty();
    }

    /** Returns the names of all these computers. */
    public List<String> names() {
        return Stream.concat(unreached.stream().map(Computer::name), removed.stream())
                .distinct()
                .toList();
    }
}
