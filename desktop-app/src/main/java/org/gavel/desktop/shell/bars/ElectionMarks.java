package org.gavel.desktop.shell.bars;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/**
 * Marks the elections on the replay's slider. The marks are a single Tab stop, and the arrow keys move between them.
 */
final class ElectionMarks extends Pane {
    /**
     * Half the width of the slider's thumb, in multiples of the font size. The thumb's centre stops this far from each
     * end.
     */
    private static final double THUMB_EM = 0.6;

    private final Slider slider;
    private final Consumer<Election> jump;
    private final List<Mark> marks = new ArrayList<>();
    private List<Election> shown = List.of();
    private long beginMs;
    private long endMs;

    /**
     * Creates the marks.
     *
     * @param slider the slider that spans the recording
     */
    ElectionMarks(Slider slider, Consumer<Election> jump) {
        this.slider = slider;
        this.jump = jump;
        getStyleClass().add("election-marks");
        // Clicks between the marks must reach the slider.
        setPickOnBounds(false);
        slider.widthProperty().addListener(change -> requestLayout());
    }

    void show(List<Election> elections, long newBeginMs, long newEndMs) {
        if (elections.equals(shown) && beginMs == newBeginMs && endMs == newEndMs) {
            return;
        }
        shown = elections;
        beginMs = newBeginMs;
        endMs = newEndMs;
        marks.clear();
        elections.stream()
                .filter(election -> election.atMs() >= beginMs)
                .forEach(election -> marks.add(new Mark(election)));
        if (!marks.isEmpty()) {
            marks.get(0).setFocusTraversable(true);
        }
        getChildren().setAll(marks);
    }

    @Override
    protected void layoutChildren() {
        double thumb = THUMB_EM * slider.prefHeight(-1);
        double trackWidth = slider.getWidth() - 2 * thumb;
        for (Mark mark : marks) {
            double share = Math.min(1, (mark.election.atMs() - beginMs) / (double) Math.max(1, endMs - beginMs));
            mark.autosize();
            mark.relocate(thumb + share * trackWidth - mark.getWidth() / 2, 0);
        }
    }

    private void walk(Mark from, int by) {
        int next = marks.indexOf(from) + by;
        if (next >= 0 && next < marks.size()) {
            from.setFocusTraversable(false);
            marks.get(next).setFocusTraversable(true);
            marks.get(next).requestFocus();
        }
    }

    private final class Mark extends Region {
        private final Election election;
        private final Tooltip sentence = new Tooltip();

        Mark(Election election) {
            this.election = election;
            getStyleClass().add("election-mark");
            setAccessibleRole(AccessibleRole.BUTTON);
            String text = TimeOfDay.of(election.atMs()) + "  " + election.sentence();
            setAccessibleText("Election, " + text);
            sentence.setText(ReadingOrder.leftToRight(text));
            sentence.getStyleClass().add("telling");
            Tooltip.install(this, sentence);
            setOnMouseClicked(event -> jump.accept(election));
            addEventHandler(KeyEvent.KEY_PRESSED, this::onKey);
            focusedProperty().addListener((property, was, now) -> GlossaryTerm.showOnFocus(sentence, this, now));
        }

        private void onKey(KeyEvent event) {
            if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
                jump.accept(election);
            } else if (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT) {
                walk(this, event.getCode() == KeyCode.LEFT ? -1 : 1);
            } else {
                return;
            }
            event.consume();
        }
    }
}
