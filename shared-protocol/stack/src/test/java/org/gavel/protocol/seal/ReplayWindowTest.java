package org.gavel.protocol.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReplayWindowTest {
    @Test
    void shouldAcceptEachNumberOnceLikeASet() {
        SplittableRandom random = new SplittableRandom(1);
        for (int run = 0; run < 50; run++) {
            ReplayWindow window = new ReplayWindow();
            Set<Long> seen = new HashSet<>();
            long highest = 0;
            for (int i = 0; i < 5_000; i++) {
                long number = highest + random.nextInt(10) - random.nextInt(random.nextInt(20) == 0 ? 10_000 : 20);
                number += random.nextInt(500) == 0 ? random.nextInt(20_000) : 0;
                boolean isNew = number > 0 && highest - number < ReplayWindow.NUMBERS && !seen.contains(number);
                assertThat(window.isNew(number))
                        .as("%d behind %d", number, highest)
                        .isEqualTo(isNew);
                if (isNew) {
                    window.add(number);
                    seen.add(number);
                    highest = Math.max(highest, number);
                }
            }
        }
    }
}
