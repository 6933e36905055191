package org.gavel.node.client.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests how long a computer waits before it moves its node to another network. */
class NetworkChoiceTest implements Networks {
    private final Set<String> present = new HashSet<>(Set.of(LAN, "eth0", "wlan0"));
    private Survey found = Survey.NOTHING;

    @Override
    public String available(String preferred) {
        return present.contains(preferred) ? preferred : present.isEmpty() ? LOOPBACK : LAN;
    }

    @Override
    public CompletableFuture<Survey> survey() {
        return CompletableFuture.completedFuture(found);
    }

    @Test
    void shouldWaitOutAShortLossButReturnSoon() {
        NetworkChoice choice = new NetworkChoice(LAN, this, bound -> 0);
        present.clear();
        assertThat(choice.mustLeave(LAN, 20_000)).isCompletedWithValue(false);
        assertThat(choice.mustLeave(LAN, 2_000)).isCompletedWithValue(true);
        assertThat(choice.bind()).isEqualTo(LOOPBACK);

        present.add(LAN);
        assertThat(choice.mustLeave(LOOPBACK, 2_000)).isCompletedWithValue(false);
        assertThat(choice.mustLeave(LOOPBACK, 2_000)).isCompletedWithValue(true);
    }

    @Test
    void shouldFollowTheOtherComputersUnlessTheUserHasNamedANetwork() {
        found = new Survey(List.of("wlan0"), List.of("eth0"));
        NetworkChoice automatic = new NetworkChoice(LAN, this, bound -> 0);

        assertThat(automatic.mustLeave(LAN, 6_000)).isCompletedWithValue(true);
        assertThat(automatic.bind()).isEqualTo("eth0");
        assertThat(new NetworkChoice("wlan0", this, bound -> 0).mustLeave("wlan0", 6_000))
                .isCompletedWithValue(false);
    }
}
