package org.gavel.desktop.screens.charts;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.StackingRow;
import org.gavel.desktop.ui.glossary.Glossary;
import org.gavel.desktop.ui.glossary.GlossaryTerm;
import org.gavel.node.text.Durations;

/** One chart with its title and its latest value. A value that is not live is grey, and stands beside its age. */
final class ChartCard extends VBox {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private final String title;
    private final String unit;
    private final TimeSeries series;
    private final Label value = Labels.untruncated("", "headline", "now");
    private final Label age = Labels.of("", "caption");
    private final Label empty = Labels.wrapping("", "subtle", "small", "no-points");
    private final Plot plot;

    /** @param whyEmpty shown in place of the line while there is no point */
    ChartCard(
            String title, String meaning, String unit, String whyEmpty, TimeSeries series, Consumer<Election> replay) {
        this.title = title;
        this.unit = unit;
        this.series = series;
        plot = new Plot(new MarkerLayer(replay));
        empty.setText(whyEmpty);
        empty.setMouseTransparent(true);
        Label name = Labels.of(title, "title");
        GlossaryTerm.attach(name, Glossary.usedIn(title).stream().findFirst().orElse(""));
        HBox named = new HBox(name);
        named.getStyleClass().add("chart-head");
        HBox.setHgrow(named, Priority.ALWAYS);
        HBox latest = new HBox(age, value);
        latest.getStyleClass().add("chart-head");
        HBox head = new StackingRow();
        head.getChildren().addAll(named, latest);
        head.getStyleClass().add("chart-head");
        StackPane body = new StackPane(plot, empty);
        body.setMinSize(0, 0);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().addAll(head, Labels.wrapping(meaning, "caption"), body);
        getStyleClass().addAll("card", "chart-card");
        setMinSize(0, 0);
        setPrefSize(0, 0);
    }

    void showTicks(List<Long> timesMs) {
        plot.showTicks(timesMs);
    }

    void show(List<Marker> markers, long fromMs, long toMs) {
        List<TimeSeries.Point> points = series.since(fromMs);
        plot.show(points, markers, fromMs, toMs);
        empty.setVisible(points.isEmpty());
        TimeSeries.Point last = series.last().orElse(null);
        value.setText(last == null ? "" : String.format(Locale.ROOT, "%.1f", last.value()) + unit);
        value.pseudoClassStateChanged(STALE, !series.isLive());
        age.setText(
                last == null
                        ? "not measured yet"
                        : series.isLive() ? "" : Durations.clock(toMs - last.atMs()) + " ago");
        plot.setAccessibleText((title + ": " + value.getText() + " " + age.getText()).strip());
    }
}
