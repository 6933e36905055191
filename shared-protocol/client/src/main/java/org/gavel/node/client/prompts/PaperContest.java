package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.client.prompts.ClosedLot.Position;
import org.gavel.node.client.prompts.PaperBids.Effect;
import org.gavel.node.client.prompts.PaperBids.Line;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SecondChances;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.notation.Sellers;

/** Places the paper bids for one lot in their order, and says what becomes of each. */
final class PaperContest {
    /**
     * One line of the sheet.
     *
     * @param label names the bidder
     * @param isRecorded true if the line has been entered before
     */
    record Bid(int line, Bidder bidder, String label, long cents, boolean isRecorded) {}

    /** @param refusal the line that says why the bid was not placed, or null */
    private record Step(Bid bid, Position after, boolean isLeading, Line refusal) {
        boolean sells() {
            return refusal == null && after.isSold();
        }
    }

    private final Ledger ledger;
    private final StandingPaperBids standing;
    private final ClosedLot lot;
    private final ResultRow row;
    private final AmountNotation notation;
    private final List<Bid> bids;
    private final List<Step> steps;
    private final boolean isChangedByNewLine;
    /** Few lots need it, and it reads the whole ledger. */
    private List<SecondChances.Offer> ranking;

    PaperContest(Ledger ledger, StandingPaperBids standing, ClosedLot lot, List<Bid> bids, AmountNotation notation) {
        this.ledger = ledger;
        this.standing = standing;
        this.lot = lot;
        this.bids = bids;
        this.notation = notation;
        row = lot.row();
        List<Bid> fresh = bids.stream().filter(bid -> !bid.isRecorded).toList();
        List<Step> alone = fresh.isEmpty() ? List.of() : place(fresh);
        isChangedByNewLine = alone.stream().anyMatch(Step::sells);
        steps = fresh.size() < bids.size() && (isChangedByNewLine || standing.isJustReversed(row))
                ? place(bids.stream()
                        .filter(bid -> !bid.isRecorded || isStillRival(bid.bidder, bid.cents))
                        .toList())
                : alone;
    }

    /** Returns true if the bidder of a bid on record could still get the lot with it. */
    private boolean isStillRival(Bidder bidder, long cents) {
        if (ranking == null) {
            ranking = SecondChances.of(ledger, row, List.of()).ranking();
        }
        return ranking.stream().anyMatch(offer -> offer.cents() == cents && lot.isSamePerson(offer.bidder(), bidder));
    }

    private List<Step> place(List<Bid> inOrder) {
        List<Step> done = new ArrayList<>();
        Position position = lot.present();
        Bid lastPlaced = null;
        for (Bid bid : inOrder) {
            Line refusal = refusal(bid, position, lastPlaced).orElse(null);
            if (refusal == null) {
                position = lot.after(position, bid.bidder, bid.cents);
                lastPlaced = bid;
            }
            done.add(new Step(
                    bid, position, refusal == null && lot.isSamePerson(position.leader(), bid.bidder), refusal));
        }
        return done;
    }

    /** A bid that could never have been placed is not noted for a second chance. */
    private Optional<Line> refusal(Bid bid, Position position, Bid lastPlaced) {
        if (Sellers.isGuest(row.seller(), nameOf(bid.bidder), bid.bidder.paddle())) {
            return Optional.of(line(bid, Effect.LOSES, "does not count, because that is the lot's seller", null));
        }
        if (bid.cents < lot.startCents()) {
            return Optional.of(line(bid, Effect.LOSES, "is below the start price of " + money(lot.startCents()), null));
        }
        if (lot.isBoughtAtOnce() && bid.cents > row.priceCents()) {
            return Optional.of(loses(
                    bid, "comes too late, because " + row.buyer().label() + " bought the lot at its buy-now price"));
        }
        return lot.refusal(position, bid.bidder, bid.cents).map(reason -> refused(bid, reason, position, lastPlaced));
    }

    private String nameOf(Bidder bidder) {
        return ledger.unmerged().guest(bidder).map(Guest::name).orElse(bidder.name());
    }

    private Line refused(Bid bid, Reason reason, Position position, Bid lastPlaced) {
        long priceCents = position.standing().priceCents();
        if (bid.cents > priceCents) {
            String why = reason.code().equals(ReasonCode.SAME_BILL_WINNING.code())
                    ? "does not count, because it shares a bill with the high bidder"
                    : "is less than an increment above " + money(priceCents) + "; the minimum bid was "
                            + money(position.standing().minimumCents());
            return line(bid, Effect.LOSES, why, new Change.PaperBid(Hammer.of(row), bid.bidder, bid.cents, priceCents));
        }
        if (row.isSold() && bid.cents <= row.priceCents()) {
            return loses(
                    bid,
                    "does not beat " + money(row.priceCents()) + " by "
                            + row.buyer().label());
        }
        return loses(
                bid,
                "does not beat "
                        + (lastPlaced == null ? "the highest bid of " + money(priceCents) : "line " + lastPlaced.line));
    }

