package org.gavel.desktop.screens.timeline;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.files.AtomicFile;

/** The Timeline's exports, and the opening of a recording. */
final class TimelineFiles {
    private TimelineFiles() {}

    static void fill(MenuButton export, Desk desk, TimelineModel model) {
        MenuItem trace = new MenuItem("Recording as JSON lines…");
        trace.setId(Ids.Timeline.EXPORT_TRACE);
        trace.setOnAction(event -> SaveDialog.ask(
                desk,
                "Export the recording",
                "gavel-trace.jsonl",
                "The recording was not exported",
                () -> recording(desk)));
        MenuItem shiViz = new MenuItem("ShiViz log…");
        shiViz.setId(Ids.Timeline.EXPORT_SHIVIZ);
        shiViz.setOnAction(event -> SaveDialog.ask(
                desk,
                "Export the ShiViz log",
                "gavel-shiviz.log",
                "The ShiViz log was not exported",
                () -> shiViz(model)));
        export.getItems().setAll(trace, shiViz);
        NotesMenu.addTo(export, desk);
    }

    private static SaveDialog.Writing recording(Desk desk) {
        Recorder recorded = desk.past().recorder().copy();
        String cluster = desk.feed().cluster();
        return file -> {
            recorded.write(file, cluster);
            return Notice.of("Exported", file.toString());
        };
    }

    private static SaveDialog.Writing shiViz(TimelineModel model) {
        List<TimelineEntry> entries = model.traced();
        Wording names = new Wording();
        entries.stream()
                .map(TimelineEntry::event)
                .flatMap(event -> Stream.of(event.node(), event.subject(), event.peer()))
                .distinct()
                .filter(node -> !node.isNobody())
                .forEach(node -> names.name(node, model.wording().name(node)));
        return file -> {
            AtomicFile.writeDocument(file, out -> ShiVizLog.write(entries, names, out));
            return Notice.of("Exported", file.toString());
        };
    }

    static void openRecording(Desk desk) {
        desk.withFile(FileChoice.toOpen("Open a recording"), file -> desk.feeds()
                .show(() -> ReplayFeed.open(file, desk.clock())));
    }
}
