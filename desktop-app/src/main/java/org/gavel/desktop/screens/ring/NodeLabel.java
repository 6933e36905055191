package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.Locale;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The name, the machine, the note, the log cells and the Restart button beside a node. */
final class NodeLabel extends GridPane {
    /** The forms of a label, from the one that says most to the one that needs least room. */
    enum Form {
        WIDE,
        BUTTON_BELOW,
        TWO_LINES,
        STATE_AND_BUTTON,
        STATE,
        /** The state follows the name, which suits the top and the bottom of a low pane. */
        ONE_LINE,
        NAME
    }

    /** What a label shows. */
    record Content(
            String name, NodeNote note, List<LogCell.State> cells, boolean restartable, MachineTag.Content machine) {}

    private final Label name = Labels.of("", "name");
    private final Label note = Labels.untruncated("", "note");
    private final HBox heading = new HBox(name);
    private final HBox cells = new HBox();
    private final String restartId;
    private final Runnable onRestart;
    /** The button is created when it is first needed, because most nodes never need one. */
    private Button restart;

    private Content content = new Content("", new NodeNote("", ""), List.of(), false, MachineTag.Content.NONE);

    /** The tag is created when it is first needed, because a cluster on one machine has none. */
    private MachineTag machine;

    NodeLabel(String restartId, Runnable onRestart) {
        this.restartId = restartId;
        this.onRestart = onRestart;
        getStyleClass().add("node-label");
        setManaged(false);
        cells.getStyleClass().add("cells");
        cells.setMaxWidth(Region.USE_PREF_SIZE);
        heading.getStyleClass().add("heading");
        addColumn(1, heading, note, cells);
        setFillWidth(heading, false);
    }

    /** Shows this content, and returns whether the label must be placed again. */
    boolean show(Content now) {
        if (now.equals(content)) {
            return false;
        }
        if (!now.cells().equals(content.cells())) {
            cells.getChildren().setAll(now.cells().stream().map(NodeLabel::cell).toList());
        }
        if (now.restartable() && restart == null) {
            restart = new Button("Restart", new FontIcon(Feather.REFRESH_CW));
            restart.setId(restartId);
            restart.getStyleClass().add("restart");
            restart.setMinWidth(Region.USE_PREF_SIZE);
            // The focus would pass to the next node when the button vanishes, and select it. The key R restarts too.
            restart.setFocusTraversable(false);
            restart.setOnAction(event -> onRestart.run());
            getChildren().add(restart);
        }
        if (restart != null) {
            restart.setAccessibleText("Restart " + now.name());
        }
        if (machine != null) {
            machine.show(now.machine());
        } else if (!now.machine().text().isEmpty()) {
            machine = new MachineTag(now.machine());
            heading.getChildren().add(machine);
        }
        content = now;
        name.setText(now.name());
        return true;
    }

    static Region cell(LogCell.State state) {
        Region cell = new Region();
        cell.getStyleClass().addAll("log-cell", state.name().toLowerCase(Locale.ROOT));
        return cell;
    }

    boolean isRestartable() {
        return content.restartable();
    }

    /**
     * Takes a form and sizes the label for it.
     *
     * @param alignment the side of the label that faces its node
     * @param nameWidth the width beyond which the name is cut short
     */
    void shape(Form form, HPos alignment, double nameWidth) {
        name.setMaxWidth(nameWidth);
        if (machine != null) {
            Visibility.show(form != Form.NAME && !content.machine().text().isEmpty(), machine);
            // The name is next to its node, and the tag is on the far side.
            (alignment == HPos.RIGHT ? name : machine).toFront();
        }
        setConstraints(note, form == Form.ONE_LINE ? 2 : 1, form == Form.ONE_LINE ? 0 : 1);
        setMargin(note, form == Form.ONE_LINE ? new Insets(0, 0, 0, 6) : Insets.EMPTY);
        note.setText(
                switch (form) {
                    case WIDE, BUTTON_BELOW -> content.note().joined(" · ");
                    case TWO_LINES -> content.note().joined("\n");
                    default -> content.note().state();
                });
        note.setTextAlignment(TextAlignment.valueOf(alignment.name()));
        Visibility.show(form != Form.NAME, note);
        Visibility.show(form.compareTo(Form.ONE_LINE) < 0 && !content.cells().isEmpty(), cells);
        if (restart != null) {
            Visibility.show(content.restartable() && form.compareTo(Form.STATE) < 0, restart);
            boolean beside = form == Form.WIDE || alignment == HPos.CENTER;
            setConstraints(restart, !beside ? 1 : alignment == HPos.RIGHT ? 0 : 2, beside ? 0 : 3, 1, beside ? 3 : 1);
            boolean left = alignment == HPos.RIGHT;
            setMargin(restart, beside ? new Insets(0, left ? 10 : 0, 0, left ? 0 : 10) : new Insets(4, 0, 0, 0));
        }
        getChildren().forEach(child -> setHalignment(child, alignment));
        autosize();
    }
}
