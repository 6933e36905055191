package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import javafx.scene.Group;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Shape;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.protocol.identity.Uid;

/** Draws a band behind the living nodes of each auction, and a line along each side of a network partition. */
final class BandLayer extends Group {
    /** The number of band colours. Further auctions repeat them. */
    private static final int COLOURS = 3;
    /** How far a side's line reaches towards a neighbour of another side, in seats. */
    private static final double SIDE_REACH = 0.36;

    /** Seats that follow each other clockwise. */
    record Run(int first, int length) {}

    private record Band(List<Integer> seats, boolean chosen) {}

    private List<Band> bands = List.of();
    private List<List<Uid>> sides = List.of();
    private Seating seating;

    /** Splits some seats of a ring into runs. */
    static List<Run> runs(List<Integer> seats, int count) {
        if (seats.size() == count) {
            return List.of(new Run(0, count));
        }
        List<Run> runs = new ArrayList<>();
        for (int seat : seats) {
            if (!seats.contains(Math.floorMod(seat - 1, count))) {
                int length = 1;
                while (seats.contains((seat + length) % count)) {
                    length++;
                }
                runs.add(new Run(seat, length));
            }
        }
        return runs;
    }

    void show(ClusterView view, String chosen, Seating newSeating, Set<Mark> marks) {
        List<Band> now = new ArrayList<>();
        for (GroupView group : view.groups()) {
            List<Integer> seats = group.members().stream()
                    .filter(newSeating::has)
                    .map(newSeating::seat)
                    .filter(seat -> view.nodes().get(seat).health().isLiving())
                    .toList();
            now.add(new Band(seats, group.auctionId().equals(chosen)));
            marks.add(Mark.BAND);
        }
        if (!view.sides().isEmpty()) {
            Collections.addAll(marks, Mark.SIDE_A, Mark.SIDE_B);
        }
        if (newSeating == seating && now.equals(bands) && view.sides().equals(sides)) {
            return;
        }
        seating = newSeating;
        bands = now;
        sides = view.sides();
        getChildren().clear();
        for (int i = 0; i < bands.size(); i++) {
            drawBand(bands.get(i), i);
        }
        for (int i = 0; i < sides.size(); i++) {
            drawSide(sides.get(i), i);
        }
    }

    private void drawBand(Band band, int number) {
        RingLayout layout = seating.layout();
        for (Run run : runs(band.seats(), layout.count())) {
            Shape shape = run.length() == 1
                    ? new Circle(layout.seatX(run.first()), layout.seatY(run.first()), layout.haloRadius() / 2)
                    : line(0, run.first(), run.length() - (run.length() == layout.count() ? 0 : 1));
            shape.setStrokeWidth(layout.haloRadius() * (run.length() == 1 ? 1 : 2));
            shape.getStyleClass().addAll("band", "colour-" + number % COLOURS);
            if (band.chosen()) {
                shape.getStyleClass().add("chosen");
            }
            if (bands.size() > 1) {
                shape.getStyleClass().add("one-of-several");
            }
            getChildren().add(shape);
        }
    }

    private void drawSide(List<Uid> members, int number) {
        RingLayout layout = seating.layout();
        List<Integer> seats =
                members.stream().filter(seating::has).map(seating::seat).toList();
        for (Run run : runs(seats, layout.count())) {
            Shape line = line(layout.haloRadius() - 2, run.first() - SIDE_REACH, run.length() - 1 + 2 * SIDE_REACH);
            line.getStyleClass().addAll("side", (number == 0 ? Mark.SIDE_A : Mark.SIDE_B).styleClass());
            getChildren().add(line);
        }
    }

    private Shape line(double outside, double fromSeat, double seats) {
        Polyline line = new Polyline();
        line.getPoints()
                .setAll(Route.alongside(seating.layout(), fromSeat, seats, outside)
                        .points());
        return line;
    }
}
