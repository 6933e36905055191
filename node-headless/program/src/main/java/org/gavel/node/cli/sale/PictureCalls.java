package org.gavel.node.cli.sale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.pictures.PictureException;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.pictures.PictureReport;
import org.gavel.node.pictures.PictureScaler;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.text.PlainText;

/** Publishes pictures for {@code pictures} and {@code sell --pictures}, and prints progress and results. */
record PictureCalls(AuctionHouse house, CommandContext context, boolean json) {
    /** This many photos take several seconds. */
    private static final int FILES_PER_PROGRESS_LINE = 25;

    interface PublisherCall<T> {
        T on(PicturePublisher publisher) throws InterruptedException;
    }

    /** Lists a folder, and refuses one without pictures. */
    static PictureFolder readFolder(Path path) {
        String name = SystemText.name(path);
        if (!Files.isDirectory(path)) {
            throw CliException.usage("there is no folder " + name + "; name the folder that holds the pictures");
        }
        try {
            PictureFolder folder = PictureFolder.read(path);
            if (folder.size() == 0) {
                throw CliException.usage(name + " holds no pictures, and subfolders are not searched; name the folder"
                        + " with the JPEG, PNG, GIF or BMP files");
            }
            return folder;
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, name + " cannot be read (" + FileTrouble.reason(e) + "); check its permissions", e);
        }
    }

    /** Refuses a file that cannot be published. Only decoding all of it shows that. */
    static void requirePicture(Path file) {
        if (!Files.isRegularFile(file)) {
            throw CliException.usage("there is no file " + SystemText.name(file) + "; check the name");
        }
        useNoDisplay();
        try {
            PictureScaler.scale(file);
        } catch (PictureException e) {
            throw new CliException(ExitCode.USAGE, PlainText.line(SystemText.name(file) + ": " + e.getMessage()), e);
        }
    }

    /** Without this, scaling needs a display where DISPLAY is set, and puts an icon into the Dock of macOS. */
    private static void useNoDisplay() {
        System.setProperty("java.awt.headless", "true");
    }

    /** Checks what can be checked before a sale is started, so that a mistake leaves no sale behind. */
    PictureFolder prepare(Path path) {
        PictureFolder folder = readFolder(path);
        call(PicturePublisher::requireWebNodes);
        return folder;
    }

    PictureReport publish(String id, PictureFolder folder) {
        return call(publisher -> publisher.publishFolder(id, folder, this::printProgress));
    }

    /** Publishes for a sale that goes ahead in any case, and returns how to print the result later. */
    Runnable publishOrWarn(String saleId, PictureFolder folder) {
        try {
            PictureReport report = publish(saleId, folder);
            return () -> print(report);
        } catch (ClientException e) {
            return () -> context.lines()
                    .err("some pictures are missing, and 'pictures " + saleId + " FOLDER' adds them: "
                            + e.getMessage());
        }
    }

    <T> T call(PublisherCall<T> call) {
        useNoDisplay();
        try {
            return call.on(new PicturePublisher(house));
        } catch (InterruptedException e) {
            throw new CliException(ExitCode.INTERRUPTED, "interrupted; run 'pictures' to give the rest", e);
        }
    }

    void print(PictureReport report) {
        report.problems().forEach(problem -> context.lines().err(PlainText.line(problem)));
        context.lines().out(json ? ClientCommand.GSON.toJson(report.toJson()) : PlainText.line(report.summary()));
    }

    private void printProgress(int done, int total) {
        if (context.interactive() && !json && done % FILES_PER_PROGRESS_LINE == 0 && done < total) {
            context.lines().err(done == 0 ? "scaling the pictures" : done + " of " + total + " pictures are scaled");
        }
    }
}
