package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the message that a user sees when the system refuses to send. */
class SendFailuresTest {
    private final List<String> notices = new ArrayList<>();
    private final SendFailures failures = new SendFailures("Mac OS X", notices::add);

    @Test
    void shouldReportLastingFailuresOnceWithThePermissionOfMacOs() {
        for (int second = 0; second < 60; second++) {
            failures.onBroadcastFailed("No route to host", second * 1_000L);
        }

        assertThat(failures.isLasting()).isTrue();
        assertThat(notices)
                .singleElement()
                .asString()
                .contains("No route to host", "Privacy & Security > Local Network");
    }

    @Test
    void shouldSayNothingWhileOtherDatagramsLeave() {
        for (int second = 0; second < 60; second++) {
            failures.onBroadcastFailed("Permission denied", second * 1_000L);
            failures.onSent();
        }

        assertThat(notices).isEmpty();
        assertThat(failures.advice()).isEmpty();
    }
}
