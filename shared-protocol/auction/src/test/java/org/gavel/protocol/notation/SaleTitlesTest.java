package org.gavel.protocol.notation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaleTitlesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
        Stille-auktion-1 has just ended.|'Stille Auktion' has just ended.
        no node of 'gala-2' answers|no node of '$5 Gala' answers
        the guest's bid in gala-2 isn't known|the guest's bid in '$5 Gala' isn't known
        gala-2 waits; 'recover gala-2' continues it|'$5 Gala' waits; 'recover gala-2' continues it
        gala-21, gala-2/7 and gala-2.csv|gala-21, gala-2/7 and gala-2.csv
        """)
    void shouldReplaceIdsExceptWhereTheyAreTyped(String message, String shown) {
        assertThat(SaleTitles.replacingIds(message, Map.of("stille-auktion-1", "Stille Auktion", "gala-2", "$5 Gala")))
                .isEqualTo(shown);
    }
}
