package org.gavel.protocol.wire;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gavel.protocol.identity.Uid;

/**
 * What the winning token of an election has collected (protocol.md section 6).
 *
 * @param cause its ages count back from the event that holds this record
 */
public record ElectionRecord(ElectionCause cause, Map<Uid, Part> parts) {
    /** A member's part in an election. The token has skipped all but the first two. Tokens carry the ordinals. */
    public enum Part {
        CANDIDATE,
        RELAY,
        /** Its predecessor had declared it dead. */
        DEAD,
        /** It did not acknowledge a token. */
        SILENT,
        /** It refused a token, because it had a newer view or had been resumed. */
        AHEAD
    }

    /** Why a member has discarded a token. Only that member's trace event says so. */
    public enum Discard {
        OWN_ID_HIGHER,
        CANDIDATE_DEAD,
        SUPERSEDED
    }

    /** Returns false if the JSON from which this record was read lacks a field, or names an unknown constant. */
    public boolean isComplete() {
        return cause != null
                && cause.kind() != null
                && cause.former() != null
                && cause.witness() != null
                && parts != null
                && parts.values().stream().allMatch(Objects::nonNull);
    }

    /** Returns the members that had this part. */
    public List<Uid> members(Part part) {
        return parts.keySet().stream().filter(uid -> parts.get(uid) == part).toList();
    }
}
