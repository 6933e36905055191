package org.gavel.desktop.screens.ring;

import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.scene.Group;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The name, the missed heartbeats, the note and the Restart button beside a node. */
final class NodeLabel extends VBox {
    /** The forms of a label, from the one that says most to the one that needs least room. */
    enum Form {
        WIDE,
        TWO_LINES,
        STATE,
        NAME
    }

    /** What a label shows. That of a leader or a failed node is important, and chooses its place first. */
    record Content(String id, String name, NodeNote note, boolean restartable, int missed, boolean important) {}

    private final Label name = Labels.of("", "name");
    private final Label note = Labels.untruncated("", "note");
    private final HBox hearts = new HBox(2);
    private final HBox heading = new HBox(name, hearts);
    private final String restartId;
    private final Runnable onRestart;
    /** The button is created when it is first needed, because most nodes never need one. */
    private Button restart;

    private Content content = new Content("", "", new NodeNote("", ""), false, 0, false);

    NodeLabel(String restartId, Runnable onRestart) {
        this.restartId = restartId;
        this.onRestart = onRestart;
        getStyleClass().add("node-label");
        setManaged(false);
        heading.getStyleClass().add("heading");
        hearts.setAlignment(Pos.CENTER);
        getChildren().addAll(heading, note);
        setFillWidth(false);
    }

    /** Shows this content, and returns whether the label must be placed again. */
    boolean show(Content now) {
        if (now.equals(content)) {
            return false;
        }
        if (now.restartable() && restart == null) {
            restart = new Button("Restart", new FontIcon(Feather.REFRESH_CW));
            restart.setId(restartId);
            restart.getStyleClass().add("restart");
            restart.setMinWidth(Region.USE_PREF_SIZE);
            // The focus would pass to the next node when the button vanishes, and select it. The key R restarts too.
            restart.setFocusTraversable(false);
            restart.setOnAction(event -> onRestart.run());
            heading.getChildren().add(restart);
        }
        if (restart != null) {
            restart.setAccessibleText("Restart " + now.name());
        }
        hearts.getChildren().clear();
        for (int beat = 0; now.missed() > 0 && beat < HeartbeatSettings.MISSED_MAX; beat++) {
            hearts.getChildren()
                    .add(new Group(PulseLayer.heart(13, beat < now.missed() ? "missed-heart" : "due-heart")));
        }
        content = now;
        name.setText(now.name());
        return true;
    }

    boolean isImportant() {
        return content.important();
    }

    /** Takes a form and sizes the label for it. A name that is wider than {@code nameWidth} is shortened. */
    void shape(Form form, double nameWidth) {
        name.setMaxWidth(nameWidth);
        name.setText((content.id() + " " + content.name()).strip());
        if (name.prefWidth(-1) > nameWidth) {
            // The ID gives way before the name is shortened.
            name.setText(content.name());
        }
        note.setText(
                switch (form) {
                    case WIDE -> content.note().joined(" · ");
                    case TWO_LINES -> content.note().joined("\n");
                    case STATE, NAME -> content.note().brief();
                });
        Visibility.show(form != Form.NAME, note);
        Visibility.show(form != Form.NAME && content.missed() > 0, hearts);
        if (restart != null) {
            Visibility.show(form.compareTo(Form.STATE) < 0 && content.restartable(), restart);
        }
        autosize();
    }

    /** Aligns the lines with the edge that faces the node. */
    void align(HPos edge) {
        setAlignment(Pos.valueOf("TOP_" + edge));
        note.setTextAlignment(TextAlignment.valueOf(edge.name()));
    }
}
