package org.gavel.desktop.model.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.SentBid;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.text.Plurals;

/** The part of an {@link AuctionCheck} that needs only the history, which outlives the auction's log. */
final class HistoryAudit {
    private record Placed(long seq, String bidder, long amountCents) {}

    private final HistoryPage page;
    private final CheckFindings findings;
    private final boolean isComplete;

    HistoryAudit(HistoryPage page, CheckFindings findings) {
        this.page = page;
        this.findings = findings;
        isComplete = HistoryWords.gaps(page).isEmpty();
    }

    /** Checks that no standing bid is below the one before it, and that each sold lot went to its high bidder. */
    void checkOrder() {
        HistoryWords.gaps(page).forEach(gap -> findings.unchecked("a part of the history. " + gap));
        Map<String, HistoryLine> highBids = new HashMap<>();
        int sold = 0;
        for (HistoryLine line : page.lines()) {
            HistoryLine high = line.isStandingBid() ? highBids.put(line.lot(), line) : highBids.get(line.lot());
            if (high != null && line.isStandingBid() && line.amountCents() < high.amountCents()) {
                findings.failed("In the history, the bid of entry " + line.seq() + " is below the one before it.");
                return;
            }
            if (high != null && line.kind() == HistoryLine.Kind.SOLD && !line.struck()) {
                sold++;
                if (!line.bidder().id().equals(high.bidder().id())) {
                    findings.failed("In the history, entry " + line.seq() + " does not sell to the high bidder.");
                    return;
                }
            }
        }
        if (!highBids.isEmpty()) {
            findings.passed("The history has "
                    + Plurals.count(standingBids().size(), "standing bid") + ", and the price never falls."
                    + (sold > 0 ? " What was sold went to the high bidder." : ""));
        }
    }

    /** Checks that each bid which an answer has reported is at its place, even if a clerk has struck it out since. */
    void checkAnswers(List<SentBid> sent) {
        Set<Placed> recorded = page.lines().stream()
                .filter(line -> line.kind() == HistoryLine.Kind.BID || line.kind() == HistoryLine.Kind.PURCHASE)
                .map(line -> new Placed(line.seq(), line.bidder().id().toString(), line.amountCents()))
                .collect(Collectors.toSet());
        List<BidResult> answers = sent.stream()
                .filter(SentBid::isAccepted)
                .map(SentBid::answer)
                .filter(answer ->
                        answer.seq() > 0 && !answer.outcome().placedBids().isEmpty())
                .toList();
        List<BidResult> missing = answers.stream()
                .filter(answer -> answer.outcome().placedBids().stream()
                        .anyMatch(bid -> !recorded.contains(new Placed(answer.seq(), bid.bidder(), bid.amountCents()))))
                .toList();
        if (!missing.isEmpty() && isComplete) {
            findings.failed("The history lacks " + ofThisApp(missing) + ", beginning with entry "
                    + missing.get(0).seq() + ".");
        } else if (!missing.isEmpty()) {
            findings.unchecked(ofThisApp(missing) + ", because the history is incomplete.");
        } else if (!answers.isEmpty()) {
            findings.passed("The history has " + ofThisApp(answers) + ", with the confirmed place and amount.");
        }
    }

    private static String ofThisApp(List<BidResult> answers) {
        return Plurals.count(answers.size(), "accepted bid") + " of this app";
    }

    /** Compares the history with the result of a finished auction of one item. */
    void checkResult(AuctionInfo result) {
        if (!isComplete || page.status() != HistoryPage.Status.OVER) {
            return;
        }
        List<HistoryLine> bids = standingBids();
        if (bids.size() == result.bidding().bids()
                && (bids.isEmpty()
                        || bids.get(bids.size() - 1).amountCents()
                                == result.bidding().priceCents())) {
            findings.passed("The history and the stored result agree on the number of bids and the price.");
        } else {
            findings.failed("The history and the stored result differ in the number of bids or the price.");
        }
    }

    private List<HistoryLine> standingBids() {
        return page.lines().stream().filter(HistoryLine::isStandingBid).toList();
    }
}
