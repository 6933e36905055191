package org.gavel.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks a rate limit on virtual time. */
class RateLimitTest {
    private long nowNs = -5;
    private final RateLimit limit = new RateLimit(new Limits.Rate(3, 2, 1), "too-many", "Too many.", () -> nowNs);

    private int takeAll(Object key) {
        int taken = 0;
        try {
            while (taken < 100) {
                limit.take(key);
                taken++;
            }
        } catch (Problem refused) {
            assertThat(refused.reply().headers()).containsEntry("Retry-After", "1");
        }
        return taken;
    }

    @Test
    void shouldAllowABurstAndThenTheSteadyRateForEachKey() {
        assertThat(takeAll("anna")).isEqualTo(3);
        assertThat(takeAll("ben")).isEqualTo(3);
        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertThat(takeAll("anna")).isEqualTo(2);
        nowNs += TimeUnit.HOURS.toNanos(1);
        assertThat(takeAll("anna")).isEqualTo(3);
    }

    @Test
    void shouldCheckWithoutCounting() {
        limit.check("anna");
        assertThat(takeAll("anna")).isEqualTo(3);
        assertThatThrownBy(() -> limit.check("anna")).hasMessage("Too many. Try again in 1 s.");
    }

    @Test
    void shouldForgetTheLeastRecentKeyWhenTheTableIsFull() {
        takeAll("quiet");
        takeAll("busy");
        for (int key = 0; key < Limits.RATE_KEYS; key++) {
            limit.take(key);
            assertThat(takeAll("busy")).isZero();
        }
        assertThatCode(() -> limit.take("quiet")).doesNotThrowAnyException();
    }
}
