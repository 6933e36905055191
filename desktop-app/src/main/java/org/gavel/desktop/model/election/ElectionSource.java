package org.gavel.desktop.model.election;

import java.util.Collection;
import java.util.List;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Supplies the elections so far. A recording knows all its elections in advance, so it ignores the events that are
 * replayed.
 */
@FunctionalInterface
public interface ElectionSource {
    /** Returns the elections that have finished by this time, oldest first. */
    List<Election> until(long nowMs);

    /**
     * Returns a source for elections that are already known.
     *
     * @param all the elections, oldest first
     */
    static ElectionSource recorded(List<Election> all) {
        return nowMs ->
                all.stream().filter(election -> election.atMs() <= nowMs).toList();
    }

    /** Learns the names of nodes and auctions. */
    default void learnNames(Collection<NodeReport> reports, Market market) {}

    default void add(TraceEvent event) {}

    /** Adds the events that nodes report from before the app connected. */
    default void addPastEvents(List<TraceEvent> earlier, long nowMs) {}

    /** Discards everything that was received. */
    default void clear() {}
}
