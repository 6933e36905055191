package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/**
 * Draws each marker as a band as wide as its duration, with its name above the plot. Where names would overlap, those
 * of outages and of newer elections are shown. Clicking an election replays it.
 */
final class MarkerLayer extends Region {
    private static final int NAME_ROWS = 2;
    /** The height of a row of names, in multiples of the height of an axis label. */
    private static final double ROW = 1.35;
    /** The least width of a band, in px, so that a short election can be seen. */
    private static final double BAND_MIN = 2;
    /** The number of markers drawn. More would cover the plot; the oldest are left out. */
    private static final int MARKS_MAX = 100;

    private final Consumer<Election> replay;
    private final List<Mark> marks = new ArrayList<>();
    private long fromMs;
    private long toMs = 1;

    MarkerLayer(Consumer<Election> replay) {
        this.replay = replay;
    }

    void show(List<Marker> all, long newFromMs, long newToMs) {
        fromMs = newFromMs;
        toMs = newToMs;
        List<Marker> markers = all.subList(Math.max(0, all.size() - MARKS_MAX), all.size());
        marks.removeIf(mark -> !markers.contains(mark.marker) && getChildren().removeAll(mark.band, mark.name));
        for (Marker marker : markers) {
            if (marks.stream().noneMatch(mark -> mark.marker.equals(marker))) {
                marks.add(new Mark(marker));
            }
        }
        marks.sort((a, b) -> a.isOutage() == b.isOutage()
                ? Long.compare(b.marker.toMs(), a.marker.toMs())
                : Boolean.compare(b.isOutage(), a.isOutage()));
    }

    /** Returns the height that the names need above the plot. */
    double namesHeight(double em) {
        return NAME_ROWS * ROW * em + em / 3;
    }

    void arrange(double em) {
        List<List<double[]>> rows = new ArrayList<>();
        for (int row = 0; row < NAME_ROWS; row++) {
            rows.add(new ArrayList<>());
        }
        for (Mark mark : marks) {
            double end = Math.min(getWidth(), x(mark.marker.toMs()));
            double start = Math.max(0, Math.min(x(mark.marker.fromMs()), end - BAND_MIN));
            mark.name.applyCss();
            mark.name.autosize();
            double width = mark.name.getWidth();
            double nameX = Math.max(0, Math.min(getWidth() - width, (start + end - width) / 2));
            double[] span = {nameX - BAND_MIN, nameX + width + BAND_MIN};
            int row = NAME_ROWS - 1;
            while (row >= 0 && rows.get(row).stream().anyMatch(taken -> taken[0] < span[1] && span[0] < taken[1])) {
                row--;
            }
            mark.name.setVisible(row >= 0);
            double bandTop = NAME_ROWS * ROW * em;
            if (row >= 0) {
                rows.get(row).add(span);
                mark.name.relocate(Math.round(nameX), Math.round(row * ROW * em));
                bandTop = mark.name.getLayoutY() + mark.name.getHeight();
            }
            mark.band.resizeRelocate(
                    Math.round(start), bandTop, Math.round(Math.max(BAND_MIN, end - start)), getHeight() - bandTop);
        }
    }

    private double x(long atMs) {
        return getWidth() * (atMs - fromMs) / (toMs - fromMs);
    }

    private final class Mark {
        private final Marker marker;
        private final Region band = new Region();
        private final Label name;

        Mark(Marker marker) {
            this.marker = marker;
            String kind = isOutage() ? "outage" : "election";
            name = Labels.of(ReadingOrder.leftToRight(marker.name()), "marker-name", kind);
            band.getStyleClass().addAll("marker-band", kind);
            for (Node part : List.of(band, name)) {
                part.setManaged(false);
                if (!isOutage()) {
                    Tooltip summary = new Tooltip(
                            ReadingOrder.leftToRight(marker.election().sentence()));
                    summary.getStyleClass().add("telling");
                    Tooltip.install(part, summary);
                    part.setAccessibleRole(AccessibleRole.BUTTON);
                    part.setAccessibleText("Election: " + marker.election().sentence());
                    part.setOnMouseClicked(event -> replay.accept(marker.election()));
                }
            }
            getChildren().add(0, band);
            getChildren().add(name);
        }

        boolean isOutage() {
            return marker.election() == null;
        }
    }
}
