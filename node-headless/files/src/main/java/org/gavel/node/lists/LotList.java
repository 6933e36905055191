package org.gavel.node.lists;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.client.prompts.LotsEntry;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.money.Currencies;

/**
 * A parsed list of lots.
 *
 * @param lots the lots in the list's order, with unique numbers
 * @param notes messages about what was skipped or assumed, for the user to review before the sale
 * @param reading which sheet was read and which column became what
 * @param currency the currency that the headers and cells of the amounts name, or an empty string
 * @param unreadRows for each meaning, the rows whose cells were left out with a note
 * @param assumedThousands an amount such as 45,500, if nothing in the list shows that its comma separates thousands
 */
public record LotList(
        List<Lot> lots,
        List<String> notes,
        Reading reading,
        String currency,
        Map<Meaning, Set<Integer>> unreadRows,
        Optional<String> assumedThousands) {
    /** A long evening sale has about 800 lots. */
    public static final int LOTS_MAX = 1_000;

    public LotList {
        lots = List.copyOf(lots);
        notes = List.copyOf(notes);
    }

    /** Returns whether the lot numbers come from the list. Otherwise they are only the positions of the rows. */
    public boolean hasLotNumbers() {
        return has(Meaning.LOT);
    }

    /** Returns whether the list has a column with this meaning. A list that did not come from a file has all. */
    public boolean has(Meaning meaning) {
        return reading.columns().isEmpty() || reading.has(meaning);
    }

    /**
     * Returns whether the list says what this part of a lot is. An empty cell says that the lot has none. An absent
     * column says nothing, and neither does a cell that was left out because it could not be read.
     */
    public boolean states(Lot lot, Meaning meaning) {
        return has(meaning) && !unreadRows.getOrDefault(meaning, Set.of()).contains(lot.row());
    }

    /** Returns why the list cannot be read in this currency, in which 45,500 may be forty-five and a half. */
    public Optional<String> ambiguityIn(String expected) {
        return assumedThousands
                .filter(amount -> Currencies.mayHaveThousandths(expected))
                .map(amount -> "in " + expected + ", the comma in '" + amount + "' can mean thousands or decimals;"
                        + " write the list's amounts without a separator of thousands, and with at most two decimals");
    }

    /** Returns a note if a sale of this kind would not offer the list's buy-now prices. */
    public Optional<String> noteFor(SaleWay way) {
        long priced = lots.stream().filter(lot -> lot.buyNowCents() != null).count();
        return way != SaleWay.LIVE || priced == 0
                ? Optional.empty()
                : Optional.of("a live sale has no buy now, so the buy-now "
                        + (priced == 1 ? "price of 1 lot is" : "prices of " + priced + " lots are")
                        + " not offered; a timed or silent sale offers them");
    }

    /** Returns the list as the lots of a new sale, or as new items. */
    public LotsEntry entry() {
        return new LotsEntry(
                reading.decoding().entry(),
                lots.stream()
                        .map(lot -> new LotsEntry.Change(
                                lot.toSell(), null, lot.startPriceCents() != null, Optional.empty()))
                        .toList(),
                currency);
    }

    /** Returns the report without the note that {@link #entry} states as a doubt. */
    public List<String> reportBesideDoubts() {
        return reading.decoding().besideDoubt(report());
    }

    /** Returns the lines that say how the list was read, followed by the notes. */
    public List<String> report() {
        return Stream.concat(reading.report().stream(), notes.stream()).toList();
    }
}
