package org.gavel.desktop.model;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.identity.Uid;

/** Times the starting nodes, because one may die before the app has heard from it. */
final class SlowStarts {
    private static final long USUAL_START_MS = 10_000;

    private final Map<Uid, Long> sinceMs = new HashMap<>();

    PowerView mark(PowerView power, long nowMs) {
        power.nodes().keySet().forEach(node -> sinceMs.putIfAbsent(node, nowMs));
        sinceMs.keySet().removeIf(node -> power.of(node) != NodePower.STARTING);
        return new PowerView(
                power.nodes(),
                sinceMs.keySet().stream()
                        .filter(node -> nowMs - sinceMs.get(node) > USUAL_START_MS)
                        .collect(Collectors.toSet()));
    }
}
