package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;

/**
 * Compares the bids on paper sheets that were collected after the close with a sale's results. They count as if they
 * had been placed just before the close, in the order of their lines.
 *
 * <p>A line that is on record is not entered again, whatever has become of its lot. It competes only with a new line
 * that would change the lot's result, or after a correction of the lot was reversed, and only while its bidder could
 * still get the lot.
 */
public final class PaperBids implements Entry {
    /** The reason that is recorded with each correction. */
    public static final String REASON = "paper bid";

    /** What a line comes to. */
    public enum Effect {
        WINS,
        LOSES,
        MISTAKE,
        /** The line has been entered before, and changes nothing. */
        REPEATED
    }

    /**
     * One line.
     *
     * @param sentence says what the line does, or what is wrong with it
     * @param note the entry that keeps a losing bid for a second chance, or null
     */
    public record Line(int number, Effect effect, String sentence, Change.PaperBid note) {}

    private final Ledger ledger;
    private final SaleInfo sale;
    private final RecordedBids recorded;
    private final List<PaperContest> contests = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    /** Compares a sheet with the sale's results, and writes the amounts of its lines in this notation. */
    public PaperBids(PaperSheet sheet, Ledger ledger, SaleInfo sale, AmountNotation notation) {
        this.ledger = ledger;
        this.sale = sale;
        recorded = new RecordedBids(ledger);
        sheet.mistakes().forEach(mistake -> addMistake(mistake.line(), mistake.text()));
        Map<ResultRow, List<PaperContest.Bid>> byLot = new LinkedHashMap<>();
        for (PaperSheet.Bid written : sheet.bids()) {
            try {
                LotInfo lot = lotOf(written);
                ResultRow row = ledger.row(sale.saleId(), lot.lot());
                PaperContest.Bid bid = bid(written, lot, row);
                byLot.computeIfAbsent(row, any -> new ArrayList<>()).add(bid);
            } catch (IllegalArgumentException e) {
                addMistake(written.line(), e.getMessage());
            }
        }
        StandingPaperBids standing = new StandingPaperBids(ledger);
        byLot.forEach((row, bids) ->
                contests.add(new PaperContest(ledger, standing, new ClosedLot(ledger, row, sale), bids, notation)));
        contests.stream().flatMap(PaperContest::lines).forEach(lines::add);
        lines.sort(Comparator.comparingInt(Line::number));
    }

    private void addMistake(int number, String message) {
        lines.add(new Line(number, Effect.MISTAKE, "line " + number + ": " + message, null));
    }

    private LotInfo lotOf(PaperSheet.Bid written) {
        LotInfo lot = sale.typedLot(written.lot());
        if (lot == null) {
            throw new IllegalArgumentException("the sale has no lot " + written.lot() + "; check the sheet");
        }
        if (lot.hasFixedPrice()) {
            throw new IllegalArgumentException(
                    "lot " + lot.lot() + " has a fixed price; add it to the guest's bill at the checkout");
        }
        return lot;
    }

    private PaperContest.Bid bid(PaperSheet.Bid written, LotInfo lot, ResultRow row) {
        int paddle = written.paddle();
        boolean isRecorded = recorded.contains(row, paddle, written.cents());
        List<Guest> holders = ledger.guests(paddle);
        Bidder bidder;
        if (isRecorded) {
            bidder = ledger.unmerged().guests(paddle).stream()
                    .map(Guest::reference)
                    .findFirst()
                    .orElse(Bidder.inTheRoom(row.saleId(), paddle, ""));
        } else {
            requireClosed(lot, row);
            // The ledger may have an objection of its own.
            Change sold = ledger.changes().correct(row.saleId(), row.lot(), paddle, null, written.cents());
            bidder = ((Change.Correction) sold).buyer();
        }
        String label = holders.size() == 1 ? holders.get(0).label() : "paddle " + paddle;
        return new PaperContest.Bid(written.line(), bidder, label, written.cents(), isRecorded);
    }

    private static void requireClosed(LotInfo lot, ResultRow row) {
        if (lot.isOpen() || lot.phase() == LotPhase.WITHDRAWN) {
            throw new IllegalArgumentException("lot " + lot.lot()
                    + (lot.isOpen()
                            ? " is still open; let the clerk enter this bid"
                            : " was withdrawn; remove the line"));
        }
        if (row.status() == ResultRow.Status.VOIDED) {
            throw new IllegalArgumentException(
                    "the sale of lot " + lot.lot() + " was voided; correct that lot by itself");
        }
    }

    /** Returns what becomes of each line that is not empty. */
    public List<Line> lines() {
        return List.copyOf(lines);
    }

    /** Returns the lines with this effect. */
    public List<Line> with(Effect effect) {
        return lines.stream().filter(line -> line.effect == effect).toList();
    }

    @Override
    public Assessment assess(AmountNotation notation) {
        List<Change> results =
                contests.stream().flatMap(contest -> contest.result().stream()).toList();
        List<Doubt> doubts = Stream.concat(
                        new LedgerChanges(ledger, results, sale).assess(notation).doubts().stream(),
                        contests.stream().flatMap(PaperContest::doubts))
                .toList();
        return doubts.isEmpty() ? Assessment.CLEAR : new Assessment(doubts, "Record the bids anyway?", "Record them");
    }

    /** Returns true if these bids have a doubt that an earlier comparison of the same sheet did not have. */
    public boolean hasDoubtsBeyond(PaperBids earlier) {
        return !earlier.assess(AmountNotation.TERMINAL)
                .doubts()
                .containsAll(assess(AmountNotation.TERMINAL).doubts());
    }

    /** Returns the corrections to record, in their order. */
    public List<Change> corrections() {
        return contests.stream().flatMap(PaperContest::changes).toList();
    }

    /** Returns the losing bids, which count if a buyer backs out. They are recorded after the corrections. */
    public List<Change> losingBids() {
        Set<List<Object>> known = corrections().stream()
                .flatMap(change -> RecordedBids.asBid(change).stream())
                .map(PaperBids::identity)
                .collect(Collectors.toCollection(HashSet::new));
        List<Change> added = new ArrayList<>();
        for (Line line : lines) {
            if (line.note != null && known.add(identity(line.note))) {
                added.add(line.note);
            }
        }
        return added;
    }

    /** Returns the corrections and then the losing bids. */
    public List<Change> changes() {
        return Stream.concat(corrections().stream(), losingBids().stream()).toList();
    }

    private static List<Object> identity(Change.PaperBid bid) {
        return List.of(bid.hammer(), bid.bidder().paddle(), bid.cents());
    }
}
