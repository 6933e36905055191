package org.gavel.desktop.screens.cluster;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** One collapsible section of the inspector. Its values are computed only while it is open. */
final class SectionPane extends VBox {
    private final InspectorSection section;
    private final ToggleButton header;
    private final Label gist = Labels.of("", "caption");
    private final InspectorRows rows = new InspectorRows(true);
    private final VBox body;
    private InspectorSummary shown;

    SectionPane(InspectorSection section) {
        this.section = section;
        getStyleClass().addAll("inspector-section", "divided");
        FontIcon chevron = new FontIcon(Feather.CHEVRON_RIGHT);
        header = new ToggleButton(section.title(), chevron);
        header.setId(ClusterIds.section(section.word()));
        header.getStyleClass().add("section-header");
        header.setMaxWidth(Double.MAX_VALUE);
        gist.setMouseTransparent(true);
        StackPane head = new StackPane(header, gist);
        head.getStyleClass().add("section-head");
        body = new VBox(Labels.wrapping(section.sentence(), "caption"), rows);
        body.getStyleClass().add("section-body");
        Visibility.show(false, body);
        header.selectedProperty().addListener((property, before, open) -> {
            chevron.setRotate(open ? 90 : 0);
            Visibility.show(open, body);
            show(shown);
        });
        getChildren().addAll(head, body);
    }

    /** Adds a control between the section's sentence and its values. */
    void add(Node control) {
        body.getChildren().add(1, control);
    }

    void focus() {
        header.requestFocus();
    }

    void show(InspectorSummary summary) {
        shown = summary;
        gist.setText(summary.gist(section));
        header.setAccessibleText(section.title() + ": " + gist.getText());
        if (header.isSelected()) {
            rows.show(InspectorModel.rows(section, summary.node(), summary.view()));
        }
    }
}
