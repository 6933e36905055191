package org.gavel.desktop.shell;

import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import org.gavel.desktop.model.preferences.Preferences;

/**
 * Computes the window's font size. Above a limit, a larger preference enlarges only the ring, so that the controls
 * around it do not take its space. In presentation mode all text grows, as far as it fits, and that of the ring most.
 */
final class FontSize {
    private static final int BESIDE_THE_RING_PX = 18;
    /** An audience needs at least this size, if the screen has room for it. */
    private static final int PRESENTING_PX = 21;
    /** An audience looks at the ring, so its text is this many times as large as the rest. */
    private static final double RING_FACTOR = 1.5;
    /** Every screen fits into this width and height, in multiples of the font size, without the rail and the bars. */
    private static final double WIDTH_EM = 48;

    private static final double HEIGHT_EM = 32;
    private static final int[] STEPS = {12, 13, 14, 16, 18, 21, 24, 28, 32, 36, 40};

    private final ReadOnlyIntegerWrapper px = new ReadOnlyIntegerWrapper();
    private final ReadOnlyIntegerWrapper ringPx = new ReadOnlyIntegerWrapper();

    /**
     * Starts tracking the font size.
     *
     * @param presenting true in presentation mode, when the rail and the bars are hidden
     */
    FontSize(Scene scene, ReadOnlyBooleanProperty presenting, ObservableValue<Preferences> preferences) {
        Runnable fit = () -> {
            int wanted = preferences.getValue().fontPx();
            px.set(fitting(wanted, scene.getWidth(), scene.getHeight(), presenting.get()));
            ringPx.set(presenting.get() ? (int) (RING_FACTOR * Math.max(wanted, PRESENTING_PX)) : wanted);
        };
        scene.widthProperty().addListener(change -> fit.run());
        scene.heightProperty().addListener(change -> fit.run());
        presenting.addListener(change -> fit.run());
        preferences.addListener((property, before, now) -> fit.run());
        fit.run();
    }

    ReadOnlyIntegerProperty px() {
        return px.getReadOnlyProperty();
    }

    /** Returns the font size that a ring has if there is room. */
    ReadOnlyIntegerProperty ringPx() {
        return ringPx.getReadOnlyProperty();
    }

    static int fitting(int wanted, double width, double height, boolean presenting) {
        int maxPx = presenting ? (int) Math.min(width / WIDTH_EM, height / HEIGHT_EM) : 0;
        return Math.min(presenting ? Math.max(wanted, PRESENTING_PX) : wanted, Math.max(BESIDE_THE_RING_PX, maxPx));
    }

    /** Returns how many times larger than usual the text beside the ring is. It is at least 1. */
    static double scale(int wanted) {
        return Math.max(
                1,
                Math.min(wanted, BESIDE_THE_RING_PX)
                        / (double) Preferences.defaults().fontPx());
    }

    /** Returns the next larger or smaller font size, for Ctrl+plus and Ctrl+minus. */
    static int next(int px, boolean larger) {
        int next = px;
        for (int step : STEPS) {
            if (larger && step > px) {
                return step;
            }
            next = step < px ? step : next;
        }
        return larger ? px : Math.min(px, next);
    }
}
