package org.gavel.node.verification.mutation;

import java.util.List;

/**
 * Everything that determines a {@link Scenario}, apart from the classes that run it.
 *
 * @param tieBreak see {@link BrokenRule#tieBreak}
 * @param leftOut the numbers of the bids to leave out, from 0
 * @param longestMs the time after which the scenario ends if nothing fails
 * @param recorded whether the result includes a recording
 */
record ScenarioInput(
        FaultScript faultScript, String tieBreak, long seed, List<Integer> leftOut, long longestMs, boolean recorded) {
    ScenarioInput {
        leftOut = List.copyOf(leftOut);
    }

    /** Returns the same input with recording turned on. */
    ScenarioInput recorded(long endMs) {
        return new ScenarioInput(faultScript, tieBreak, seed, leftOut, endMs, true);
    }
}
