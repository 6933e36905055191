package org.gavel.protocol.explain;

import java.util.Arrays;
import java.util.Optional;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;

/** What raised the suspicion against a node that stopped responding. */
public enum Trigger {
    CLIENT(FailureCause.CLIENT_WAITING, "a client's answer was overdue"),
    ACKNOWLEDGEMENT(FailureCause.UNACKNOWLEDGED, "an acknowledgement was overdue"),
    TOKEN(FailureCause.TOKEN_UNACKNOWLEDGED, "an election token went unacknowledged"),
    HEARTBEATS(FailureCause.HEARTBEATS_MISSED, "three heartbeats were missed");

    private final FailureCause cause;
    private final String clause;

    Trigger(FailureCause cause, String clause) {
        this.cause = cause;
        this.clause = clause;
    }

    /** Returns the trigger of a finding, which may be null. */
    public static Optional<Trigger> of(Finding finding) {
        return Arrays.stream(values())
                .filter(trigger -> finding != null && trigger.cause == finding.cause())
                .findFirst();
    }

    /** Returns the trigger as a clause, such as "a client's answer was overdue". */
    public String clause() {
        return clause;
    }
}
