package org.gavel.desktop.screens.election;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.protocol.identity.Uid;

/**
 * The ring of an electing group, as its messages show it. An auction's ring skips the nodes that do not serve it.
 *
 * @param forwarders the nodes that pass tokens on without being candidates
 */
record TokenWay(Set<ElectionScene.Leg> legs, List<Uid> forwarders) {
    private static final TokenWay NONE = new TokenWay(Set.of(), List.of());

    /** A node changes its successor when it skips one, so each has the legs of the nearest step in which it sends. */
    static TokenWay of(Playback playback) {
        if (playback.isStalled()
                || playback.step().stage() != Stage.TOKENS
                        && legs(playback.step()).isEmpty()) {
            return NONE;
        }
        List<Step> steps = playback.script().steps();
        Map<Uid, List<ElectionScene.Leg>> bySender = new TreeMap<>();
        IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> Math.abs(index - playback.index())))
                .forEach(index -> legs(steps.get(index)).forEach(bySender::putIfAbsent));
        Set<Uid> candidates = steps.stream()
                .flatMap(step -> step.cast().candidates().stream())
                .collect(Collectors.toSet());
        return new TokenWay(
                bySender.values().stream().flatMap(List::stream).collect(Collectors.toSet()),
                bySender.keySet().stream()
                        .filter(node -> !candidates.contains(node))
                        .toList());
    }

    private static Map<Uid, List<ElectionScene.Leg>> legs(Step step) {
        return step.flights().stream()
                .filter(flight -> flight.kind() == Flight.Kind.TOKEN || flight.kind() == Flight.Kind.ANNOUNCEMENT)
                .filter(flight -> !flight.from().equals(flight.to()))
                .map(flight -> new ElectionScene.Leg(flight.from(), flight.to()))
                .collect(Collectors.groupingBy(ElectionScene.Leg::from));
    }
}
