package org.gavel.desktop.ui;

import java.nio.file.Path;
import javafx.scene.Parent;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;

/**
 * One screen of the window: a view model that knows no control, and controls that show it. Each implementation has a constructor without
 * arguments; {@link #build} is called once. Called on the FX thread only.
 */
public interface Screen {
    ScreenId id();

    /** Makes the controls. */
    Parent build(Desk desk);

    /** The style sheet of this screen alone, which lies beside it and has its word for a name. */
    default String stylesheet() {
        return getClass().getResource(id().word() + ".css").toExternalForm();
    }

    /** Up to 20 times a second, shown or not, so that no event is missed; what is not shown should not be drawn. */
    default void onTick(Tick tick) { }

    /** Another screen is in front still. If this one has much to show, its controls are filled now, so that what comes into the window is laid out once; false if it has not. */
    default boolean prepare() {
        return false;
    }

    /** It has come to the front. */
    default void shown() { }

    /** Another one has. Animations end. */
    default void hidden() { }

    /** A key pressed while this screen is in front and nobody types; true if it meant something here. */
    default boolean onKey(KeyEvent event) {
        return false;
    }

    /** Something new is asked for, as by N: the Auctions screen opens its form. */
    default void begin() { }

    /** F11: shows an audience something of its own, or ends that; false where the window itself is what is shown. */
    default boolean present() {
        return false;
    }

    /** A file is given at the start of the window: the Learn screen plays it. */
    default void open(Path file) { }

    /** Ctrl+F. */
    default void focusFilter() { }

    /** Ends what runs for this screen; the window closes. */
    default void close() { }

    /** Returns whether the screen shows its own controls for the simulation, which replace the bar. */
    default boolean controlsSimulation() {
        return false;
    }
}
