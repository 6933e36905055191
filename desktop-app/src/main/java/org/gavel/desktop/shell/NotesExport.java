package org.gavel.desktop.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.stage.FileChooser;
import org.gavel.desktop.export.PackedPicture;
import org.gavel.desktop.export.PdfFile;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.shell.snapshot.NotesPage;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;

/** Exports pages for a student's notes, at print resolution and always in the light theme. */
public final class NotesExport {
    private static final double DOTS_PER_INCH = 96;
    private static final double SCALE = 3;

    private final Desk desk;

    public NotesExport(Desk desk) {
        this.desk = desk;
    }

    public PackedPicture draw(NotesPart part) {
        NotesPage page = new NotesPage(
                part,
                desk.feed().cluster(),
                desk.view().get(),
                desk.board().get(),
                desk.past().recorder(),
                SCALE);
        Scene scene = new Scene(page);
        Theme.lighten(scene, desk.window().getScene());
        return page.draw(SCALE);
    }

    /** Writes a PDF if the file name ends in .pdf, and a PNG otherwise. */
    public static void write(PackedPicture page, String title, Path file) throws IOException {
        if (isPdf(file)) {
            PdfFile.write(page, title, DOTS_PER_INCH * SCALE, file);
        } else {
            PngFile.write(page, file);
        }
    }

    public static boolean isPdf(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".pdf");
    }

    void save(NotesPart part) {
        String cluster = desk.feed().cluster();
        SaveDialog.ask(
                desk,
                "Export: " + part.title(),
                name(cluster, part),
                "Nothing was exported",
                file -> {
                    write(draw(part), part.title() + ", cluster " + cluster, file);
                    return Notice.of("Exported", file.toString());
                },
                new FileChooser.ExtensionFilter("PDF or PNG, by file extension", "*.pdf", "*.png"));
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
