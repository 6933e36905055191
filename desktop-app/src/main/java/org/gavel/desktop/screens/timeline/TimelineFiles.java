package org.gavel.desktop.screens.timeline;

import java.io.File;
import java.nio.file.Files;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.stage.FileChooser;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;

/** The Timeline's exports, and the opening of a recording. */
final class TimelineFiles {
    private TimelineFiles() {}

    static void fill(MenuButton export, Desk desk, TimelineModel model) {
        MenuItem trace = new MenuItem("Recording as JSON lines…");
        trace.setId(Ids.Timeline.EXPORT_TRACE);
        trace.setOnAction(event -> SaveDialog.ask(
                desk, "Export the recording", "gavel-trace.jsonl", "The recording was not exported", file -> {
                    desk.past().recorder().write(file, desk.feed().cluster());
                    return Notice.of("Exported", file.toString());
                }));
        MenuItem shiViz = new MenuItem("ShiViz log…");
        shiViz.setId(Ids.Timeline.EXPORT_SHIVIZ);
        shiViz.setOnAction(event -> SaveDialog.ask(
                desk, "Export the ShiViz log", "gavel-shiviz.log", "The ShiViz log was not exported", file -> {
                    Files.writeString(file, ShiVizLog.of(model.traced(), model.wording()));
                    return Notice.of("Exported", file.toString());
                }));
        export.getItems().setAll(trace, shiViz);
        NotesMenu.addTo(export, desk);
    }

    static void openRecording(Desk desk) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle("Open a recording");
        File file = chooser.showOpenDialog(desk.window());
        if (file != null) {
            desk.feeds().show(() -> ReplayFeed.open(file.toPath()));
        }
    }
}
