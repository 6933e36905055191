package org.gavel.node.cli.event;

import java.util.List;
import java.util.Optional;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.sale.EditLotCommand;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.event.SavedEvents;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Groups the subcommands of {@code event}. */
public final class EventCommands {
    private EventCommands() {}

    /** Returns the group. It wraps the context, because every subcommand expects that as its parent. */
    public static CommandLine group(CommandContext context) {
        CommandSpec group = CommandSpec.wrapWithoutInspection(context).name("event");
        group.usageMessage()
                .description(
                        "Hosts an event: a secured cluster that this computer remembers and runs in the background.")
                .footer(
                        "",
                        "Examples:",
                        "  gavel-node event create \"Spring auction\" --currency EUR",
                        "  gavel-node event join \"Spring auction\" --passphrase-file words.txt",
                        "  gavel-node sell lots.xlsx --way live --event \"Spring auction\"",
                        "  gavel-node event stop \"Spring auction\"");
        return new CommandLine(group)
                .addSubcommand(new CreateEventCommand())
                .addSubcommand(new JoinEventCommand())
                .addSubcommand(new SavedEventCommand.Resume())
                .addSubcommand(new SavedEventCommand.Stop())
                .addSubcommand(new BackupCommand())
                .addSubcommand(new RestoreCommand())
                .addSubcommand(new SavedEventCommand.Salvage())
                .addSubcommand(new ListEventsCommand())
                .addSubcommand(new EventStatusCommand())
                .addSubcommand(new EventSettingsCommand())
                .addSubcommand(new EditLotCommand())
                .addSubcommand(new RemoveComputerCommand())
                .addSubcommand(new RemovalCommand.Continue())
                .addSubcommand(new SavedEventCommand.Rejoin())
                .addSubcommand(new SavedEventCommand.Dismiss())
                .addSubcommand(new DeleteEventCommand())
                .addSubcommand(new SavedEventCommand.Serve());
    }

    /**
     * Returns advice for a command that found no cluster, if an event of this computer may be the reason.
     *
     * @param named the value of {@code --event}, or null
     */
    public static Optional<String> advice(CommandContext context, String named) {
        SavedEvents events = SavedEvents.ofUser(context.environment(), Computer.Platform.current(), SystemText.home());
        if (named != null) {
            return stoppedAdvice(events.find(named));
        }
        List<String> options = events.all(unreadable -> {}).stream()
                .map(event -> "--event " + event.name() + " for '" + PlainText.line(event.title()) + "'")
                .toList();
        return options.isEmpty()
                ? Optional.empty()
                : Optional.of("to use an event of this computer, add " + String.join(", or ", options));
    }

    /** Says how to start the event, if it is stopped on this computer. */
    static Optional<String> stoppedAdvice(EventFolder folder) {
        SavedEvent event = folder.read();
        return event.runsNodes() && !folder.isRunning()
                ? Optional.of("the event is stopped; 'gavel-node event resume " + event.name() + "' starts it")
                : Optional.empty();
    }

    /** Returns the exit code for a failure. */
    public static int exitCode(EventException failure) {
        return switch (failure.kind()) {
            case LOCAL, COPIED, DAMAGED, LOST -> ExitCode.USAGE;
            case UNREACHABLE -> new NoClusterException("").exitCode();
            case WRONG_PASSPHRASE, REFUSED -> ExitCode.REFUSED;
        };
    }
}
