package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Labels;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.GroupAccount;

/** Draws the area of each side of a partition, with what that side can do, and the dividers between the areas. */
final class PartitionLayer extends Group {
    private record Heading(String title, String ability, String style) {
        static Heading of(Split.Side side, GroupAccount group) {
            String otherwise = group.state() == GroupState.UNKNOWN ? "unknown" : "minority";
            return new Heading(side.title(), side.ability(group), side.hasQuorum(group) ? "majority" : otherwise);
        }
    }

    private Seating seating;
    private List<Heading> sides = List.of();
    private int unheard;

    void show(Optional<Split> split, GroupAccount inFocus, Seating newSeating) {
        List<Split.Side> all = split.map(Split::sides).orElse(List.of());
        List<Heading> now = all.stream().map(side -> Heading.of(side, inFocus)).toList();
        int nowUnheard = split.flatMap(Split::unheard).map(all::indexOf).orElse(-1);
        if (newSeating == seating && now.equals(sides) && nowUnheard == unheard) {
            return;
        }
        seating = newSeating;
        sides = now;
        unheard = nowUnheard;
        getChildren().clear();
        for (int i = 0; i < sides.size(); i++) {
            Bounds frame = seating.circles().get(i).frame();
            drawArea(sides.get(i), frame);
            if (i > 0) {
                drawDivider(frame, i);
            }
        }
    }

    private void drawArea(Heading side, Bounds frame) {
        VBox area =
                new VBox(Labels.wrapping(side.title(), "side-title"), Labels.wrapping(side.ability(), "side-ability"));
        area.getStyleClass().addAll("side-area", side.style());
        area.setManaged(false);
        getChildren().add(area);
        area.resizeRelocate(frame.getMinX(), frame.getMinY(), frame.getWidth(), frame.getHeight());
        area.applyCss();
        area.layout();
    }

    /** The arrow of a one-way cut points in the direction in which datagrams still arrive. */
    private void drawDivider(Bounds right, int side) {
        double em = seating.layout().em();
        double x = right.getMinX() - Seating.GAP_EM * em / 2;
        Line line = new Line(x, right.getMinY(), x, right.getMaxY());
        line.getStyleClass().add("partition-line");
        getChildren().add(line);
        if (unheard == side || unheard == side - 1) {
            Pill arrow = new Pill();
            arrow.setGraphic(Glyphs.shape(
                    unheard == side ? "M 0 0 H 64 M 56 -6 L 64 0 L 56 6" : "M 64 0 H 0 M 8 -6 L 0 0 L 8 6",
                    "one-way-arrow"));
            getChildren().add(arrow);
            arrow.dress("Messages pass\nthis way only", "one-way");
            arrow.centreAt(x, right.getMaxY() - arrow.getHeight() / 2);
        }
    }

    /** Returns the room that labels must leave free. */
    List<Bounds> taken() {
        return getChildren().stream()
                .filter(Pill.class::isInstance)
                .map(Node::getBoundsInParent)
                .toList();
    }
}
