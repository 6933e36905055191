package org.gavel.node.lists.merge;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.protocol.auction.DescribedLot;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.notation.Sellers;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Names;

/** Gives the rows of a list without lot numbers the numbers of the lots with the same titles, or unused numbers. */
final class TitleMatching {
    /** The closest matches come first, so that lots with equal titles find their own rows in any order. */
    private static final List<Function<DescribedLot, Object>> KEYS = List.of(
            lot -> List.of(identity(lot), Names.key(Categories.orEmpty(lot.category()))),
            TitleMatching::identity,
            lot -> identity(lot).with(LotField.TITLE, Titles.key(lot.title())),
            lot -> List.of(lot.title(), Sellers.key(lot.texts().get(LotField.SELLER))),
            DescribedLot::title,
            lot -> Titles.key(lot.title()));

    private TitleMatching() {}

    /** Returns the texts that tell lots apart. A thing stays the same with another photo or category. */
    private static LotTexts identity(DescribedLot lot) {
        return lot.texts()
                .with(LotField.PHOTO, null)
                .with(LotField.CATEGORY, null)
                .withoutEmpty();
    }

    /** @param listed says which texts the list has columns for; the others cannot tell its rows apart */
    static List<SaleLot> numbered(List<SaleLot> rows, List<LotInfo> lots, Predicate<LotField> listed) {
        List<String> numbers = new ArrayList<>(Collections.nCopies(rows.size(), null));
        KEYS.forEach(key -> match(rows, lots, lot -> key.apply(() -> only(listed, lot)), numbers));
        BigInteger last = highestNumber(lots);
        List<SaleLot> numbered = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (numbers.get(i) == null) {
                last = last.add(BigInteger.ONE);
                numbers.set(i, last.toString());
            }
            numbered.add(rows.get(i).withNumber(numbers.get(i)));
        }
        return numbered;
    }

    private static LotTexts only(Predicate<LotField> listed, DescribedLot lot) {
        return LotTexts.from(field -> listed.test(field) ? lot.texts().get(field) : null)
                .withoutEmpty();
    }

    static BigInteger highestNumber(List<LotInfo> lots) {
        return lots.stream()
                .map(lot -> new BigInteger("0" + Digits.toAscii(lot.lot()).replaceFirst("\\D.*", "")))
                .reduce(BigInteger.ZERO, BigInteger::max);
    }

    /** Fills in the numbers of unmatched rows that have the same key as an unmatched lot. */
    private static void match(
            List<SaleLot> rows, List<LotInfo> lots, Function<DescribedLot, Object> key, List<String> numbers) {
        Map<Object, Queue<String>> unmatched = new HashMap<>();
        for (LotInfo lot : lots) {
            if (!numbers.contains(lot.lot())) {
                unmatched
                        .computeIfAbsent(key.apply(lot), any -> new ArrayDeque<>())
                        .add(lot.lot());
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            Queue<String> candidates = unmatched.get(key.apply(rows.get(i)));
            if (numbers.get(i) == null && candidates != null) {
                numbers.set(i, candidates.poll());
            }
        }
    }
}
