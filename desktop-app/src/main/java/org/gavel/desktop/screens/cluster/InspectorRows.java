package org.gavel.desktop.screens.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.Glossary;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/** A list of named values in the inspector. */
final class InspectorRows extends VBox {
    private final boolean explained;
    private List<String> names = List.of();

    /**
     * Creates an empty list.
     *
     * @param explained whether each value's meaning is shown below it; a screen reader always gets the meaning
     */
    InspectorRows(boolean explained) {
        this.explained = explained;
    }

    void show(List<InspectorRow> rows) {
        while (getChildren().size() < rows.size()) {
            getChildren().add(new Row());
        }
        if (getChildren().size() > rows.size()) {
            getChildren().remove(rows.size(), getChildren().size());
        }
        for (int i = 0; i < rows.size(); i++) {
            boolean repeated =
                    i > 0 && rows.get(i).meaning().equals(rows.get(i - 1).meaning());
            row(i).show(rows.get(i), explained && !repeated);
        }
        if (explained) {
            underline(rows.stream().map(InspectorRow::name).toList());
        }
    }

    private Row row(int index) {
        return (Row) getChildren().get(index);
    }

    /** Links each glossary term at its first use. */
    private void underline(List<String> wanted) {
        if (wanted.equals(names)) {
            return;
        }
        names = wanted;
        Set<String> linked = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            GlossaryTerm.attach(
                    row(i).name,
                    Glossary.usedIn(names.get(i)).stream()
                            .filter(linked::add)
                            .findFirst()
                            .orElse(""));
        }
    }

    /** A name on the left, a value on the right, and its meaning below. */
    private static final class Row extends VBox {
        private final Label name = Labels.untruncated("", "row-name");
        private final Label value = Labels.wrapping("", "row-value");
        private final Label meaning = Labels.wrapping("", "meaning", "caption");

        Row() {
            getStyleClass().addAll("inspector-row", "divided");
            value.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(value, Priority.ALWAYS);
            HBox line = new HBox(name, value);
            line.getStyleClass().add("inspector-line");
            getChildren().addAll(line, meaning);
            setAccessibleRole(AccessibleRole.TEXT);
        }

        void show(InspectorRow row, boolean withMeaning) {
            name.setText(row.name());
            value.setText(ReadingOrder.leftToRight(row.value()));
            meaning.setText(row.meaning());
            Visibility.show(withMeaning, meaning);
            setAccessibleText(row.name() + ": " + row.value() + ". " + row.meaning());
        }
    }
}
