package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.heartbeat.Suspicion.Evidence;
import org.gavel.protocol.heartbeat.SuspicionFacts.Grounds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspicionFactsTest {
    /** There are four voters. An empty last cell means that the peer may be alive. */
    @ParameterizedTest
    @CsvSource({
        "SILENCE, true, false, false, 0, false, EXITED",
        "CRASH, false, true, false, 0, false, CRASH_NOTICED",
        "CRASH, false, false, true, 0, false, CRASH_UNANSWERED",
        "CRASH, false, false, false, 4, true,",
        "OVERDUE, false, true, true, 2, false,",
        "OVERDUE, false, false, true, 3, false, MAJORITY",
        "OVERDUE, false, false, true, 1, true, ALONE",
        "SILENCE, false, false, true, 3, false,",
        "SILENCE, false, false, true, 1, true, ALONE"
    })
    void shouldDecideFromTheEvidenceAlone(
            Evidence evidence,
            boolean hasExited,
            boolean isCrashNoticed,
            boolean isRoundUnanswered,
            long votes,
            boolean mayDecideAlone,
            Grounds expected) {
        SuspicionFacts facts =
                new SuspicionFacts(evidence, hasExited, isCrashNoticed, isRoundUnanswered, votes, 4, mayDecideAlone);

        assertThat(facts.grounds().orElse(null)).isEqualTo(expected);
    }
}
