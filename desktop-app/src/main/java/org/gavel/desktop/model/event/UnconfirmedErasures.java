package org.gavel.desktop.model.event;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;

/**
 * Remembers which computers have not confirmed this window's latest erasure of names. The ledger cannot tell that,
 * because it loses the names before the nodes have rewritten their logs.
 */
public final class UnconfirmedErasures {
    private final Map<String, List<Uid>> computersByEvent = new HashMap<>();

    /** Records that just these computers of the event have yet to confirm. */
    public void set(String eventName, List<Computer> computers) {
        computersByEvent.put(eventName, computers.stream().map(Computer::id).toList());
    }

    /** Returns the event's computers that are off or have not confirmed, and so may have the names on their disks. */
    public List<Computer> mayHaveNames(EventStatus event) {
        List<Uid> ids = Stream.concat(
                        event.computersOff().stream().map(Computer::id),
                        computersByEvent.getOrDefault(event.local().name(), List.of()).stream())
                .toList();
        return event.profile().computers().stream()
                .filter(computer -> ids.contains(computer.id()))
                .toList();
    }
}
