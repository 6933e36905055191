package org.gavel.node.catalogue.merge;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.LotInfo;

/** Gives the rows of a list without lot numbers the numbers of the lots with the same titles, or unused numbers. */
final class TitleMatching {
    private record Texts(String title, String seller, String description) {}

    /** The closest matches come first, so that lots with equal titles find their own rows in any order. */
    private static final List<Function<Texts, Object>> KEYS = List.of(
            texts -> texts,
            texts -> List.of(Titles.key(texts.title()), texts.description(), texts.seller()),
            texts -> List.of(texts.title(), texts.seller()),
            Texts::title,
            texts -> Titles.key(texts.title()));

    private TitleMatching() {}

    static List<SaleLot> numbered(List<SaleLot> rows, List<LotInfo> lots) {
        List<String> numbers = new ArrayList<>(Collections.nCopies(rows.size(), null));
        KEYS.forEach(key -> match(rows, lots, key, numbers));
        BigInteger last = lots.stream()
                .map(lot -> new BigInteger("0" + lot.lot().replaceFirst("\\D.*", "")))
                .reduce(BigInteger.ZERO, BigInteger::max);
        List<SaleLot> numbered = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (numbers.get(i) == null) {
                last = last.add(BigInteger.ONE);
                numbers.set(i, last.toString());
            }
            SaleLot row = rows.get(i);
            numbered.add(new SaleLot(
                    numbers.get(i),
                    row.title(),
                    row.description(),
                    row.startPriceCents(),
                    row.incrementCents(),
                    row.reserveCents(),
                    row.seller(),
                    row.photo(),
                    row.buyNowCents()));
        }
        return numbered;
    }

    /** Fills in the numbers of unmatched rows that have the same key as an unmatched lot. */
    private static void match(
            List<SaleLot> rows, List<LotInfo> lots, Function<Texts, Object> key, List<String> numbers) {
        Map<Object, Queue<String>> unmatched = new HashMap<>();
        for (LotInfo lot : lots) {
            if (!numbers.contains(lot.lot())) {
                Texts texts =
                        new Texts(lot.title(), LotChange.orEmpty(lot.seller()), LotChange.orEmpty(lot.description()));
                unmatched
                        .computeIfAbsent(key.apply(texts), any -> new ArrayDeque<>())
                        .add(lot.lot());
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            SaleLot row = rows.get(i);
            Queue<String> candidates =
                    unmatched.get(key.apply(new Texts(row.title(), row.seller(), row.description())));
            if (numbers.get(i) == null && candidates != null) {
                numbers.set(i, candidates.poll());
            }
        }
    }
}
