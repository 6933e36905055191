package org.gavel.desktop.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.feed.SentBid;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.Test;

class AcceptedBidsTest {
    @Test
    void shouldFailABidThatIsInTheLogTwice() {
        assertThat(compare(new AuctionLog(1, List.of(line(1, 1, 100), line(2, 1, 100))), true, told(1, 100)))
                .contains("failed the check", "has it 2 times");
    }

    @Test
    void shouldFailBidsThatOvertookEachOther() {
        AuctionLog log = new AuctionLog(1, List.of(line(1, 2, 200), line(2, 1, 100)));

        assertThat(compare(log, true, told(2, 100), told(1, 200)))
                .contains("failed the check", "an earlier bid was accepted as entry 2");
    }

    @Test
    void shouldFailABidBeyondTheEndOnlyIfTheLogIsCurrent() {
        AuctionLog log = new AuctionLog(1, List.of(line(1, 1, 100)));

        assertThat(compare(log, true, told(2, 200))).contains("failed the check", "The bid is lost");
        assertThat(compare(log, false, told(2, 200))).contains("could not be checked");
    }

    @Test
    void shouldNotPassABidThatIsOnlyInASnapshot() {
        assertThat(compare(new AuctionLog(5, List.of(line(5, 2, 200))), true, told(2, 100), told(5, 200)))
                .contains("only in part", "1 accepted bid of this app is in the log", "only entries 5 to 5");
    }

    private static String compare(AuctionLog log, boolean isCurrent, SentBid... bids) {
        CheckFindings findings = new CheckFindings();
        new AcceptedBids(List.of(bids), MoneyFormat.PLAIN).compare(log, "amber", isCurrent, findings);
        CheckReport report = findings.report("lamp-1");
        return report.heading() + report.items();
    }

    private static SentBid told(long index, long cents) {
        return new SentBid(1, 0, 0, 1, new BidResult(index, accepted(cents)));
    }

    private static AuctionLog.Line line(long index, long sequence, long cents) {
        return new AuctionLog.Line(
                LogEntry.create(0, 1, index, 0, LogEntry.Kind.COMMAND, new Uid(7), 1, sequence, 1, new byte[0]),
                accepted(cents));
    }

    private static ReportedOutcome accepted(long cents) {
        return ReportedOutcome.ofFields("type", "bid", "result", "accepted", "amountCents", cents);
    }
}
