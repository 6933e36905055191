package org.gavel.desktop.model.story;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterView;

/** The cluster as the app has lately seen it, so that a story's steps can be drawn on their own instants. */
final class RecentViews {
    /** A story takes its pictures from before and after its events, so a few views a second are enough. */
    private static final long SPACING_MS = 200;

    /** The statuses that show an event's effect arrive within this time of it, unless many apps are watching. */
    private static final long STATUS_LAG_MS = 400;

    private final NavigableMap<Long, ClusterView> views = new TreeMap<>();
    private ClusterView latest = ClusterView.EMPTY;

    void add(ClusterView view) {
        latest = view;
        if (views.isEmpty() || view.nowMs() - views.lastKey() >= SPACING_MS) {
            views.put(view.nowMs(), view);
            views.headMap(view.nowMs() - 2 * RecentEvents.KEPT_MS).clear();
        }
    }

    ClusterView latest() {
        return latest;
    }

    /** Returns the last view that cannot show what has happened at this time, or else the oldest. */
    ClusterView before(long atMs) {
        Map.Entry<Long, ClusterView> earlier = views.lowerEntry(atMs);
        return (earlier == null ? views.firstEntry() : earlier).getValue();
    }

    /** Returns the first view that shows what has happened at this time and meets the condition, or else the latest. */
    ClusterView after(long atMs, Predicate<ClusterView> isWanted) {
        return first(atMs + STATUS_LAG_MS, isWanted);
    }

    /** Returns the first view from this time on that meets the condition, or else the latest. */
    ClusterView first(long fromMs, Predicate<ClusterView> isWanted) {
        return views.tailMap(fromMs).values().stream()
                .filter(isWanted)
                .findFirst()
                .orElse(latest);
    }

    void clear() {
        views.clear();
        latest = ClusterView.EMPTY;
    }
}
