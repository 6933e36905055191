package org.gavel.desktop.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.feed.SentBid;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.Test;

class HistoryAuditTest {
    private final FakeHistories cluster = new FakeHistories();

    private String verdict(List<SentBid> sent, HistoryLine... lines) {
        cluster.lines.clear();
        cluster.lines.addAll(List.of(lines));
        CheckFindings findings = new CheckFindings();
        HistoryAudit check =
                new HistoryAudit(cluster.page(HistoryQuery.of("lamp-1", "")).join(), findings);
        check.checkOrder();
        check.checkAnswers(sent);
        return findings.report("lamp-1").heading();
    }

    @Test
    void shouldFailAFallingPriceOrAWrongBuyer() {
        HistoryLine first = FakeHistories.bid(3, "noa", 500);
        assertThat(verdict(List.of(), first, FakeHistories.bid(4, "mika", 500))).contains("passed");
        assertThat(verdict(List.of(), first, FakeHistories.bid(4, "mika", 400))).contains("failed");
        assertThat(verdict(List.of(), first, FakeHistories.line(HistoryLine.Kind.SOLD, 4, 0, "mika", 500, "")))
                .contains("failed");
    }

    @Test
    void shouldFailAMissingBidOnlyIfTheHistoryClaimsToBeComplete() {
        ReportedOutcome accepted = ReportedOutcome.of(
                """
                {"type":"bid","result":"accepted","by":"0000000000000007","leader":"0000000000000007",
                "amountCents":500,"priceCents":500,"bids":1}""");
        List<SentBid> sent = List.of(new SentBid(1, 0, 0, 1, new BidResult(3, accepted)));
        assertThat(verdict(sent)).contains("failed");
        cluster.unrecorded = 1;
        assertThat(verdict(sent)).contains("could not be checked");
    }
}
