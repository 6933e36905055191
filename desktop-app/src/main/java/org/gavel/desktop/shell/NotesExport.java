package org.gavel.desktop.shell;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javafx.scene.Scene;
import javafx.stage.FileChooser;
import org.gavel.desktop.export.PackedPicture;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.shell.snapshot.Handout;
import org.gavel.desktop.shell.snapshot.HandoutPage;
import org.gavel.desktop.shell.snapshot.NotesPage;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.files.AtomicFile;

/** Exports pages for a student's notes, at print resolution and always in the light theme. */
public final class NotesExport {
    /** The JavaFX thread draws this many rows of the layout at a time. */
    private static final int STRIP = 64;

    private final Desk desk;

    public NotesExport(Desk desk) {
        this.desk = desk;
    }

    /** Copies what the app knows now. The result writes a handout as a web page, and any other part as a PNG. */
    public SaveDialog.Writing of(NotesPart part) {
        NotesPage.Content content = new NotesPage.Content(
                part,
                desk.feed().cluster(),
                desk.view().get(),
                desk.board().get(),
                desk.selectedAuction().get());
        Recorder recorded = desk.past().recorder().copy();
        return file -> {
            if (part.isHandout()) {
                Election election = content.election()
                        .orElseThrow(() -> new IllegalStateException(
                                "The app knows of no election yet. Kill a leader, and export the next one."));
                String html = HandoutPage.html(new Handout(election), content.about(), part == NotesPart.BLANK);
                AtomicFile.writePublicDocument(file, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
                return Notice.of("Exported", file.toString()).withAction("Open", () -> desk.openInBrowser(file));
            }
            PngFile.write(draw(content, recorded), file);
            return Notice.of("Exported", file.toString());
        };
    }

    private PackedPicture draw(NotesPage.Content content, Recorder recorded) {
        Optional<PrintedDiagram> diagram = content.election()
                .filter(any -> content.part() == NotesPart.DIAGRAM)
                .map(election -> new PrintedDiagram(election, recorded.events(), content.view()));
        if (content.part() == NotesPart.DIAGRAM
                && diagram.map(PrintedDiagram::isEmpty).orElse(true)) {
            throw new IllegalStateException("The app has no messages of the last election. Export the next one.");
        }
        NotesPage page = onFxThread(() -> {
            NotesPage built = new NotesPage(content, diagram, desk.clock());
            Theme.lighten(new Scene(built), desk.window().getScene());
            return built;
        });
        int height = onFxThread(page::layOut);
        PackedPicture.Packer packer = new PackedPicture.Packer(NotesPage.WIDTH * NotesPage.SCALE);
        for (int next = 0; next < height; next += STRIP) {
            int top = next;
            packer.add(onFxThread(() -> page.draw(top, Math.min(STRIP, height - top))));
        }
        return packer.done();
    }

    private <T> T onFxThread(Supplier<T> step) {
        return CompletableFuture.supplyAsync(step, desk.ui()).join();
    }

    public static boolean isWebPage(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".html");
    }

    void save(NotesPart part) {
        Notice waiting = Notice.of("Exporting…", "The app is drawing the pages.");
        SaveDialog.ask(
                        desk,
                        "Export: " + part.title(),
                        name(desk.feed().cluster(), part),
                        "Nothing was exported",
                        () -> {
                            desk.notify(waiting);
                            return of(part);
                        },
                        part.isHandout()
                                ? new FileChooser.ExtensionFilter("Web page for printing", "*.html")
                                : new FileChooser.ExtensionFilter("PNG picture", "*.png"))
                .thenRun(() -> desk.withdraw(waiting));
    }

    /**
     * Suggests a file name such as gavel-hall-election.html. Characters that are not valid on every system become
     * dashes.
     */
    static String name(String cluster, NotesPart part) {
        String plain = cluster.replaceAll("[^\\p{L}\\p{N}]+", "-").replaceAll("^-|-$", "");
        return "gavel-" + (plain.isEmpty() ? "" : plain + "-") + part.word() + (part.isHandout() ? ".html" : ".png");
    }
}
