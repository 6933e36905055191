package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.monitor.AccountWords;

/**
 * The corrections and losing paper bids that are in effect, as far as they matter for replacing a mistyped bid. A bid
 * that a maximum has answered is two entries, the new price and the bid, and the ledger does not link them.
 */
final class StandingPaperBids {
    private final Ledger ledger;
    private final Map<Hammer, List<LedgerEntry>> byLot = new HashMap<>();
    private final Set<Hammer> justReversed = new HashSet<>();

    StandingPaperBids(Ledger ledger) {
        this.ledger = ledger;
        for (LedgerEntry entry : ledger.entries()) {
            if (entry.change() instanceof Change.Correction it) {
                add(it.hammer(), entry);
                justReversed.remove(it.hammer());
            } else if (entry.change() instanceof Change.PaperBid it) {
                add(it.hammer(), entry);
            } else if (entry.change() instanceof Change.Reversal it
                    && entry(it.number()).change() instanceof Change.Correction reversed) {
                justReversed.add(reversed.hammer());
            }
        }
    }

    private void add(Hammer hammer, LedgerEntry entry) {
        if (!ledger.isReversed(entry.number())) {
            byLot.computeIfAbsent(hammer, any -> new ArrayList<>()).add(entry);
        }
    }

    private LedgerEntry entry(int number) {
        return ledger.entries().get(number - 1);
    }

    /** Returns true if the lot has its result from a reversal, so that the bids on record have not met that result. */
    boolean isJustReversed(ResultRow row) {
        return row.status() != ResultRow.Status.VOIDED && justReversed.contains(Hammer.of(row));
    }

    /** Returns a doubt for each bid on record that is missing from these lines, if a new one looks like its repair. */
    Stream<Doubt> aboutReplaced(ResultRow row, List<PaperContest.Bid> lines, AmountNotation notation) {
        return byLot.getOrDefault(Hammer.of(row), List.of()).stream()
                .flatMap(entry -> RecordedBids.asBid(entry.change())
                        .filter(old -> !isSecondChance(entry) && isReplaced(old, lines))
                        .map(old -> replaced(row, entry, old, notation))
                        .stream());
    }

    private static boolean isSecondChance(LedgerEntry entry) {
        return entry.change() instanceof Change.Correction it && Boolean.TRUE.equals(it.secondChance());
    }

    /** Nobody bids less than before, and a sheet has no amount twice. */
    private boolean isReplaced(Change.PaperBid old, List<PaperContest.Bid> lines) {
        return !isAmong(old, lines)
                && lines.stream()
                        .filter(line -> !line.isRecorded() && line.cents() <= old.cents())
                        .anyMatch(line -> line.cents() == old.cents() || isOfSameBill(line, old));
    }

    /** Returns the lot's losing bids that are missing from these lines. */
    Stream<Change.PaperBid> losingBesides(ResultRow row, List<PaperContest.Bid> lines) {
        return byLot.getOrDefault(Hammer.of(row), List.of()).stream()
                .flatMap(entry -> entry.change() instanceof Change.PaperBid it ? Stream.of(it) : Stream.empty())
                .filter(old -> !isAmong(old, lines));
    }

    private boolean isAmong(Change.PaperBid old, List<PaperContest.Bid> lines) {
        return lines.stream().anyMatch(line -> line.cents() == old.cents() && isOfSameBill(line, old));
    }

    private boolean isOfSameBill(PaperContest.Bid line, Change.PaperBid old) {
        Optional<Guest> guest = ledger.guest(old.bidder());
        return line.bidder().paddle() == old.bidder().paddle()
                || guest.isPresent() && guest.equals(ledger.guest(line.bidder()));
    }

    private Doubt replaced(ResultRow row, LedgerEntry entry, Change.PaperBid old, AmountNotation notation) {
        List<String> numbers = Stream.concat(answerTo(entry).stream(), Stream.of(entry))
                .map(one -> Integer.toString(one.number()))
                .toList();
        return new Doubt(
                DoubtKind.EARLIER_PAPER_BID,
                missingFromSheet(row, old, notation) + " If it was mistyped, first reverse "
                        + (numbers.size() == 1 ? "entry " : "entries ") + AccountWords.list(numbers) + ".");
    }

    String missingFromSheet(ResultRow row, Change.PaperBid old, AmountNotation notation) {
        String bidder = ledger.guest(old.bidder())
                .map(Guest::label)
                .orElse("paddle " + old.bidder().paddle());
        return "Lot " + row.lot() + " already has a bid of " + notation.billed(old.cents(), row.currency()) + " by "
                + bidder + ", which is not on this sheet but still counts.";
    }

    /** Returns a doubt if this entry is a losing bid whose effect on the price would outlast its reversal. */
    Optional<Doubt> aboutReversing(int number) {
        return answerTo(entry(number))
                .map(answer -> new Doubt(
                        DoubtKind.RELIED_ON,
                        "Entry " + answer.number() + " may have raised the price of lot "
                                + ((Change.Correction) answer.change()).hammer().lot()
                                + " in answer to this bid, and would stay. Reverse it first to restore the price."));
    }

    /** Finds the price with which a maximum may have answered a losing bid, unless an earlier bid was as high. */
    private Optional<LedgerEntry> answerTo(LedgerEntry entry) {
        if (!(entry.change() instanceof Change.PaperBid bid)
                || bid.cents() <= bid.hammer().priceCents()) {
            return Optional.empty();
        }
        List<LedgerEntry> ofLot = byLot.getOrDefault(bid.hammer(), List.of());
        boolean isExplained = ofLot.stream()
                .anyMatch(one -> one.number() < entry.number()
                        && one.change() instanceof Change.PaperBid earlier
                        && earlier.cents() >= bid.cents());
        return ofLot.stream()
                .filter(one -> !isExplained && isFromPaper(one, entry))
                .filter(one -> one.change() instanceof Change.Correction it
                        && it.buyer() == null
                        && it.priceCents() != null
                        && it.priceCents() >= bid.cents())
                .findFirst();
    }

    private static boolean isFromPaper(LedgerEntry correction, LedgerEntry bid) {
        return correction.reason().equals(PaperBids.REASON)
                || correction.reason().equals(bid.reason());
    }
}
