package org.gavel.node.cli.sale;

import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.pictures.PictureReport;
import org.gavel.node.system.SystemText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives, replaces and removes the pictures that phones show. */
@Command(
        name = "pictures",
        description = {
            "Gives lots their pictures for phones. They are scaled down, and their metadata is dropped.",
            "A file is named by the lot's number, as in 12.jpg, by its title, or by the list's photo column."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node pictures evening-1 photos",
            "  gavel-node pictures evening-1 vase.jpg --lot 12",
            "  gavel-node pictures lamp-1 lamp.jpg",
            "  gavel-node pictures evening-1 --remove --lot 12"
        })
public final class PicturesCommand extends BidderCommand {
    @Parameters(index = "0", paramLabel = "AUCTION", description = "a sale, a single auction or an item")
    String id;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "a folder, or one file: JPEG, PNG, GIF or BMP (default: show which lots have a picture)")
    Path path;

    @Option(names = "--lot", paramLabel = "LOT", description = "the lot that gets the file, or loses its picture")
    String lot;

    @Option(names = "--remove", description = "remove the picture of --lot, or else all pictures")
    boolean remove;

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        PictureCalls pictures = new PictureCalls(house, context, json());
        PictureReport report;
        if (path == null) {
            report = pictures.call(publisher -> remove ? publisher.remove(id, lot) : publisher.describe(id));
        } else if (Files.isDirectory(path)) {
            report = pictures.publish(id, PictureCalls.readFolder(path));
        } else {
            report = pictures.call(publisher -> publisher.publishFile(id, lot, path));
        }
        pictures.print(report);
        return path != null && report.given() == 0 ? ExitCode.USAGE : ExitCode.DONE;
    }

    private void checkOptions() {
        if (remove && path != null) {
            throw CliException.usage("--remove takes no file or folder; name a lot with --lot");
        }
        if (path != null && !Files.exists(path)) {
            throw CliException.usage("there is no file or folder " + SystemText.name(path) + "; check the name");
        }
        if (lot != null && !remove && (path == null || Files.isDirectory(path))) {
            throw CliException.usage("--lot goes with one picture file, or with --remove");
        }
    }
}