    /** Returns what becomes of each line. */
    Stream<Line> lines() {
        return bids.stream().map(bid -> steps.stream()
                .filter(step -> step.bid == bid)
                .findFirst()
                .filter(step -> !bid.isRecorded || last().equals(Optional.of(step)))
                .map(this::outcome)
                .orElseGet(() -> repeated(bid)));
    }

    private Line outcome(Step step) {
        Bid bid = step.bid;
        if (step.refusal != null) {
            return step.refusal;
        }
        if (!step.after.isSold()) {
            return loses(bid, "is below the reserve");
        }
        if (!step.isLeading) {
            String holder = ledger.guest(step.after.leader()).map(Guest::label).orElse("the high bidder");
            return loses(
                    bid,
                    "does not beat the maximum of " + holder
                            + (step == last().orElseThrow()
                                    ? ", who now pays "
                                            + money(step.after.standing().priceCents())
                                    : ""));
        }
        Step win = last(true).orElseThrow();
        return step == win
                ? line(
                        bid,
                        Effect.WINS,
                        row.isSold() ? "wins instead of " + row.buyer().label() : "wins",
                        null)
                : loses(bid, "does not beat line " + win.bid.line);
    }

    private Line repeated(Bid bid) {
        boolean isHigher = !row.isSold() || bid.cents > row.priceCents();
        return line(
                bid,
                Effect.REPEATED,
                "was entered before, and changes nothing"
                        + (isHigher ? "; if it should win, correct that lot by itself" : ""),
                null);
    }

    private Line loses(Bid bid, String why) {
        return line(bid, Effect.LOSES, why, new Change.PaperBid(Hammer.of(row), bid.bidder, bid.cents, 0));
    }

    private Line line(Bid bid, Effect effect, String predicate, Change.PaperBid note) {
        return new Line(
                bid.line,
                effect,
                "lot " + row.lot() + " " + row.title() + ": " + money(bid.cents) + " by " + bid.label + " " + predicate,
                bid.isRecorded ? null : note);
    }

    private Optional<Step> last() {
        return steps.stream().filter(Step::sells).reduce((earlier, later) -> later);
    }

    private Optional<Step> last(boolean isLeading) {
        return steps.stream()
                .filter(step -> step.sells() && step.isLeading == isLeading)
                .reduce((earlier, later) -> later);
    }

    /** Returns the corrections. A maximum's last answer is kept even if it is then outbid, because it is a bid too. */
    Stream<Change> changes() {
        List<Step> kept =
                Stream.concat(last(false).stream(), last(true).stream()).toList();
        return steps.stream().filter(kept::contains).map(this::correction);
    }

    /** Returns the correction that gives the lot's new result, if it has one. */
    Optional<Change> result() {
        return last().map(this::correction);
    }

    private Change correction(Step step) {
        return new Change.Correction(
                Hammer.of(row),
                step.isLeading || !row.isSold() ? step.after.leader() : null,
                step.after.standing().priceCents(),
                false);
    }

    /** Returns the doubts that only a paper bid has, and not every correction. */
    Stream<Doubt> doubts() {
        Stream<Doubt> ofWinner = last(true).stream()
                .map(Step::bid)
                .flatMap(bid -> Stream.concat(lot.doubtAboutClaim(bid.cents).stream(), doubtAboutOwnBid(bid).stream()));
        // A bid that a maximum answers buys nothing, but it sets the price that its rival pays.
        Stream<Doubt> ofPrice = last().filter(step -> !step.isLeading).stream()
                .flatMap(step -> CorrectionDoubts.aboutBidder(ledger, row, step.bid.bidder, notation).stream());
        return Stream.of(standing.aboutReplaced(row, bids, notation), doubtsAboutEarlierBids(), ofWinner, ofPrice)
                .flatMap(doubts -> doubts);
    }

    /** A bid that has lost can matter again after a reversal, but the desk may have meant the result to stay. */
    private Stream<Doubt> doubtsAboutEarlierBids() {
        Stream<String> repeated = last().filter(any -> !isChangedByNewLine).stream()
                .map(step -> "Line " + step.bid.line + " was entered before, but would now change the result of lot "
                        + row.lot() + ". Remove that lot's lines if its result should stay.");
        Stream<String> missing = last().stream()
                .flatMap(step -> standing.losingBesides(row, bids)
                        .filter(old -> lot.refusal(step.after, old.bidder(), old.cents())
                                        .isEmpty()
                                && isStillRival(old.bidder(), old.cents())))
                .map(old -> standing.missingFromSheet(row, old, notation) + " Add its line, so that it can compete.");
        return Stream.concat(repeated, missing).map(sentence -> new Doubt(DoubtKind.EARLIER_PAPER_BID, sentence));
    }

    private Optional<Doubt> doubtAboutOwnBid(Bid bid) {
        return lot.isHeldByWinner() && ledger.guest(bid.bidder).equals(Optional.of(row.buyer()))
                ? Optional.of(new Doubt(
                        DoubtKind.OWN_BID,
                        "Lot " + row.lot() + " already belongs to "
                                + row.buyer().label() + ", who would bid against their own price."))
                : Optional.empty();
    }

    private String money(long cents) {
        return notation.billed(cents, row.currency());
    }
}
