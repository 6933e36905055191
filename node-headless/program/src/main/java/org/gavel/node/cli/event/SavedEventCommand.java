package org.gavel.node.cli.event;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventService;
import org.gavel.node.event.Events;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command about one event that this computer remembers. */
abstract class SavedEventCommand extends EventCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "the event's name or title, as 'event list' shows it")
    String name;

    @Override
    final void run(Events events) throws InterruptedException {
        run(events, find(events));
    }

    EventFolder find(Events events) {
        return events.saved().find(name);
    }

    abstract void run(Events events, EventFolder folder) throws InterruptedException;

    /** Starts an event again. */
    @Command(name = "resume", description = "Starts this computer's node of an event again, in the background.")
    static final class Resume extends SavedEventCommand {
        @Option(
                names = "--moved",
                description =
                        "accept an event's folder that was moved here whole, or restored from a backup on purpose")
        boolean moved;

        @Mixin
        NetworkOptions where;

        @Override
        EventFolder find(Events events) {
            return moved ? events.saved().findMoved(name) : super.find(events);
        }

        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            try {
                events.resume(folder, where.changing(folder.read().network()), moved);
            } catch (EventException e) {
                String remedy =
                        switch (e.kind()) {
                            case COPIED ->
                                "To confirm that here, run 'gavel-node event resume " + folder.name() + " --moved'.";
                            case DAMAGED ->
                                "Continue with what can be read ('gavel-node event salvage " + folder.name()
                                        + "'), or from a backup ('gavel-node event restore FILE').";
                            case LOST -> "Continue from a backup with 'gavel-node event restore FILE'.";
                            default -> throw e;
                        };
                throw new CliException(ExitCode.USAGE, PlainText.line(e.getMessage()) + " " + remedy, e);
            }
            printStarted(folder, toJson(folder));
        }
    }

    /** Continues a damaged event. */
    @Command(
            name = "salvage",
            description = "Continues a damaged event with what can be read. Run 'event resume' first,"
                    + " which says what may be lost.")
    static final class Salvage extends SavedEventCommand {
        @Mixin
        NetworkOptions where;

        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            String outcome = events.salvage(folder, where.changing(folder.read().network()));
            printStarted(folder, toJson(folder), outcome.lines().toArray(String[]::new));
        }
    }

    /** Gives a desk a copy of its event again. */
    @Command(
            name = "rejoin",
            description = "Makes a computer that was removed, or is only a desk, store the event again.")
    static final class Rejoin extends SavedEventCommand {
        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            events.rejoin(folder);
            printStarted(folder, toJson(folder));
        }
    }

    /** Stops listing what the event lacks. */
    @Command(
            name = "dismiss",
            description = "Stops listing the changes that only this computer has, once you have dealt with them.")
    static final class Dismiss extends SavedEventCommand {
        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            Comparison shown = Comparison.make(folder, AmountNotation.TERMINAL)
                    .orElseThrow(() -> new EventException(
                            EventException.Kind.UNREACHABLE,
                            "The event is paused or does not answer. Try again once it is running."));
            shown.dismiss(folder);
            print(
                    Json.object("dismissed", Json.array(shown.missing(), line -> line)),
                    Stream.concat(
                                    Stream.of("Gavel no longer lists "
                                            + (shown.missing().isEmpty() ? "anything." : "these:")),
                                    shown.missing().stream())
                            .toArray(String[]::new));
        }
    }

    /** Stops an event on this computer. */
    @Command(name = "stop", description = "Stops this computer's node of an event. Its data stays.")
    static final class Stop extends SavedEventCommand {
        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            events.stop(folder);
            print(toJson(folder), "'" + folder.read().title() + "' is stopped on this computer.");
        }
    }

    /** Runs as the background process that the other commands start. */
    @Command(name = "run", hidden = true, description = "Runs this computer's node of an event in the foreground.")
    static final class Serve extends SavedEventCommand {
        /** {@code Settings} reads this option. */
        @Option(names = "--config", hidden = true)
        String config;

        @Option(names = "--moved", hidden = true)
        boolean moved;

        @Override
        void run(Events events, EventFolder folder) throws InterruptedException {
            new EventService(folder, moved, line -> context.lines()
                            .out(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line))
                    .run();
        }
    }
}
