package org.gavel.protocol.notation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    private static final long DAYS_30 = 30L * 86_400_000;

    private static long parse(String text) {
        return TimeSpans.parse(text, 0, DAYS_30);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "500ms|500",
                "60s|60000",
                "2m|120000",
                "1h|3600000",
                "0s|0",
                "0|0",
                "00:00|0",
                "2 min|120000",
                "2 Min.|120000",
                "90 sec|90000",
                "90 seconds|90000",
                " 5 m |300000",
                "5\u00a0min|300000",
                "1h30|5400000",
                "1h30m|5400000",
                "1h 30m|5400000",
                "1 hour 30 minutes|5400000",
                "2m30|150000",
                "1d12|129600000",
                "1h 30m 5s|5405000",
                "1.5h|5400000",
                "1,5 h|5400000",
                "0.25 h|900000",
                "00:02:00|120000",
                "1:30:00|5400000",
                "1:30 h|5400000",
                "1:30 min|90000",
                "7d|604800000",
                "7 days|604800000",
                "2 weeks|1209600000",
                "\u0662 min|120000",
                "\uff12\uff4d|120000"
            })
    void shouldReadWhatHasOneMeaning(String text, long ms) {
        assertThat(parse(text)).isEqualTo(ms);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5|5s or 5m",
                "90|90s or 90m",
                "500|500ms or 500s",
                "99999999999999999999|ms or",
                "2:00|2m or 2h",
                "1:30|1m30s or 1h30m",
                "0:45|45s or 45m"
            })
    void shouldRefuseWhatHasTwoMeaningsAndOfferBoth(String text, String both) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "' can mean")
                .hasMessageContaining(both);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "soon",
                "m",
                "-5m",
                "5 lamps",
                "30m 1h",
                "1h 1h",
                "1.5h 30m",
                "1h30:00",
                "2:75",
                "1:2:3",
                "5m!",
                "1s500",
                "1.234h",
                "until 20:30",
                "2:00 d"
            })
    void shouldRefuseTheRestWithWhatToType(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a duration; write it like");
    }

    @Test
    void shouldKeepTheLimits() {
        assertThatThrownBy(() -> TimeSpans.parse("0s", 1, DAYS_30)).hasMessageContaining("too short");
        assertThatThrownBy(() -> parse("99999999999999999999h")).hasMessageContaining("longer than 30 days");
        assertThatThrownBy(() -> parse("31d")).hasMessageContaining("longer than 30 days");
        assertThat(parse("30d")).isEqualTo(DAYS_30);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-05-08T19:00Z|until 20:30|5400000",
                "2026-05-08T19:00:30Z|until 20:30|5370000",
                "2026-05-08T19:00Z|Until 20.30|5400000",
                "2026-05-08T19:00Z|until 20h30|5400000",
                "2026-05-08T19:00Z|till 20h|3600000",
                "2026-05-08T19:00Z|until 8:30 pm|5400000",
                "2026-05-08T19:00Z|until 8pm|3600000",
                "2026-05-08T19:00Z|until 8 p.m.|3600000",
                "2026-05-08T19:00Z|until 8:30 am|48600000",
                "2026-05-08T19:00Z|until 08:30|48600000",
                "2026-05-08T19:00Z|until \u0662\u0660:\u0663\u0660|5400000",
                // These times cross midnight or are a whole day away.
                "2026-05-08T23:30Z|until 0:15|2700000",
                "2026-05-08T23:30Z|until 24:00|1800000",
                "2026-05-08T23:30Z|until 12:15 am|2700000",
                "2026-05-08T20:30Z|until 20:30|86400000",
                // The morning comes first on both the 12-hour and the 24-hour clock.
                "2026-05-08T08:00Z|until 9:30|5400000",
                "2026-05-08T11:00Z|until 12:30|5400000",
                // The night in which clocks go forward is an hour shorter.
                "2026-03-28T22:00+01:00[Europe/Berlin]|until 04:00|18000000"
            })
    void shouldReadTheTimeOfDayAtWhichItEnds(String now, String text, long ms) {
        assertThat(ClockTimes.untilMs(text, ZonedDateTime.parse(now))).hasValue(ms);
    }

    @Test
    void shouldRefuseATimeThatMayBeMorningOrEvening() {
        ZonedDateTime evening = ZonedDateTime.parse("2026-05-08T19:00Z");
        for (String text : new String[] {"until 8:30", "until 11:30"}) {
            assertThatThrownBy(() -> ClockTimes.untilMs(text, evening))
                    .hasMessageEndingWith("type '" + text + " am' or '" + text + " pm'");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "until",
                "until 20",
                "until 25:00",
                "until 20:75",
                "until 13:00 pm",
                "until 0:30 am",
                "until tomorrow",
                "until 24:01",
                "until 20:30 lamps"
            })
    void shouldRefuseWhatNoClockShows(String text) {
        assertThatThrownBy(() -> ClockTimes.untilMs(text, ZonedDateTime.parse("2026-05-08T19:00Z")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a time of day; write it like 'until 20:30'");
    }

    @Test
    void shouldNotParseADurationAsATimeOfDay() {
        assertThat(ClockTimes.untilMs("2m", ZonedDateTime.parse("2026-05-08T19:00Z")))
                .isEmpty();
    }
}
