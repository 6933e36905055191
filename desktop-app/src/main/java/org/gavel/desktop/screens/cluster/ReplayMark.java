package org.gavel.desktop.screens.cluster;

import java.util.OptionalLong;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;

/** Frames the parts of the screen that show the past, and says how long ago that was. */
final class ReplayMark extends Label {
    private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");
    private static final long MINUTE_MS = 60_000;

    ReplayMark() {
        setId(ClusterIds.REPLAY_MARK);
        getStyleClass().add("replay-mark");
        setMinWidth(USE_PREF_SIZE);
        Visibility.show(false, this);
    }

    /** @param shownMs the time that the framed parts show, or nothing if that is the present */
    void show(OptionalLong shownMs, long nowMs, Node... framed) {
        Visibility.show(shownMs.isPresent(), this);
        shownMs.ifPresent(thenMs -> setText(words(nowMs - thenMs)));
        for (Node part : framed) {
            part.pseudoClassStateChanged(PAST, shownMs.isPresent());
        }
    }

    static String words(long agoMs) {
        return agoMs < 1_000
                ? "Replay: just now"
                : "Replay: " + (agoMs < MINUTE_MS ? agoMs / 1_000 + " s" : Durations.clock(agoMs) + " min") + " ago";
    }
}
