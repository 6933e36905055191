package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.sale.WinnersClaim;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SecondChances;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.Digits;

/**
 * Compares the bids on paper sheets that were collected after the close with a sale's results. Each line has a lot, a
 * paddle and an amount. A paper bid counts as if it had been placed just before the close: it must reach the reserve,
 * the winner's maximum answers it, and it comes too late for a lot that was bought at once. The earlier bid wins a tie.
 *
 * <p>A line that is on record is not entered again, whatever has become of its lot. It competes only with a new line
 * that would win the lot, and only while its bidder could still get the lot.
 *
 * @param lines what becomes of each line that is not empty
 */
public record PaperBids(List<Line> lines) {
    /** The reason that is recorded with each correction. */
    public static final String REASON = "paper bid";

    public static final int LINES_MAX = 5_000;

    private static final Pattern LINE = Pattern.compile("#?([^\\s,;]+)[\\s,;]+(\\d{1,9})([\\s,;]+)(\"?)([^\"]+)\"?");

    /** A space or a semicolon between digits may separate two amounts, as a sheet lists them. */
    private static final Pattern TWO_AMOUNTS = Pattern.compile("\\d[ \\t;]+\\d");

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
     * @param doubts the reasons to look at a winning line again
     * @param change the correction of a winning line, the note of a losing one that is a valid bid, or else null
     * @param answer the higher price with which the winner's maximum answers a losing line, or null
     * @param mayUndersell true if the line wins, but may have lost against terms that are not known
     */
    public record Line(
            int number,
            Effect effect,
            String sentence,
            List<String> doubts,
            Change change,
            Change answer,
            boolean mayUndersell) {
        /** Creates a line that changes no result. */
        static Line of(int number, Effect effect, String sentence, Change note) {
            return new Line(number, effect, sentence, List.of(), note, null, false);
        }
    }

    /** The terms are empty if this client may not know them. */
    private record Offer(
            int number,
            ResultRow row,
            LotInfo lot,
            Optional<ClosingTerms> terms,
            int paddle,
            long cents,
            boolean isRecorded) {
        boolean isHeldByWinner() {
            return row.isSold() && row.hammer() != null && row.buyer().equals(row.hammerBuyer());
        }

        /** A claim lapses once the lot has another buyer at another price. A mistyped paddle leaves it standing. */
        Optional<WinnersClaim> claim() {
            return isHeldByWinner()
                            || row.isSold()
                                    && row.hammer() != null
                                    && row.priceCents() == row.hammer().priceCents()
                    ? terms.flatMap(ClosingTerms::claim)
                    : Optional.of(WinnersClaim.NONE);
        }

        boolean isTooLate() {
            return claim().filter(WinnersClaim::isBoughtAtOnce).isPresent();
        }

        /** A clerk who has sold a lot below its reserve has waived the reserve. */
        boolean isBelowReserve() {
            return !row.isSold()
                    && terms.filter(it -> cents < it.prices().reserveCents()).isPresent();
        }

        long winnersMaximumCents() {
            return claim().map(WinnersClaim::maximumCents).orElse(0L);
        }

        boolean isWinnersOwn(Ledger ledger) {
            return row.isSold() && ledger.guests(paddle).equals(List.of(row.buyer()));
        }

        boolean isBelowStart() {
            return lot.bids() == 0 && cents < lot.priceCents();
        }

        boolean isTooLow() {
            return row.isSold() ? cents <= row.priceCents() : cents < lot.priceCents();
        }

        Change.Correction correction(Ledger ledger) {
            return (Change.Correction) ledger.changes().correct(row.saleId(), row.lot(), paddle, null, cents);
        }

        String words(Ledger ledger, AmountNotation notation) {
            List<Guest> holders = ledger.guests(paddle);
            return "lot " + row.lot() + " " + row.title() + ": " + notation.billed(cents, row.currency()) + " by "
                    + (holders.size() == 1 ? holders.get(0).label() : "paddle " + paddle);
        }
    }

