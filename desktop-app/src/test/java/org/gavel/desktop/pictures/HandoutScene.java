package org.gavel.desktop.pictures;

import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.shell.snapshot.NotesPage;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.NotesPart;

/** Lays the handout of the last election out, as an export does. */
final class HandoutScene {
    private HandoutScene() {}

    /** Takes the style sheets from the app's scene. It must be called on the JavaFX thread. */
    static Scene of(ClusterView view, Scene app) {
        NotesPage page = new NotesPage(
                new NotesPage.Content(NotesPart.PAGE, "lab", view, List.of(), ""),
                Optional.empty(),
                VirtualTime.clock());
        Scene scene = new Scene(page);
        scene.getStylesheets().setAll(app.getStylesheets());
        page.setStyle("-fx-font-size: " + Preferences.FONT_PX + "px;");
        page.applyCss();
        return scene;
    }
}
