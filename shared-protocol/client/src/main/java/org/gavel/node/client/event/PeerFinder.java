package org.gavel.node.client.event;

import java.util.Optional;

/**
 * Decides whether a computer with several networks must move its nodes to reach the event's other computers. Once it
 * has met them, it moves only back to that network, so it does not follow a computer that has lost its cable.
 */
final class PeerFinder {
    /** The interface on which this computer's nodes were together with others, or null. */
    private String metOn;

    /** Returns the name of the interface to move to, if any. */
    Optional<String> move(Networks.Survey location) {
        if (location.own().isEmpty()) {
            return Optional.empty();
        }
        if (location.own().size() == 1 && location.others().containsAll(location.own())) {
            metOn = metOn == null ? location.own().get(0) : metOn;
            return Optional.empty();
        }
        return location.others().stream()
                .filter(name -> metOn == null || name.equals(metOn))
                .findFirst();
    }
}
