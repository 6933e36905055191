package org.gavel.node.verification.modelcheck;

import java.util.Set;

/**
 * How much may happen in an election's world.
 *
 * @param crashes   at most
 * @param starters  how many nodes may start by themselves, at most
 * @param losses    messages lost, at most
 * @param early     timers that run out before they are due, at most
 * @param ordered   FIFO links; else messages of one link overtake each other
 * @param resends   resends before a successor is skipped; losses and early timers together must not exceed it, or a living one is skipped
 * @param epochsMax elections above this epoch are not followed
 */
record ElectionBounds(int crashes, int starters, int losses, int early, boolean ordered, int resends, int epochsMax) {
    /** Nothing is lost and no timer early: then no election waits for the time limit behind which it would begin anew, whoever crashes. */
    boolean isPunctual() {
        return ordered && losses == 0 && early == 0;
    }

    /** Where nothing is sent again either, every message arrives at most once. By hand that is asked instead of used ({@code worlds.ask}). */
    ElectionSubject.Hearing hearing(boolean reduced) {
        boolean once = reduced && isPunctual() && resends == 0;
        return !once ? ElectionSubject.Hearing.TWICE : Boolean.getBoolean("worlds.ask") ? ElectionSubject.Hearing.ONCE_ASKED : ElectionSubject.Hearing.ONCE;
    }

    /**
     * What decides nothing. Who began an election and how far its token has come is told to people only, apart from the limit of two rounds, which no token reaches: on its way
     * it may change its candidate only where none was seen, so once round the ring, and go round once more behind the last change. {@link ElectionWorld#sent} asks, of all messages
     * where they are searched with their hops ({@code worlds.ask}), else of the first of those that differ in them alone. A hop's message is there to be sent again.
     */
    Set<String> unseen(boolean reduced) {
        return hearing(reduced) != ElectionSubject.Hearing.ONCE ? Set.of()
                : Set.of("Token.initiator", "Token.hops", "Elected.hops", "LcrElection.initiator", "LcrElection.hopCount", "Hop.message");
    }
}
