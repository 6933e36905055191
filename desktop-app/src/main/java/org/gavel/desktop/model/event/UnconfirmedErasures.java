package org.gavel.desktop.model.event;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.protocol.web.Computer;

/**
 * Remembers which computers have not confirmed this window's latest erasure of names. The ledger cannot tell that,
 * because it loses the names before the nodes have rewritten their logs.
 */
public final class UnconfirmedErasures {
    private final Map<String, Predicate<Computer>> unconfirmedByEvent = new HashMap<>();

    /** Records that no computer of the event has confirmed yet, which stays so if the erasure fails. */
    public void begin(String eventName) {
        unconfirmedByEvent.put(eventName, computer -> true);
    }

    /** Records that all computers but these have confirmed. */
    public void finish(String eventName, List<Computer> unreached) {
        unconfirmedByEvent.put(eventName, isOneOf(unreached));
    }

    /** Returns the event's computers that are off or have not confirmed, and so may have the names on their disks. */
    public List<Computer> mayHaveNames(EventStatus event) {
        Predicate<Computer> unconfirmed =
                unconfirmedByEvent.getOrDefault(event.local().name(), computer -> false);
        return event.profile().computers().stream()
                .filter(unconfirmed.or(isOneOf(event.computersOff())))
                .toList();
    }

    private static Predicate<Computer> isOneOf(List<Computer> computers) {
        return computer -> computers.stream().map(Computer::id).anyMatch(computer.id()::equals);
    }
}
