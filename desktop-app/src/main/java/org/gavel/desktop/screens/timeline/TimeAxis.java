package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Maps time to a horizontal position. Time passes at a constant rate, with two exceptions: a quiet stretch is skipped,
 * and a millisecond is as wide as its messages need. A bid takes 2 ms and a failover up to seconds, so no single scale
 * could show both.
 */
final class TimeAxis {
    /** A longer stretch without a mark is skipped. */
    static final long QUIET_MS = 300;

    static final double SKIP_WIDTH = 24;
    private static final double WIDTH_PER_MS = 0.3;
    private static final double GAP_MIN = 4;
    private static final double MARGIN = 36;

    /**
     * One millisecond in which something is drawn.
     *
     * @param originMs the first instant since the last skip
     */
    record Instant(long atMs, long originMs, double fromX, double toX) {}

    /** A quiet stretch, drawn as a band that is {@link #SKIP_WIDTH} wide. */
    record Skip(double x, long ms) {}

    private final List<Instant> instants = new ArrayList<>();
    private final List<Skip> skips = new ArrayList<>();

    /**
     * Returns the leftmost position for an event. Times must not decrease from call to call.
     *
     * @param reservedX the position up to which labels need room; a skip begins beyond it
     */
    double advance(long atMs, double reservedX) {
        if (instants.isEmpty()) {
            return begin(atMs, atMs, MARGIN);
        }
        Instant last = last();
        long elapsedMs = atMs - last.atMs();
        if (elapsedMs == 0) {
            return last.fromX();
        }
        if (elapsedMs > QUIET_MS) {
            double x = Math.max(reservedX, last.toX() + MARGIN);
            skips.add(new Skip(x, elapsedMs));
            return begin(atMs, atMs, x + SKIP_WIDTH + MARGIN);
        }
        return begin(atMs, last.originMs(), last.toX() + Math.max(GAP_MIN, elapsedMs * WIDTH_PER_MS));
    }

    private double begin(long atMs, long originMs, double x) {
        instants.add(new Instant(atMs, originMs, x, x));
        return x;
    }

    /** Makes the current millisecond include a mark. */
    void include(double x, boolean isFirstMark) {
        Instant last = last();
        instants.set(
                instants.size() - 1,
                new Instant(last.atMs(), last.originMs(), isFirstMark ? x : last.fromX(), Math.max(last.toX(), x)));
    }

    private Instant last() {
        return instants.get(instants.size() - 1);
    }

    /** Returns the position of any time. A time within a skipped stretch lies on its band. */
    double x(long atMs) {
        int found =
                Collections.binarySearch(instants, new Instant(atMs, 0, 0, 0), Comparator.comparingLong(Instant::atMs));
        if (found >= 0) {
            return instants.get(found).toX();
        }
        int next = -found - 1;
        if (next == 0) {
            return 0;
        }
        Instant before = instants.get(next - 1);
        if (next == instants.size()) {
            return before.toX() + MARGIN;
        }
        Instant after = instants.get(next);
        if (after.atMs() == after.originMs()) {
            Skip skip = skips.stream()
                    .filter(each -> each.x() > before.toX())
                    .findFirst()
                    .orElseThrow();
            return skip.x() + SKIP_WIDTH / 2;
        }
        return before.toX() + (after.fromX() - before.toX()) * (atMs - before.atMs()) / (after.atMs() - before.atMs());
    }

    List<Instant> instants() {
        return instants;
    }

    List<Skip> skips() {
        return skips;
    }

    static String elapsed(long ms) {
        return ms < 1_000 ? "+" + ms + " ms" : String.format(Locale.ROOT, "+%.3f s", ms / 1_000.0);
    }

    static String label(Skip skip) {
        long seconds = skip.ms() / 1_000;
        if (seconds < 60) {
            return String.format(Locale.ROOT, "%.1f s skipped", skip.ms() / 1_000.0);
        }
        return seconds / 60 + " min " + seconds % 60 + " s skipped";
    }
}
