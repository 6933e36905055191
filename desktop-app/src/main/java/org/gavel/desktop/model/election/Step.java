package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/**
 * One captioned step of an election.
 *
 * @param key identifies the step when its script is rewritten because more events have arrived
 * @param stage the stage that it belongs to
 * @param caption what happens
 * @param durationMs how long it is shown at normal speed
 * @param atMs when it happened, on the feed's clock
 * @param events the trace events that it shows
 * @param flights the messages that are on their way
 * @param cast the parts that the nodes play
 */
public record Step(
        String key,
        Stage stage,
        Caption caption,
        long durationMs,
        long atMs,
        List<TraceEvent> events,
        List<Flight> flights,
        Cast cast) {
    /** Says what happens in a step, and why. */
    public record Caption(String headline, String detail) {}

    /**
     * The parts that the nodes play in a step.
     *
     * @param candidates the nodes that can still be elected, or whose defeat is not yet announced
     * @param notes a few words about single nodes, such as "nominated"
     * @param tokens what has become of each token so far, highest ID first
     */
    public record Cast(Set<Uid> candidates, Map<Uid, String> notes, List<TokenState> tokens) {
        public static final Cast NONE = new Cast(Set.of(), Map.of(), List.of());
    }

    /**
     * Where a candidate's token is.
     *
     * @param candidate whose ID it carries
     * @param fate PASSED while it is on its way
     * @param place the node that it travels to, or where it ended
     */
    public record TokenState(Uid candidate, Flight.Fate fate, Uid place, String why) {}
}
