package org.gavel.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks who has to make room when slow clients hold too much memory. */
class SendBudgetTest {
    private static final int LARGE = Limits.SMALL_BYTES + 1;

    private final SendBudget budget = new SendBudget(2 * LARGE);
    private final List<String> disconnected = new ArrayList<>();

    private SendBudget.Holder hold(String name, byte[] bytes) {
        SendBudget.Holder holder = () -> disconnected.add(name);
        budget.hold(bytes, holder);
        return holder;
    }

    @Test
    void shouldCountSharedBytesOnceAndDisconnectWhoHasWaitedLongest() {
        byte[] shared = new byte[LARGE];
        byte[] taken = new byte[LARGE];
        SendBudget.Holder slow = hold("slow", shared);
        budget.release(shared, hold("quick", shared));
        budget.release(taken, hold("also quick", taken));
        hold("second", new byte[LARGE]);
        hold("small", new byte[1]);
        assertThat(disconnected).isEmpty();

        hold("third", new byte[LARGE]);
        budget.release(shared, slow);
        hold("fourth", new byte[LARGE]);
        assertThat(disconnected).containsExactly("slow", "second");
    }
}