    public PaperBids {
        lines = List.copyOf(lines);
    }

    /** Reads the sheets. A first line without a digit is taken for a heading. */
    public static PaperBids read(String text, Ledger ledger, SaleInfo sale, AmountNotation notation) {
        List<String> typed = Digits.toAscii(text).lines().map(String::strip).toList();
        if (typed.size() > LINES_MAX) {
            return new PaperBids(List.of(mistake(LINES_MAX + 1, "enter at most " + LINES_MAX + " lines at a time")));
        }
        List<Line> lines = new ArrayList<>();
        List<Offer> offers = new ArrayList<>();
        RecordedBids recorded = new RecordedBids(ledger);
        for (int number = 1; number <= typed.size(); number++) {
            String line = typed.get(number - 1);
            try {
                if (!line.matches("[\\s,;]*") && (number > 1 || line.matches(".*\\d.*"))) {
                    offers.add(offer(number, line, ledger, recorded, sale, notation));
                }
            } catch (IllegalArgumentException e) {
                lines.add(mistake(number, e.getMessage()));
            }
        }
        for (List<Offer> ofLot : offers.stream()
                .collect(Collectors.groupingBy(offer -> offer.row.lot()))
                .values()) {
            Offer best = best(ofLot, ledger);
            ofLot.forEach(offer -> lines.add(judge(offer, best, ledger, sale, notation)));
        }
        lines.sort(Comparator.comparingInt(Line::number));
        return new PaperBids(lines);
    }

    /** Returns the highest of a lot's lines that compete, or null if no new one beats the result. */
    private static Offer best(List<Offer> ofLot, Ledger ledger) {
        if (ofLot.stream()
                .allMatch(offer ->
                        offer.isRecorded || offer.isBelowStart() || offer.isTooLow() || offer.isBelowReserve())) {
            return null;
        }
        List<SecondChances.Offer> ranking = ofLot.stream().anyMatch(Offer::isRecorded)
                ? SecondChances.of(ledger, ofLot.get(0).row, List.of()).ranking()
                : List.of();
        return ofLot.stream()
                .filter(offer -> !offer.isRecorded
                        || ranking.stream()
                                .anyMatch(bid -> bid.cents() == offer.cents
                                        && bid.bidder().paddle() == offer.paddle))
                .reduce((old, next) ->
                        next.cents > old.cents || next.cents == old.cents && next.isRecorded && !old.isRecorded
                                ? next
                                : old)
                .orElseThrow();
    }

    private static Line mistake(int number, String message) {
        return Line.of(number, Effect.MISTAKE, "line " + number + ": " + message, null);
    }

