package org.gavel.node.cli.ledger;

import java.io.IOException;
import java.nio.file.Path;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Question;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.ExportFile;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.ledger.Ledger;
import picocli.CommandLine.Option;

/** Saves a command's files, and asks before it replaces one that Gavel did not write. */
final class FileSaver {
    @Option(names = "--yes", description = "ask no questions, and replace an existing file without keeping a copy")
    boolean yes;

    /** Writes one file. */
    interface Writing {
        void run() throws IOException;
    }

    /** Checks a file, which may be null. Commands call this first, so that a refusal leaves everything unchanged. */
    void check(CommandContext context, Path file, ExportFile.Kind kind) {
        if (file == null) {
            return;
        }
        attempt(file, () -> kind.check(file));
        if (!yes && ExportFile.isForeign(file)) {
            Question.ask(context, SystemText.name(file) + " exists, and Gavel did not write it.", "Replace it?");
        }
    }

    void save(CommandContext context, Path file, Writing writing) {
        attempt(file, writing);
        context.lines().err("written: " + SystemText.name(file));
    }

    /** Saves what a ledger shows, and keeps an earlier file if that may be incomplete. */
    void save(CommandContext context, Path file, Ledger ledger, Writing writing) {
        if (!yes) {
            attempt(file, () -> ExportFile.keepEarlier(file, ledger).ifPresent(context.lines()::err));
        }
        save(context, file, writing);
    }

    private static void attempt(Path file, Writing writing) {
        try {
            writing.run();
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    SystemText.name(file) + " cannot be written (" + FileTrouble.reason(e)
                            + "); choose another name or location",
                    e);
        }
    }
}
