package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KillSummaryTest {
    @Test
    void shouldReportTheMedianOfAnEvenAndAnOddNumberOfKills() {
        List<String> lines = new ArrayList<>();
        BenchReport report = new BenchReport(lines::add, false);

        report.kills(new long[] {700, 500});
        report.kills(new long[] {700, 100, 500});

        assertThat(lines)
                .containsExactly(
                        "2 kills: median 600 ms, from 500 to 700 ms", "3 kills: median 500 ms, from 100 to 700 ms");
    }
}
