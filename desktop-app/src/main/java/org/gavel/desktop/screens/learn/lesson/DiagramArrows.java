package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.desktop.screens.learn.lesson.Diagram.Arrow;

/** Collects the arrows of a message diagram. Consecutive equal messages from or to one party share an arrow. */
final class DiagramArrows {
    private final List<Arrow> arrows = new ArrayList<>();

    void add(String from, String to, String label, boolean lost) {
        Arrow arrow = new Arrow(List.of(from), List.of(to), label, lost ? List.of(to) : List.of());
        Arrow last = arrows.isEmpty() ? null : arrows.get(arrows.size() - 1);
        if (last != null
                && last.label().equals(label)
                && (last.from().equals(arrow.from())
                        || last.to().equals(arrow.to()) && last.lostFor().equals(arrow.lostFor()))) {
            arrows.remove(arrows.size() - 1);
            arrow = new Arrow(
                    union(last.from(), arrow.from()),
                    union(last.to(), arrow.to()),
                    label,
                    union(last.lostFor(), arrow.lostFor()));
        }
        arrows.add(arrow);
    }

    List<Arrow> all() {
        return arrows;
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
