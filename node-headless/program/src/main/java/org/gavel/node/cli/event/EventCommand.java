package org.gavel.node.cli.event;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** What the subcommands of {@code event} share. */
abstract class EventCommand implements Callable<Integer> {
    @ParentCommand
    CommandContext context;

    @Option(names = "--json", description = "print one JSON object per line (see docs/reference/json.md)")
    boolean json;

    int exitCode = ExitCode.DONE;

    @Override
    public final Integer call() throws InterruptedException {
        run(new Events(
                JvmLauncher.current(),
                context.environment(),
                Computer.Platform.current(),
                SystemText.home(),
                context.lines()::err));
        return exitCode;
    }

    abstract void run(Events events) throws InterruptedException;

    final void print(JsonObject forPrograms, String... forPeople) {
        if (json) {
            context.lines().out(ClientCommand.GSON.toJson(forPrograms));
        } else {
            Stream.of(forPeople).map(PlainText::line).forEach(context.lines()::out);
        }
    }

    static JsonObject toJson(EventFolder folder) {
        SavedEvent event = folder.read();
        return Json.object(
                "name", event.name(),
                "title", event.title(),
                "currency", event.currency(),
                "runsNodes", event.runsNodes(),
                "running", folder.isRunning(),
                "lastUsedMs", event.lastUsedMs(),
                "passphraseFile", SystemText.name(folder.passphraseFile()));
    }

    /** Says that the event can be used now, and warns of this computer's problems. */
    final void printStarted(EventFolder folder, JsonObject forPrograms, String... more) throws InterruptedException {
        SavedEvent event = folder.read();
        String first = event.runsNodes() && !folder.notices().contains(LocalChecks.OLD_COPIES)
                ? "'" + event.title() + "' runs in the background until 'gavel-node event stop " + event.name() + "'."
                : "This computer is only a desk of '" + event.title() + "', which runs on other computers.";
        String second = "Add --event " + event.name() + " to other commands.";
        print(
                forPrograms,
                Stream.concat(Stream.of(first, second), Stream.of(more)).toArray(String[]::new));
        LocalChecks.problems(folder).forEach(context.lines()::err);
        if (folder.hasOldCopies()) {
            advise(folder, Comparison.make(folder, AmountNotation.TERMINAL)).forEach(context.lines()::err);
        } else if (folder.notices().contains(LocalChecks.OLD_COPIES)) {
            context.lines()
                    .err("In a minute, 'gavel-node event status " + event.name()
                            + "' lists any change that only this computer has.");
        }
        if (event.runsNodes()) {
            LocalChecks.beforeQuitting(Computer.Platform.current()).ifPresent(context.lines()::err);
        }
    }

    /** Says what only this computer has, and which commands deal with that. */
    static List<String> advise(EventFolder folder, Optional<Comparison> comparison) {
        List<String> lines = new ArrayList<>(comparison.map(Comparison::lines).orElse(List.of(Comparison.UNKNOWN)));
        if (comparison.filter(found -> !found.missing().isEmpty()).isPresent()) {
            lines.add("Afterwards, 'gavel-node event dismiss " + folder.name() + "' ends this notice.");
        }
        if (folder.hasOldCopies()) {
            lines.add("'gavel-node event rejoin " + folder.name() + "' makes this computer one of the event's again,"
                    + " and 'gavel-node event delete " + folder.name() + "' removes its copy.");
        }
        return lines;
    }
}
