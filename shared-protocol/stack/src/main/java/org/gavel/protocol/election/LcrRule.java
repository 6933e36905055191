package org.gavel.protocol.election;

import org.gavel.protocol.identity.Uid;

/** What a member does with a token, by the rule of Le Lann, Chang and Roberts (design.md section 2). */
enum LcrRule {
    /** The token has a higher ID than any that this member has sent, so it is forwarded. */
    FORWARD,
    /** The token has a lower ID than this member, which has sent nothing yet. It sends its own ID instead. */
    REPLACE,
    /** This member has already sent an ID that is at least as high. */
    DISCARD,
    /** This member's own ID has been round the ring, so no member has a higher one. */
    WIN;

    /**
     * Applies the rule. The textbook compares the token with the member's own ID. Comparing it with the highest ID that
     * the member has sent is the same on FIFO links, and also makes a repeated or late token harmless.
     *
     * @param isCandidate false for a member that only passes the tokens of others on
     * @param highestSent null if this member has sent no token in this election
     */
    static LcrRule apply(Uid token, Uid self, boolean isCandidate, Uid highestSent) {
        if (token.equals(self)) {
            return self.equals(highestSent) ? WIN : DISCARD;
        }
        if (highestSent != null) {
            return token.compareTo(highestSent) > 0 ? FORWARD : DISCARD;
        }
        return isCandidate && token.compareTo(self) < 0 ? REPLACE : FORWARD;
    }
}
