package org.gavel.desktop.shell.bars;

import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.util.StringConverter;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The dials of a replay: play, step, scrub, speed. Hidden in front of any other feed. */
public final class ReplayBar extends HBox {
    private static final Double[] SPEEDS = {0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 20.0};

    private final Button play = new Button();
    private final Slider scrub = new Slider();
    private final ElectionMarks marks;
    private final Label at = Labels.untruncated("", "mono");
    private ReplayControls controls;
    private boolean showing;

    /**
     * @param jump to an election
     */
    public ReplayBar(Consumer<Election> jump) {
        super();
        setId(Ids.REPLAY_BAR);
        getStyleClass().addAll("simulation-bar", "replay-bar");
        setAlignment(Pos.CENTER_LEFT);
        Visibility.show(false, this);
        play.setId(Ids.REPLAY_PLAY);
        play.setMinWidth(USE_PREF_SIZE);
        play.setOnAction(event -> controls.play(!controls.playing()));
        scrub.setId(Ids.REPLAY_SCRUB);
        scrub.setAccessibleText("Position in the recording");
        scrub.setMaxWidth(Double.MAX_VALUE);
        marks = new ElectionMarks(scrub, jump);
        StackPane way = new StackPane(scrub, marks);
        way.setMinWidth(0);
        HBox.setHgrow(way, Priority.ALWAYS);
        scrub.valueProperty().addListener((property, was, now) -> {
            if (!showing && controls != null) {
                controls.seek(controls.beginMs() + now.longValue());
            }
        });
        getChildren().addAll(step(Feather.SKIP_BACK, Ids.REPLAY_BACK, "Previous event", false), play,
            step(Feather.SKIP_FORWARD, Ids.REPLAY_STEP, "Next event", true), way, at, speed());
    }

    private Button step(Feather icon, String id, String sentence, boolean forward) {
        Button button = new Button("", new FontIcon(icon));
        button.setId(id);
        button.setAccessibleText(sentence);
        button.setTooltip(new Tooltip(sentence));
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> controls.step(forward));
        return button;
    }

    private ChoiceBox<Double> speed() {
        ChoiceBox<Double> speed = new ChoiceBox<>();
        speed.setId(Ids.REPLAY_SPEED);
        speed.setAccessibleText("Speed");
        speed.setConverter(new StringConverter<>() {
            @Override
            public String toString(Double factor) {
                return factor == null ? "" : (factor < 1 ? factor.toString() : Long.toString(Math.round(factor))) + "×";
            }

            @Override
            public Double fromString(String text) {
                return Double.valueOf(text.replace("×", ""));
            }
        });
        speed.getItems().setAll(SPEEDS);
        speed.setValue(1.0);
        speed.setMinWidth(USE_PREF_SIZE);
        speed.valueProperty().addListener((property, was, now) -> {
            if (controls != null && now != null) {
                controls.speed(now);
            }
        });
        return speed;
    }

    void show(ClusterFeed feed) {
        controls = ReplayControls.of(feed).orElse(null);
        Visibility.show(controls != null, this);
        if (controls == null) {
            return;
        }
        String word = controls.playing() ? "Pause" : "Play";
        if (!word.equals(play.getText())) {
            play.setText(word);
            play.setGraphic(new FontIcon(controls.playing() ? Feather.PAUSE : Feather.PLAY));
        }
        long length = controls.endMs() - controls.beginMs();
        long place = controls.positionMs() - controls.beginMs();
        showing = true;
        scrub.setMax(Math.max(1, length));
        if (!scrub.isValueChanging()) {
            scrub.setValue(place);
        }
        showing = false;
        marks.show(controls.elections(), controls.beginMs(), controls.endMs());
        at.setText(Durations.clock(place) + " of " + Durations.clock(length));
    }
}
