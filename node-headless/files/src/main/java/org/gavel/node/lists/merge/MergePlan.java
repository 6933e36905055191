package org.gavel.node.lists.merge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.gavel.node.client.prompts.ListText;
import org.gavel.node.client.prompts.LotsEntry;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.merge.LotChange.Kind;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.sale.LotValidation;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.notation.LotNumbers;

/**
 * What a list would add to a sale and change in it. Rows are matched by lot number. Without lot numbers they are
 * matched by title, and the others are appended under unused numbers.
 *
 * @param changes one change for each row, in the order in which the rows are sent
 * @param currency the currency that the rows name, or an empty string
 * @param entry has the doubts about the changes
 */
public record MergePlan(List<LotChange> changes, String currency, LotsEntry entry) {
    public MergePlan {
        changes = List.copyOf(changes);
    }

    /**
     * Plans the update of a sale from a list. A column that the list lacks changes nothing.
     *
     * @throws IllegalArgumentException if the sale would refuse the list for its currency, or for a row that does not
     *     fit the parts of its lot that stay
     */
    public static MergePlan of(SaleInfo sale, LotList list, LongFunction<String> money) {
        Currencies.listObjection(list.currency(), sale.currency())
                .or(() -> list.ambiguityIn(sale.currency()))
                .ifPresent(objection -> {
                    throw new IllegalArgumentException(objection);
                });
        List<SaleLot> rows = list.lots().stream().map(Lot::toSell).toList();
        List<SaleLot> numbered = list.hasLotNumbers()
                ? respelt(rows, sale)
                : TitleMatching.numbered(rows, sale.lots(), field -> list.has(Meaning.of(field)));
        List<Row> merged = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Lot row = list.lots().get(i);
            SaleLot lot =
                    new StatedParts(list, row).appliedTo(sale, numbered.get(i).number());
            LotValidation.complaint(lot).ifPresent(complaint -> {
                throw new IllegalArgumentException("row " + row.row() + " does not fit the prices that stay ("
                        + complaint + "); change the row, or add columns for those prices");
            });
            merged.add(new Row(lot, row.startPriceCents() != null));
        }
        return of(
                sale,
                merged,
                list.hasLotNumbers(),
                list.currency(),
                list.reading().decoding().entry(),
                money);
    }

    /**
     * A complete lot, under the number that it has in the sale.
     *
     * @param statesStartPrice true if the user has given a start price, which may be zero
     */
    record Row(SaleLot lot, boolean statesStartPrice) {}

    static MergePlan of(
            SaleInfo sale,
            List<Row> rows,
            boolean hasLotNumbers,
            String currency,
            ListText text,
            LongFunction<String> money) {
        Map<String, Long> lotsByTitle = sale.lots().stream()
                .collect(Collectors.groupingBy(lot -> Titles.key(lot.title()), Collectors.counting()));
        Map<String, Long> rowsByTitle = rows.stream()
                .collect(Collectors.groupingBy(row -> Titles.key(row.lot().title()), Collectors.counting()));
        boolean live = sale.way() == SaleWay.LIVE;
        List<LotChange> changes = new ArrayList<>();
        List<LotsEntry.Change> assessed = new ArrayList<>();
        for (Row listed : rows) {
            SaleLot row = listed.lot();
            LotInfo before = sale.lot(row.number());
            String title = Titles.key(row.title());
            boolean sharedTitle = lotsByTitle.getOrDefault(title, 0L) > 1 || rowsByTitle.get(title) > 1;
            LotChange change =
                    before == null ? LotChange.added(row) : LotChange.of(before, row, sharedTitle, live, money);
            changes.add(change);
            assessed.add(change.entry(listed.statesStartPrice()));
        }
        if (!hasLotNumbers) {
            // A sale inserts a new lot after the row above it, and appends the new lots that lead the list.
            changes.sort(Comparator.comparing(change -> change.kind() != Kind.ADD));
        }
        return new MergePlan(changes, currency, new LotsEntry(text, assessed, sale.currency()));
    }

    /** A spreadsheet turns 002 into 2. Such a row gets the sale's number, unless another row means that lot too. */
    private static List<SaleLot> respelt(List<SaleLot> rows, SaleInfo sale) {
        Map<String, String> meant = new HashMap<>();
        Map<String, List<String>> alike =
                sale.lots().stream().map(LotInfo::lot).collect(Collectors.groupingBy(LotNumbers::unpadded));
        for (SaleLot row : rows) {
            List<String> candidates = alike.getOrDefault(LotNumbers.unpadded(row.number()), List.of());
            meant.put(row.number(), LotNumbers.resolve(row.number(), candidates.stream()));
        }
        return rows.stream()
                .map(row -> {
                    String number = meant.get(row.number());
                    boolean stays =
                            number.equalsIgnoreCase(row.number()) || Collections.frequency(meant.values(), number) > 1;
                    return stays ? row : row.withNumber(number);
                })
                .toList();
    }

    /** Returns the command that carries out the plan. */
    public SaleWord command() {
        return SaleWord.lots(changes.stream().map(LotChange::lot).toList()).in(currency);
    }

    public long added() {
        return count(Kind.ADD);
    }

    public long changed() {
        return count(Kind.CHANGE) + count(Kind.MOVES_BID);
    }

    private long count(Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }

    /** Returns the counts, such as "1 to add, 2 to change, 30 unchanged". */
    public String summary() {
        return added() + " to add, " + changed() + " to change, " + (changes.size() - added() - changed())
                + " unchanged";
    }

    /** Returns a line for each lot that is added or changed, and says what the plan cannot show. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        changes.stream()
                .filter(change -> change.kind() != Kind.SAME && (change.kind() != Kind.KEEP || isRetitled(change)))
                .forEach(change -> lines.add(change.line()));
        if (count(Kind.KEEP) > 0) {
            lines.add("sold lots stay as they are, and open lots with bids keep their prices");
        }
        if (changed() + count(Kind.SAME) > 0) {
            lines.add(
                    "columns that the list lacks change nothing; changes to the amounts of reserves and increments are not listed or counted");
        }
        return lines;
    }

    private static boolean isRetitled(LotChange change) {
        return !change.before().title().equals(change.lot().title());
    }

    /**
     * Returns whether confirming this plan also confirms one that was made later, since bids and lots may arrive while
     * a person reads. It does if the later plan sends the same lots, adds the same ones and raises no further doubt.
     */
    public boolean covers(MergePlan later) {
        return command().equals(later.command())
                && numbers(Kind.ADD).equals(later.numbers(Kind.ADD))
                && entry.covers(later.entry);
    }

    private List<String> numbers(Kind kind) {

        return changes.stream()
                .filter(change -> change.kind() == kind)
                .map(change -> change.lot().number())
                .toList();
    }
}
