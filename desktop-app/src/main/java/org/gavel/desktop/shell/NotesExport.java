package org.gavel.desktop.shell;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javafx.scene.Scene;
import javafx.stage.FileChooser;
import org.gavel.desktop.export.PackedPicture;
import org.gavel.desktop.export.PdfFile;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.shell.snapshot.NotesPage;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;

/** Exports pages for a student's notes, at print resolution and always in the light theme. */
public final class NotesExport {
    /** The JavaFX thread draws this many rows of the layout at a time. */
    private static final int STRIP = 64;

    private final Desk desk;

    public NotesExport(Desk desk) {
        this.desk = desk;
    }

    /** Copies what the app knows now. The result writes a PDF if the file's name ends in .pdf, and else a PNG. */
    public SaveDialog.Writing of(NotesPart part) {
        NotesPage.Content content = new NotesPage.Content(
                part,
                desk.feed().cluster(),
                desk.view().get(),
                desk.board().get(),
                desk.selectedAuction().get());
        Recorder recorded = desk.past().recorder().copy();
        return file -> {
            List<PackedPicture> sheets = draw(content, recorded, isPdf(file));
            if (isPdf(file)) {
                PdfFile.write(sheets, part.title() + ", cluster " + content.cluster(), file);
            } else {
                PngFile.write(sheets.get(0), file);
            }
            return Notice.of("Exported", file.toString());
        };
    }

    private List<PackedPicture> draw(NotesPage.Content content, Recorder recorded, boolean onSheets) {
        if (content.part() == NotesPart.PAGE && content.election().isEmpty()) {
            throw new IllegalStateException(
                    "The app knows of no election yet. Kill a leader, and export the next one.");
        }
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
        List<PackedPicture> sheets = new ArrayList<>();
        for (NotesPage.Band sheet : onFxThread(() -> page.layOut(onSheets))) {
            PackedPicture.Packer packer = new PackedPicture.Packer(NotesPage.WIDTH * NotesPage.SCALE);
            for (int top = sheet.top(); top < sheet.bottom(); top += STRIP) {
                NotesPage.Band strip = new NotesPage.Band(top, Math.min(top + STRIP, sheet.bottom()));
                packer.add(onFxThread(() -> page.draw(strip)));
            }
            sheets.add(packer.done());
        }
        return sheets;
    }

    private <T> T onFxThread(Supplier<T> step) {
        return CompletableFuture.supplyAsync(step, desk.ui()).join();
    }

    public static boolean isPdf(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".pdf");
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
                        new FileChooser.ExtensionFilter("PDF or PNG, by file extension", "*.pdf", "*.png"))
                .thenRun(() -> desk.withdraw(waiting));
    }

    /**
     * Suggests a file name such as gavel-hall-election.pdf. Characters that are not valid on every system become
     * dashes.
     */
    static String name(String cluster, NotesPart part) {
        String plain = cluster.replaceAll("[^\\p{L}\\p{N}]+", "-").replaceAll("^-|-$", "");
        return "gavel-" + (plain.isEmpty() ? "" : plain + "-") + part.word() + ".pdf";
    }
}
