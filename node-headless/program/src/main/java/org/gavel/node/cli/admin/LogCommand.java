package org.gavel.node.cli.admin;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.storage.DataFolderException;
import org.gavel.node.runtime.storage.FolderCheck;
import org.gavel.node.runtime.storage.FolderLocation;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.JournalReader;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.LogReport;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreCheck;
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
            description = "Checks each log file for damage. Says whether the folder is trusted, if Gavel can tell."
                    + " Exits with 0, or with 4 if a log has lost data.")
    int verify(
            @Parameters(paramLabel = "DIR", description = PATH_HELP) Path path,
            @Option(names = "--json", description = JSON) boolean json) {
        try {
            Optional<FolderCheck> folder = checkFolder(path);
            List<LogReport> logs = folder.isPresent() ? folder.get().logs() : checkLogs(path);
            if (logs.isEmpty()) {
                throw noLog(path);
            }
            for (LogReport log : logs) {
                context.lines().out(json ? ClientCommand.GSON.toJson(verdict(log, folder)) : sentence(log));
            }
            folder.ifPresent(check -> printTrust(path, check, json ? context.lines()::err : context.lines()::out));
            mentionSetAside(path);
            return logs.stream().allMatch(log -> log.verdict().isIntact()) ? ExitCode.DONE : ExitCode.REFUSED;
        } catch (DataFolderException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Returns nothing for a single file or a bare folder of logs, which do not show whether a node is trusted. */
    private static Optional<FolderCheck> checkFolder(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        boolean isDataFolder = Files.isDirectory(path.resolve(NodeDataDirectory.LOGS))
                || Files.isDirectory(path) && FileStore.files(path).isEmpty();
        return isDataFolder ? Optional.of(FolderCheck.of(path, FolderLocation.systemId())) : Optional.empty();
    }

    private static List<LogReport> checkLogs(Path path) throws IOException {
        return Files.isDirectory(path) ? StoreCheck.of(path).logs() : List.of(StoreCheck.ofFile(path));
    }

    /** Prints the findings that the lines of the logs do not show, and then the conclusion. */
    private static void printTrust(Path folder, FolderCheck check, Consumer<String> out) {
        for (FolderCheck.Finding finding : check.findings()) {
            boolean shown = finding.kind() != FolderCheck.Kind.STORED_DOUBT
                    && check.logs().stream().anyMatch(log -> log.file().equals(finding.file()));
            if (!shown) {
                out.accept(finding.sentence());
            }
        }
        if (check.cannotTell()) {
            out.accept("Gavel cannot tell whether the data folder " + SystemText.name(folder)
                    + " was restored from a copy; if it was, start its node once with --moved");
            return;
        }
        String conclusion = check.needsConfirmation()
                ? "doubtful: a node uses it only with --moved"
                : check.isTrusted() ? "trusted" : "doubtful: its node does not vote with this data";
        out.accept("the data folder " + SystemText.name(folder) + " is " + conclusion);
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

    private static JsonObject verdict(LogReport log, Optional<FolderCheck> folder) {
        JsonObject line = Json.object(
                "file",
                SystemText.name(log.file()),
                "verdict",
                log.verdict().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                "changes",
                log.changes(),
                "bytes",
                log.bytes());
        folder.ifPresent(check -> line.addProperty("folder", check.isTrusted() ? "trusted" : "doubtful"));
        folder.ifPresent(check -> line.addProperty("cannotTell", check.cannotTell()));
        return line;
    }

    private static String sentence(LogReport log) throws IOException {
        String subject = StoredChanges.subject(log.file(), StoredChanges.auctions(log.file()));
        String setsAside = "; at its next start the node sets this file aside and catches up from the other nodes";
        String catchesUp = "; at its next start the node catches up from the other nodes";
        return SystemText.name(log.file()) + " (" + subject + ") is "
                + switch (log.verdict()) {
                    case WHOLE -> "intact: " + log.changes() + " changes in " + log.bytes() + " bytes";
                    case TORN ->
                        "intact except for an unfinished last write; this is harmless, because that write was not "
                                + "acknowledged";
                    case DAMAGED ->
                        "DAMAGED at byte " + log.bytes() + ", after " + log.changes() + " changes" + setsAside;
                    case LEFT_BEHIND -> "LEFT BEHIND: the node.log that it belongs to is lost" + setsAside;
                    case CUT_SHORT ->
                        "CUT SHORT at byte " + log.bytes() + ": it has lost its end, or is an older copy"
                                + (log.group() == FileStore.FACTS ? catchesUp : setsAside);
                    case OUTDATED -> "OUTDATED: it is an older copy of the file that the node wrote last" + setsAside;
                    case MISSING -> "MISSING" + catchesUp;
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
                throw noLog(path);
            }
            return files;
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static CliException noLog(Path path) {
        return CliException.usage("there is no node log in " + SystemText.name(path)
                + "; name the folder that was passed to 'node --data'");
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
