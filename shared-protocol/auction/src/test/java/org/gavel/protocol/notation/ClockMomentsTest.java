package org.gavel.protocol.notation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests closing times as people write them, on a Saturday at six in the evening. */
class ClockMomentsTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-26T18:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "21:30|2026-12-26T21:30",
                "21.30|2026-12-26T21:30",
                "21h30|2026-12-26T21:30",
                "21.30 Uhr|2026-12-26T21:30",
                "9:30pm|2026-12-26T21:30",
                "9 P.M.|2026-12-26T21:00",
                "at 21:30:15|2026-12-26T21:30:15",
                "midnight|2026-12-27T00:00",
                "00:30|2026-12-27T00:30",
                "1:15|2026-12-27T01:15",
                "tomorrow 0:30|2026-12-27T00:30",
                "tomorrow at noon|2026-12-27T12:00",
                "Friday 21:30|2027-01-01T21:30",
                "Sat 2 Jan 21:30|2027-01-02T21:30",
                "January 2nd, 2027, 9:30 pm|2027-01-02T21:30",
                "2.1.2027 21.30|2027-01-02T21:30",
                "2.1. 21:30|2027-01-02T21:30",
                "12/31/26 11pm|2026-12-31T23:00",
                "31/12 23:00|2026-12-31T23:00",
                "2027-01-02T09:30|2027-01-02T09:30",
                "2027-01-02 10:30|2027-01-02T10:30"
            })
    void shouldReadWhatHasOneMeaning(String text, String expected) {
        assertThat(Instant.ofEpochMilli(ClockTimes.atMs(text, NOW))
                        .atZone(NOW.getZone())
                        .toLocalDateTime())
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "17:30|has passed",
                "06:30|tomorrow 06:30",
                "today 0:30|has passed",
                "25 December 21:30|has passed",
                "9:30|morning or evening",
                "tomorrow 9:30|morning or evening",
                "1/2/2027 21:30|two days",
                "Monday 2 Jan 21:30|wrong day of the week",
                "31 February 21:30|is not a day",
                "25:00|not a time of day",
                "21|not a time of day",
                "soon|not a time of day",
                "''|not a time of day"
            })
    void shouldNeverGuess(String text, String message) {
        assertThatThrownBy(() -> ClockTimes.atMs(text, NOW))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
