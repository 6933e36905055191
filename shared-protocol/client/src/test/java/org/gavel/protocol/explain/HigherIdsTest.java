package org.gavel.protocol.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gavel.protocol.explain.HigherIds.Reason;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class HigherIdsTest {
    @Test
    void shouldCountTheMembersThatTheElectionHasRecorded() {
        assertThat(sentenceOfThree(Reason.UNRETURNED)).isEqualTo("3 nodes have higher IDs but did not answer.");
    }

    @Test
    void shouldNotCountOutsidersBecauseSomeMayHaveDiedWithoutATrace() {
        assertThat(sentenceOfThree(Reason.OUTSIDE_AUCTION))
                .isEqualTo("Several nodes have higher IDs but were not in this auction.");
        assertThat(sentenceOfThree(Reason.OUTSIDE_RING))
                .isEqualTo("Several nodes have higher IDs but were not in the ring.");
    }

    private static String sentenceOfThree(Reason reason) {
        return new HigherIds(Map.of(new Uid(1), reason, new Uid(2), reason, new Uid(3), reason))
                .sentence(Uid::shortForm);
    }
}
