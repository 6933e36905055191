package org.gavel.protocol.auction.history;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPeople;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.codec.Varints;

/** Holds either the refusals or the other lines of all lots, and keeps them within their limits. */
final class LineTable {

    /** A lot always keeps this many lines, which cover its winning bid and its end. */
    private static final int LOT_MIN = 4;

    /** The whole table is trimmed whenever it has grown by this fraction of its limit. */
    private static final int TRIMS_PER_LIMIT = 10;

    private final int lotMax;
    private final int totalMax;
    private final Map<String, LotLines> lots = new LinkedHashMap<>();
    private long added;

    LineTable(int lotMax, int totalMax) {
        this.lotMax = lotMax;
        this.totalMax = totalMax;
    }

    LotLines open(String lot, HistoryPeople people) {
        return lots.computeIfAbsent(keyOf(lot), key -> new LotLines(lot, people));
    }

    Optional<LotLines> find(String lot) {
        return Optional.ofNullable(lots.get(keyOf(lot)));
    }

    private static String keyOf(String lot) {
        return lot.isEmpty() ? lot : SaleLot.key(lot);
    }

    Collection<LotLines> all() {
        return lots.values();
    }

    /** Trims in batches, so that a bid costs little. Returns true if older lines may have gone. */
    boolean add(HistoryLine line, HistoryPeople people) {
        LotLines lot = open(line.lot(), people);
        lot.add(line);
        boolean isLotFull = lot.addedSinceTrim() >= 2L * lotMax;
        if (isLotFull) {
            lot.trimTo(lotMax);
        }
        return ++added % (totalMax / TRIMS_PER_LIMIT) == 0 && trimTo(totalMax) || isLotFull;
    }

    int size() {
        return sizeWith(Integer.MAX_VALUE);
    }

    private int sizeWith(int perLot) {
        return lots.values().stream()
                .mapToInt(lot -> Math.min(lot.size(), perLot))
                .sum();
    }

    /** Shortens the longest lots, but leaves at least this many lines in all. Returns true if any have gone. */
    boolean trimTo(int total) {
        int before = size();
        if (before <= total) {
            return false;
        }
        int perLot = IntStream.iterate(Math.max(LOT_MIN, total / lots.size()), level -> level + 1)
                .filter(level -> sizeWith(level) >= total)
                .findFirst()
                .orElseThrow();
        lots.values().forEach(lot -> lot.trimTo(perLot));
        return size() < before;
    }

    void write(Varints out) {
        out.put(added).put(lots.size());
        lots.values().forEach(lot -> lot.write(out));
    }

    void read(Varints.Reader in, HistoryPeople people) {
        added = in.number();
        in.list(() -> LotLines.read(in, people)).forEach(lot -> lots.put(keyOf(lot.lot()), lot));
    }
}
