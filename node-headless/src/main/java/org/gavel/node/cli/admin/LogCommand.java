package org.gavel.node.cli.admin;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.JournalReader;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "log",
        description = "Inspects the logs in a node's data folder without changing them. The node may be running.",
        footer = {
            "",
            "Examples:",
            "  gavel-node log verify /var/lib/gavel/amber",
            "  gavel-node log print /var/lib/gavel/amber",
            "  gavel-node log print /var/lib/gavel/amber/log/group-1.log --json"
        })
public final class LogCommand {
    private static final String PATH_HELP = "the node's data folder (--data), or one file in its 'log' folder";
    private static final String JSON = "print one JSON object per line";

    @ParentCommand
    CommandContext context;

    @Command(
            name = "verify",
            description = "Checks each log file for damage. Exits with 0, or with 4 if data was lost.")
    int verify(
            @Parameters(paramLabel = "DIR", description = PATH_HELP) Path path,
            @Option(names = "--json", description = JSON) boolean json) {
        boolean intact = true;
        for (Path file : files(path)) {
            try (JournalReader reader = JournalReader.open(file)) {
                long changes = 0;
                while (reader.next() != null) {
                    changes++;
                }
                boolean leftBehind = isLeftBehind(file, reader);
                intact &= !leftBehind && reader.end() != JournalReader.End.DAMAGED;
                context.lines()
                        .out(
                                json
                                        ? ClientCommand.GSON.toJson(verdict(file, reader, changes, leftBehind))
                                        : sentence(file, reader, changes, leftBehind));
            } catch (NoSuchFileException e) {
                context.lines().err(SystemText.name(file) + " was deleted because its auction is over");
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        mentionSetAside(path);
        return intact ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private void mentionSetAside(Path folder) {
        Path logs = folder.resolve(NodeDataDirectory.LOGS);
        try {
            for (Path file : Files.isDirectory(logs) ? LeftoverFiles.setAside(logs) : List.<Path>of()) {
                context.lines()
                        .err(SystemText.name(file) + " was set aside; 'log print' on this file shows its entries");
            }
        } catch (IOException e) {
            throw unreadable(logs, e);
        }
    }

    /** Returns whether the file belongs to a lost node.log, whose promises the present one does not know. */
    private static boolean isLeftBehind(Path file, JournalReader reader) throws IOException {
        Path facts = file.resolveSibling(FileStore.FACTS_FILE);
        if (FileStore.groupOf(file) == FileStore.FACTS || reader.end() == JournalReader.End.DAMAGED) {
            return false;
        }
        if (!Files.exists(facts)) {
            return true;
        }
        try (JournalReader nodeLog = JournalReader.open(facts)) {
            return nodeLog.store() != reader.store();
        }
    }

    private static JsonObject verdict(Path file, JournalReader reader, long changes, boolean leftBehind) {
        return Json.object(
                "file",
                SystemText.name(file),
                "verdict",
                leftBehind ? "left-behind" : reader.end().name().toLowerCase(Locale.ROOT),
                "changes",
                changes,
                "bytes",
                reader.offset());
    }

    private static String sentence(Path file, JournalReader reader, long changes, boolean leftBehind)
            throws IOException {
        String what =
                SystemText.name(file) + " (" + StoredChanges.subject(file, StoredChanges.auctions(file)) + ") is ";
        if (leftBehind) {
            return what
                    + "LEFT BEHIND: the node.log that it belongs to is lost; at its next start the node sets this file aside and catches up from the other nodes";
        }
        return what
                + switch (reader.end()) {
                    case WHOLE -> "intact: " + changes + " changes in " + reader.offset() + " bytes";
                    case TORN ->
                        "intact except for an unfinished last write; this is harmless, because that write was not acknowledged";
                    case DAMAGED ->
                        "DAMAGED at byte " + reader.offset() + ", after " + changes
                                + " changes; at its next start the node sets this file aside and catches up from the other nodes";
                };
    }

    @Command(
            name = "print",
            description =
                    "Prints the contents of each log file: the node's own state, promises, log entries and the commit index.")
    int print(
            @Parameters(paramLabel = "DIR", description = PATH_HELP) Path path,
            @Option(names = "--json", description = JSON) boolean json) {
        boolean intact = true;
        for (Path file : files(path)) {
            try {
                Map<Long, String> auctions = StoredChanges.auctions(file);
                StoredText text = new StoredText(context.lines()::out);
                if (!json) {
                    context.lines().out(SystemText.name(file) + ": " + StoredChanges.subject(file, auctions));
                }
                JournalReader.End end = new StoredChanges(file, change -> {
                            if (json) {
                                context.lines().out(ClientCommand.GSON.toJson(change));
                            } else {
                                text.print(change);
                            }
                        })
                        .read();
                text.end();
                if (end == JournalReader.End.DAMAGED) {
                    intact = false;
                    context.lines().err(SystemText.name(file) + " is damaged and cannot be read any further");
                }
            } catch (NoSuchFileException e) {
                context.lines().err(SystemText.name(file) + " was deleted because its auction is over");
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        return intact ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private static List<Path> files(Path path) {
        try {
            if (Files.isRegularFile(path)) {
                return List.of(path);
            }
            Path logs = path.resolve(NodeDataDirectory.LOGS);
            List<Path> files = FileStore.files(Files.isDirectory(logs) ? logs : path);
            if (files.isEmpty()) {
                throw CliException.usage("there is no node log in " + SystemText.name(path)
                        + "; name the folder that was passed to 'node --data'");
            }
            return files;
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static CliException unreadable(Path file, IOException e) {
        return new CliException(
                ExitCode.USAGE,
                e instanceof NewerFormatException
                        ? e.getMessage()
                        : SystemText.name(file) + " cannot be read (" + FileTrouble.reason(e) + ")",
                e);
    }
}
