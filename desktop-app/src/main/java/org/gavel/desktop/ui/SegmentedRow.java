package org.gavel.desktop.ui;

import javafx.beans.DefaultProperty;
import org.controlsfx.control.SegmentedButton;

/** A row of toggle buttons of which exactly one stays selected. */
@DefaultProperty("buttons")
public final class SegmentedRow extends SegmentedButton {
    public SegmentedRow() {
        getStyleClass().add("segmented");
        setMinWidth(USE_PREF_SIZE);
        // The skin groups the buttons and puts them into the scene, which must happen before the first layout.
        setSkin(createDefaultSkin());
        getToggleGroup().selectedToggleProperty().addListener((property, before, chosen) -> {
            if (chosen == null) {
                before.setSelected(true);
            }
        });
    }
}
