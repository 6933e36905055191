package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.explain.ElectionMessage;

/** Lets tests in other packages read what the Timeline draws of each election. */
public final class DrawnElections {
    private final TimelineModel model = new TimelineModel();

    public void absorb(Tick tick) {
        model.absorb(tick);
    }

    /**
     * Chooses the election, as a click on its line of the log does, and counts its arrows of tokens and announcements.
     */
    public long arrowsOf(Election election) {
        model.update();
        model.prefer(election);
        SpaceTimeDiagram diagram = model.diagram();
        List<SpaceTimeDiagram.Box> boxes = diagram.boxes().stream()
                .filter(box -> box.episode().election() != null)
                .toList();
        for (int i = 1; i < boxes.size(); i++) {
            assertThat(boxes.get(i).fromX())
                    .as("the start of the box after "
                            + boxes.get(i - 1).episode().detail())
                    .isGreaterThanOrEqualTo(boxes.get(i - 1).toX());
        }
        Set<TimelineEntry> own = diagram.box(TimelineEntry.of(election))
                .map(box -> Set.copyOf(box.episode().entries()))
                .orElse(Set.of());
        return diagram.arrows().stream()
                .map(arrow -> arrow.from().entry())
                .filter(entry -> own.contains(entry) && ElectionMessage.isEnd(entry.event()))
                .count();
    }

    /** Returns the heading of the election that was chosen last. */
    public String headingOf(Election election) {
        Episode episode =
                model.diagram().box(TimelineEntry.of(election)).orElseThrow().episode();
        return episode.title() + " " + episode.detail();
    }

    /**
     * Returns the last election's headings on the Timeline that do not fit beside their buttons in the real font. Call
     * it on the JavaFX thread.
     */
    public static List<String> cutHeadings(Scene scene) {
        SpaceTimePane pane = (SpaceTimePane) scene.lookup("#" + Ids.Timeline.DIAGRAM);
        Palette palette = pane.getChildrenUnmodifiable().stream()
                .filter(Palette.class::isInstance)
                .map(Palette.class::cast)
                .findFirst()
                .orElseThrow();
        SpaceTimeDiagram.Box box = pane.diagram().boxes().stream()
                .filter(one -> one.episode().election() != null)
                .reduce((first, second) -> second)
                .orElseThrow();
        String sentence = box.episode().election().sentence();
        double buttons = pane.lookupAll(".replay-election").stream()
                .filter(Node::isVisible)
                .filter(button -> button.getAccessibleText().endsWith(sentence)
                        || button.getAccessibleText().startsWith("Show the next"))
                .mapToDouble(button -> button.getLayoutBounds().getWidth() / pane.unit() + 5)
                .sum();
        List<String> cut = new ArrayList<>();
        if (20
                        + palette.width(box.episode().title(), true)
                        + palette.width(box.episode().detail(), false)
                        + buttons
                > box.toX() - box.fromX()) {
            cut.add(box.episode().detail());
        }
        box.columns().stream()
                .filter(column -> palette.width(column.name(), true) + 2 > column.toX() - column.fromX())
                .forEach(column -> cut.add(column.name()));
        return cut;
    }
}
