package org.gavel.desktop.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.feed.SentBid;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** Compares the bids that the app was told are accepted with what the cluster holds now. */
final class AcceptedBids {
    private static final int NAMED_MAX = 3;

    private final List<SentBid> accepted;
    private final MoneyFormat money;

    AcceptedBids(List<SentBid> sent, MoneyFormat money) {
        accepted = sent.stream().filter(SentBid::isAccepted).toList();
        this.money = money;
    }

    boolean isEmpty() {
        return accepted.isEmpty();
    }

    long lastIndex() {
        return accepted.stream().mapToLong(bid -> bid.answer().seq()).max().orElse(0);
    }

    /** @param isCurrent false if the node that supplied the log has a successor, which may have committed more */
    void compare(AuctionLog log, String holder, boolean isCurrent, CheckFindings findings) {
        Map<CommandId, Long> copies = log.lines().stream()
                .filter(line -> line.outcome().isAccepted())
                .collect(Collectors.groupingBy(AcceptedBids::command, Collectors.counting()));
        List<String> wrong = new ArrayList<>();
        SentBid previous = null;
        int outside = 0;
        for (SentBid bid : accepted) {
            long index = bid.answer().seq();
            AuctionLog.Line line = log.at(index).orElse(null);
            String told = "The bid" + amount(bid) + " was accepted as entry " + index + ", but ";
            if (line == null && (index < log.firstIndex() || !isCurrent)) {
                outside++;
            } else if (line == null) {
                wrong.add(told + "the log of " + holder + " ends at entry " + log.lastIndex() + ". The bid is lost.");
            } else if (!isSame(line.outcome(), bid.answer().outcome())) {
                wrong.add(told + "the log of " + holder + " has another entry there.");
            } else if (copies.get(command(line)) > 1) {
                wrong.add(told + "the log of " + holder + " has it " + copies.get(command(line)) + " times.");
            } else if (previous != null && isOutOfOrder(previous, bid)) {
                wrong.add(told + "an earlier bid was accepted as entry "
                        + previous.answer().seq() + ".");
            } else {
                previous = bid;
            }
        }
        wrong.stream().limit(NAMED_MAX).forEach(findings::failed);
        if (wrong.size() > NAMED_MAX) {
            findings.failed("In all, " + wrong.size() + " accepted bids do not match the log.");
        }
        int found = accepted.size() - outside;
        if (wrong.isEmpty() && found > 0) {
            findings.passed(Plurals.count(found, "accepted bid") + " of this app " + (found == 1 ? "is" : "are")
                    + " in the log once and in order. The log was read again from " + holder + ".");
        }
        if (outside > 0) {
            findings.unchecked(Plurals.count(outside, "accepted bid") + ", because " + holder
                    + " supplied only "
                    + (log.lines().isEmpty() ? "a snapshot" : "entries " + log.firstIndex() + " to " + log.lastIndex())
                    + ".");
        }
    }

    /** The result of a single item has at least as many bids and as high a price as any answer has named. */
    void compare(AuctionInfo result, CheckFindings findings) {
        String stored = "The stored result, " + Plurals.count(result.bidding().bids(), "bid") + " up to "
                + money.format(result.bidding().priceCents()) + ", ";
        accepted.stream()
                .filter(bid -> bid.answer().outcome().bids() > result.bidding().bids()
                        || bid.answer().priceCents() > result.bidding().priceCents())
                .findFirst()
                .ifPresentOrElse(
                        bid -> findings.failed(stored + "lacks the accepted bid" + amount(bid) + "."),
                        () -> findings.passed(stored + "contradicts no answer that this app received."));
    }

    private String amount(SentBid bid) {
        ReportedOutcome outcome = bid.answer().outcome();
        if (!outcome.lot().isEmpty()) {
            return " on lot " + PlainText.line(outcome.lot());
        }
        return outcome.amountCents() < 0 ? "" : " of " + money.format(outcome.amountCents());
    }

    private static CommandId command(AuctionLog.Line line) {
        return new CommandId(
                line.entry().client(), line.entry().session(), line.entry().sequence());
    }

    private static boolean isSame(ReportedOutcome logged, ReportedOutcome told) {
        return logged.isAccepted()
                && logged.kind() == told.kind()
                && logged.action() == told.action()
                && logged.by().equals(told.by())
                && logged.lot().equals(told.lot())
                && logged.amountCents() == told.amountCents()
                && logged.priceCents() == told.priceCents()
                && logged.bids() == told.bids();
    }

    private static boolean isOutOfOrder(SentBid earlier, SentBid later) {
        boolean ordered = earlier.sender() == later.sender() || earlier.endMs() < later.sentMs();
        return ordered && earlier.answer().seq() >= later.answer().seq();
    }
}
