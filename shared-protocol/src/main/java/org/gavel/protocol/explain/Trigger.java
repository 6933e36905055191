package org.gavel.protocol.explain;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.wire.FailureCause;

/** What raised the suspicion against a node that stopped responding. */
public enum Trigger {
    CLIENT(FailureCause.CLIENT_WAITING.sentence(), "a client's answer was overdue"),
    ACKNOWLEDGEMENT(FailureCause.UNACKNOWLEDGED.sentence(), "an acknowledgement was overdue"),
    TOKEN(FailureCause.TOKEN_UNACKNOWLEDGED.sentence(), "an election token went unacknowledged"),
    HEARTBEATS(FailureCause.HEARTBEATS_MISSED.sentence(), "three heartbeats were missed");

    private final String traced;
    private final String clause;

    Trigger(String traced, String clause) {
        this.traced = traced;
        this.clause = clause;
    }

    /** Returns the trigger that the earliest of the failure detector's events names, if any names one. */
    public static Optional<Trigger> of(List<TraceEvent> verdicts) {
        return verdicts.stream()
                .sorted(Comparator.comparingLong(TraceEvent::atMs))
                .flatMap(event -> Arrays.stream(values())
                        .filter(trigger -> event.sentence().contains(trigger.traced)))
                .findFirst();
    }

    /** Returns the trigger as a clause, such as "a client's answer was overdue". */
    public String clause() {
        return clause;
    }
}
