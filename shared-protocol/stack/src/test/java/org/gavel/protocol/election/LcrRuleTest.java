package org.gavel.protocol.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LcrRuleTest {
    /** The member has the ID 5. An empty cell means that it has sent nothing. */
    @ParameterizedTest
    @CsvSource({
        "7, true, , FORWARD",
        "3, true, , REPLACE",
        "3, false, , FORWARD",
        "7, true, 5, FORWARD",
        "3, true, 5, DISCARD",
        "7, true, 7, DISCARD",
        "6, true, 7, DISCARD",
        "5, true, 5, WIN",
        "5, true, 7, DISCARD",
        "5, false, , DISCARD"
    })
    void shouldPassOnOnlyTheHighestId(long token, boolean isCandidate, Long highestSent, LcrRule expected) {
        Uid highest = highestSent == null ? null : new Uid(highestSent);

        assertThat(LcrRule.apply(new Uid(token), new Uid(5), isCandidate, highest))
                .isEqualTo(expected);
    }
}
