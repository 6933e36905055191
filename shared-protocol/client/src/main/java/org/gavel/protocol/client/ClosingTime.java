package org.gavel.protocol.client;

import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.gavel.protocol.auction.LotPhase;

/**
 * When the lots of a silent sale close, in ms since 1970. A soft close may still add time to single lots.
 *
 * @param firstAtMs the end of the lot that closes first
 * @param lastAtMs the end of the lot that closes last
 */
public record ClosingTime(long firstAtMs, long lastAtMs) {
    /** Works it out from the time that the open lots have left, so it is true by the clock that shows it. */
    static Optional<ClosingTime> ofOpenLots(SaleInfo sale, long wallClockMs) {
        LongSummaryStatistics left = sale.lots().stream()
                .filter(LotInfo::isOpen)
                .mapToLong(sale::leftMs)
                .summaryStatistics();
        return left.getCount() == 0
                ? Optional.empty()
                : Optional.of(new ClosingTime(wallClockMs + left.getMin(), wallClockMs + left.getMax()));
    }

    static ClosingTime planned(SaleInfo sale) {
        long waiting = sale.lots().stream()
                .filter(lot -> lot.phase() == LotPhase.WAITING)
                .count();
        long staggerMs = sale.terms() == null ? 0 : sale.terms().staggerMs();
        return new ClosingTime(sale.plannedCloseMs(), sale.plannedCloseMs() + Math.max(0, waiting - 1) * staggerMs);
    }
}
