package org.gavel.node.verification.linearizability;

import java.util.List;

/**
 * The first contradiction in a history, with the surrounding operations, prepared for display.
 *
 * @param sentence what is impossible and why, in auction terms
 * @param bars the operations, ordered by call time
 * @param columns the number of points in time at which one of them is called or answered
 */
public record Contradiction(String sentence, List<Bar> bars, int columns) {
    /** The part that an operation plays in the contradiction. */
    public enum Role {
        /** Its answer cannot be correct. */
        IMPOSSIBLE,
        /** Its answer is contradicted by the impossible one. */
        AGAINST,
        /** It is not involved, but happened at about the same time. */
        AROUND
    }

    /**
     * One operation, from its call to its answer.
     *
     * @param role the part it plays in the contradiction
     * @param client the caller, as named in the history
     * @param row the process, whose operations never overlap
     * @param asked the request, such as 'bid 15.00'
     * @param told the answer, such as 'accepted' or 'no answer yet'
     * @param from the column of the call
     * @param to the column of the answer, or {@link Contradiction#columns} if there is none
     * @param lines the location of call and answer, such as 'lines 41 and 49'
     * @param answered whether it had been answered when the contradiction was complete
     * @param times the times of call and answer, or empty
     * @param place its position, from 1, in the order that explains all earlier answers; 0 if it has none
     */
    public record Bar(
            Role role,
            String client,
            String row,
            String asked,
            String told,
            int from,
            int to,
            String lines,
            boolean answered,
            String times,
            int place) {}
}