    private static Offer offer(
            int number, String line, Ledger ledger, RecordedBids recorded, SaleInfo sale, AmountNotation notation) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("give the lot, the paddle and the amount, such as '12 17 130'");
        }
        LotInfo lot = sale.typedLot(parts.group(1));
        if (lot == null) {
            throw new IllegalArgumentException("the sale has no lot " + parts.group(1) + "; check the sheet");
        }
        if (lot.hasFixedPrice()) {
            throw new IllegalArgumentException(
                    "lot " + lot.lot() + " has a fixed price; add it to the guest's bill at the checkout");
        }
        ResultRow row = ledger.row(sale.saleId(), lot.lot());
        int paddle = Integer.parseInt(parts.group(2));
        String amount = parts.group(5);
        boolean isQuoted = !parts.group(4).isEmpty();
        if (!isQuoted && (TWO_AMOUNTS.matcher(amount).find() || parts.group(3).contains(",") && amount.contains(","))) {
            throw new IllegalArgumentException("'" + amount + "' may be two amounts; give one, such as 1250 or 12.50");
        }
        long cents = notation.parse(amount, row.currency());
        Offer offer = new Offer(
                number,
                row,
                lot,
                Optional.ofNullable(sale.secrets().closingTerms().get(lot.lot())),
                paddle,
                cents,
                recorded.contains(row, paddle, cents));
        if (!offer.isRecorded) {
            requireClosed(offer);
            offer.correction(ledger); // The ledger may have an objection of its own.
        }
        return offer;
    }

    private static void requireClosed(Offer offer) {
        LotInfo lot = offer.lot;
        if (lot.isOpen() || lot.phase() == LotPhase.WITHDRAWN) {
            throw new IllegalArgumentException("lot " + lot.lot()
                    + (lot.isOpen()
                            ? " is still open; let the clerk enter this bid"
                            : " was withdrawn; remove the line"));
        }
        if (offer.row.status() == ResultRow.Status.VOIDED) {
            throw new IllegalArgumentException(
                    "the sale of lot " + lot.lot() + " was voided; correct that lot by itself");
        }
    }

    private static Line repeated(Offer offer, Ledger ledger, AmountNotation notation) {
        boolean isHigher = !offer.row.isSold() || offer.cents > offer.row.priceCents();
        return Line.of(
                offer.number,
                Effect.REPEATED,
                offer.words(ledger, notation) + " was entered before, and changes nothing"
                        + (isHigher ? "; if it should win, correct that lot by itself" : ""),
                null);
    }

    private static Line judge(Offer offer, Offer best, Ledger ledger, SaleInfo sale, AmountNotation notation) {
        ResultRow row = offer.row;
        String loss = "";
        if (row.isSold() && row.priceCents() >= offer.cents) {
            loss = "does not beat " + notation.billed(row.priceCents(), row.currency()) + " by "
                    + row.buyer().label();
        } else if (offer.isBelowStart()) {
            loss = "is below the start price of " + notation.billed(offer.lot.priceCents(), row.currency());
        } else if (offer.isTooLow()) {
            loss = "is below the highest bid of " + notation.billed(offer.lot.priceCents(), row.currency());
        } else if (offer.isBelowReserve()) {
            loss = "is below the reserve";
        } else if (offer.isTooLate()) {
            loss = "comes too late, because " + row.buyer().label() + " bought the lot at its buy-now price";
        } else if (best != offer) {
            loss = best == null ? "is not new" : "does not beat line " + best.number;
        }
        if (offer.isRecorded && !loss.isEmpty()) {
            return repeated(offer, ledger, notation);
        }
        Change.Correction change = offer.correction(ledger);
        if (!loss.isEmpty()) {
            Change bid =
                    offer.isBelowStart() ? null : RecordedBids.asBid(change).orElseThrow();
            return Line.of(offer.number, Effect.LOSES, offer.words(ledger, notation) + " " + loss, bid);
        }
        if (offer.isHeldByWinner() && offer.cents <= offer.winnersMaximumCents() && !offer.isWinnersOwn(ledger)) {
            return answered(offer, ledger, notation);
        }
        List<String> doubts = CorrectionDoubts.about(ledger, row, change, sale, notation).stream()
                .map(Doubt::sentence)
                .collect(Collectors.toCollection(ArrayList::new));
        Optional<String> unknown = aboutTheTerms(offer, sale);
        unknown.ifPresent(doubts::add);
        if (offer.isHeldByWinner() && offer.isWinnersOwn(ledger)) {
            doubts.add("Lot " + row.lot() + " already belongs to " + row.buyer().label()
                    + ", who would bid against their own price.");
        }
        if (!row.isSold()
                && offer.cents >= CorrectionDoubts.EXTRA_ZERO * offer.lot.priceCents()
                && offer.lot.priceCents() > 0) {
            doubts.add("That is at least ten times the price at which lot " + row.lot() + " closed.");
        }
        aboutTheCheckout(row, ledger).ifPresent(doubts::add);
        String instead = row.isSold() ? " instead of " + row.buyer().label() : "";
        return new Line(
                offer.number,
                Effect.WINS,
                offer.words(ledger, notation) + " wins" + instead,
                doubts,
                change,
                null,
                unknown.isPresent());
    }

    private static Line answered(Offer offer, Ledger ledger, AmountNotation notation) {
        ResultRow row = offer.row;
        long priceCents = offer.terms.orElseThrow().prices().reply(offer.cents, offer.winnersMaximumCents());
        return new Line(
                offer.number,
                Effect.LOSES,
                offer.words(ledger, notation) + " does not beat the maximum of "
                        + row.buyer().label() + ", who now pays " + notation.billed(priceCents, row.currency()),
                aboutTheCheckout(row, ledger).stream().toList(),
                RecordedBids.asBid(offer.correction(ledger)).orElseThrow(),
                ledger.changes().correct(row.saleId(), row.lot(), null, null, priceCents),
                false);
    }

    private static Optional<String> aboutTheCheckout(ResultRow row, Ledger ledger) {
        return row.isSold() && ledger.bills(row.buyer()).stream().anyMatch(bill -> bill.paidCents() > 0)
                ? Optional.of(row.buyer().label() + " has already been to the checkout.")
                : Optional.empty();
    }

    /** Returns the reason why a winning line may not have won before the close. */
    private static Optional<String> aboutTheTerms(Offer offer, SaleInfo sale) {
        ResultRow row = offer.row;
        if (!row.isSold()) {
            return offer.terms.isEmpty() && Boolean.FALSE.equals(offer.lot.reserveMet())
                    ? Optional.of(
                            "Lot " + row.lot() + " has a reserve that this bid may not reach; check your list of lots.")
                    : Optional.empty();
        }
        String winner = row.buyer().label();
        if (!offer.isHeldByWinner() && offer.cents <= offer.winnersMaximumCents()) {
            return Optional.of(
                    "Lot " + row.lot() + " was won with a maximum that beats this bid, and was then moved to " + winner
                            + "; check whose maximum it was.");
        }
        return sale.takesMaximums() && offer.claim().isEmpty()
                ? Optional.of("On lot " + row.lot() + ", " + winner
                        + " may have had a higher maximum or used the buy-now price, which "
                        + (offer.terms.isEmpty()
                                ? "only the sale's clerks can know"
                                : "an earlier version has not kept")
                        + "; check with the guest.")
                : Optional.empty();
    }

    /** Returns the lines with this effect. */
    public List<Line> with(Effect effect) {
        return lines.stream().filter(line -> line.effect == effect).toList();
    }

    /** Returns the reasons to ask before the corrections are recorded. */
    public List<String> doubts() {
        return lines.stream().flatMap(line -> line.doubts().stream()).toList();
    }

    /** Returns true if somebody has to answer the doubts, even in a script. */
    public boolean mayUndersell() {
        return lines.stream().anyMatch(Line::mayUndersell);
    }

    /** Returns the corrections to record. */
    public List<Change> changes() {
        return lines.stream()
                .map(line -> line.effect == Effect.WINS ? line.change : line.answer)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the losing bids that are not on record yet, which count if a buyer backs out. */
    public List<Change> losingBids(Ledger ledger) {
        Set<List<Object>> known = Stream.concat(
                        changes().stream(),
                        ledger.entries().stream()
                                .filter(entry -> !ledger.isReversed(entry.number()))
                                .map(LedgerEntry::change))
                .flatMap(change -> RecordedBids.asBid(change).stream())
                .map(PaperBids::identity)
                .collect(Collectors.toCollection(HashSet::new));
        List<Change> added = new ArrayList<>();
        for (Line line : with(Effect.LOSES)) {
            if (line.change instanceof Change.PaperBid bid && known.add(identity(bid))) {
                added.add(bid);
            }
        }
        return added;
    }

    /** Leaves out the bidder's name, which may have changed since a sheet was first entered. */
    private static List<Object> identity(Change.PaperBid bid) {
        return List.of(bid.hammer(), bid.bidder().paddle(), bid.cents());
    }
}
