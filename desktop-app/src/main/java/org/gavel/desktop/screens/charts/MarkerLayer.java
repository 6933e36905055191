package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/**
 * Draws each marker as a band as wide as its duration, with its name above the plot. Clicking an election replays it.
 */
final class MarkerLayer extends Region {
    /** The height of a row of names, in multiples of the height of an axis label. */
    private static final double ROW = 1.35;
    /** A band is drawn this much wider on each side, in px, so that it can be clicked. The margin is invisible. */
    private static final double MARGIN = 4;
    /** The number of markers drawn. More would cover the plot; the oldest are left out. */
    private static final int MARKERS_MAX = 60;

    private final Consumer<Election> replay;
    private final Map<Marker, Region> bands = new HashMap<>();
    private final List<Label> names = new ArrayList<>();
    private final Label ruler = Labels.of("", "marker-name");
    private List<Marker> markers = List.of();
    private long fromMs;
    private long toMs = 1;

    MarkerLayer(Consumer<Election> replay) {
        this.replay = replay;
        ruler.setVisible(false);
        getChildren().add(ruler);
    }

    void show(List<Marker> all, long newFromMs, long newToMs) {
        fromMs = newFromMs;
        toMs = newToMs;
        markers = all.subList(Math.max(0, all.size() - MARKERS_MAX), all.size());
        bands.entrySet()
                .removeIf(band ->
                        !markers.contains(band.getKey()) && getChildren().remove(band.getValue()));
        markers.forEach(marker -> bands.computeIfAbsent(marker, this::band));
    }

    private Region band(Marker marker) {
        Region band = new Region();
        band.getStyleClass().addAll("marker-band", kind(marker));
        band.setManaged(false);
        if (marker.election() != null) {
            Tooltip summary =
                    new Tooltip(ReadingOrder.leftToRight(marker.election().sentence()));
            summary.getStyleClass().add("telling");
            Tooltip.install(band, summary);
            band.setPickOnBounds(true);
            band.setAccessibleRole(AccessibleRole.BUTTON);
            band.setAccessibleText("Election: " + marker.election().sentence());
            band.setOnMouseClicked(event -> replay.accept(marker.election()));
        }
        getChildren().add(0, band);
        return band;
    }

    /** Returns the height that the names need above the plot. */
    double namesHeight(double em) {
        return (MarkerNames.ROWS * ROW + 1.0 / 2) * em;
    }

    void arrange(double em) {
        Map<String, Double> widths = new HashMap<>();
        List<MarkerNames.Name> placed = new MarkerNames(
                        getWidth(), this::x, text -> widths.computeIfAbsent(text, this::measure))
                .place(markers);
        while (names.size() > placed.size()) {
            getChildren().remove(names.remove(names.size() - 1));
        }
        while (names.size() < placed.size()) {
            names.add(new Label());
            getChildren().add(names.get(names.size() - 1));
        }
        for (int i = 0; i < placed.size(); i++) {
            MarkerNames.Name name = placed.get(i);
            Label label = names.get(i);
            label.getStyleClass()
                    .setAll("label", "marker-name", kind(name.markers().get(0)));
            label.setText(ReadingOrder.leftToRight(name.text()));
            label.applyCss();
            label.autosize();
            label.relocate(Math.round(name.x()), Math.round((MarkerNames.ROWS - name.row() - 0.8) * ROW * em));
            name.markers().forEach(marker -> placeBand(marker, label.getLayoutY() + label.getHeight()));
        }
    }

    private void placeBand(Marker marker, double top) {
        double end = Math.round(Math.min(getWidth(), x(marker.toMs())));
        double start = Math.round(Math.max(0, Math.min(x(marker.fromMs()), end - 1)));
        bands.get(marker).resizeRelocate(start - MARGIN, top, end - start + 2 * MARGIN, getHeight() - top);
    }

    private double measure(String text) {
        ruler.setText(text);
        return ruler.prefWidth(-1);
    }

    private static String kind(Marker marker) {
        return marker.election() == null ? "outage" : "election";
    }

    private double x(long atMs) {
        return getWidth() * (atMs - fromMs) / (toMs - fromMs);
    }
}
