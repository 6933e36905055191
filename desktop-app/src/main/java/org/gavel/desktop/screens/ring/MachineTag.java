package org.gavel.desktop.screens.ring;

import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.ui.Glyphs;

/** The small label that names a machine. It is red and dashed while none of the machine's nodes responds. */
public final class MachineTag extends Label {
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");
    private static final String STYLE_SHEET =
            MachineTag.class.getResource("machine-tag.css").toExternalForm();

    /** What a tag shows. */
    public record Content(String text, boolean responding) {
        static final Content NONE = new Content("", true);

        /** Returns the tag of a machine. */
        public static Content of(MachineView machine) {
            return new Content(machine.tag(), machine.isResponding());
        }
    }

    /** Creates a tag with this content. */
    public MachineTag(Content content) {
        getStyleClass().add("machine-tag");
        getStylesheets().add(STYLE_SHEET);
        setGraphic(sign());
        setMinWidth(USE_PREF_SIZE);
        show(content);
    }

    /** Returns the outline of a monitor. */
    static Node sign() {
        return Glyphs.shape("M 0 0 H 10 V 7 H 0 Z M 5 7 V 9.5 M 3 9.5 H 7", "machine-sign");
    }

    void show(Content content) {
        setText(content.text());
        pseudoClassStateChanged(SILENT, !content.responding());
    }
}
