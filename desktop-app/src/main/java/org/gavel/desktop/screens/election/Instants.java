package org.gavel.desktop.screens.election;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Step;

/** Remembers the cluster as it was at each step of the known elections, so that a step is drawn on its own instant. */
final class Instants {
    private final Map<Long, ElectionScript> scripts = new HashMap<>();

    /** The view in which each step first appeared, by the script's ID and the step's key. */
    private final Map<Long, Map<String, ClusterView>> views = new HashMap<>();

    /** The last view before each election ended, by the script's ID. */
    private final Map<Long, ClusterView> origins = new HashMap<>();

    private ClusterView previous = ClusterView.EMPTY;

    void observe(ClusterView view) {
        Set<Long> known = new HashSet<>();
        for (ElectionScript script : view.elections().scripts()) {
            known.add(script.id());
            ElectionScript earlier = scripts.put(script.id(), script);
            if (earlier == null || !earlier.isFinished()) {
                origins.put(script.id(), previous);
            }
            if (earlier != null
                    && earlier.cause() != script.cause()
                    && script.cause().isFailure()) {
                // The steps now begin with a failure, which had not happened at their earlier instants.
                views.remove(script.id());
            }
            if (earlier != script) {
                Map<String, ClusterView> steps = views.computeIfAbsent(script.id(), id -> new HashMap<>());
                script.steps().forEach(step -> steps.putIfAbsent(step.key(), view));
            }
        }
        scripts.keySet().retainAll(known);
        views.keySet().retainAll(known);
        origins.keySet().retainAll(known);
        previous = view;
    }

    /** Returns the cluster just before the election ended; it is empty if that was not seen. */
    ClusterView before(ElectionScript script) {
        return origins.getOrDefault(script.id(), ClusterView.EMPTY);
    }

    /** Returns the cluster at a step. A step whose events came late is no later than the steps that follow it. */
    Optional<ClusterView> at(ElectionScript script, int index) {
        Map<String, ClusterView> steps = views.getOrDefault(script.id(), Map.of());
        return script.steps().stream()
                .skip(index)
                .map(Step::key)
                .filter(steps::containsKey)
                .map(steps::get)
                .min(Comparator.comparingLong(ClusterView::nowMs));
    }

    Optional<ClusterView> atEnd(ElectionScript script) {
        return at(script, script.steps().size() - 1);
    }

    void clear() {
        scripts.clear();
        views.clear();
        origins.clear();
        previous = ClusterView.EMPTY;
    }
}
