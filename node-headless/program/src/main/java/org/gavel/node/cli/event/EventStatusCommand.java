package org.gavel.node.cli.event;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Events;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.SavedEvent;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;

/** Shows what the app's Overview shows about the computers. */
@Command(name = "status", description = "Shows an event's computers, which failures it survives, and any problems.")
final class EventStatusCommand extends SavedEventCommand {
    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        EventHealth health = read(folder);
        List<String> problems = new ArrayList<>(LocalChecks.problems(folder));
        health.problems().forEach(problem -> problems.add(EventSentences.of(problem)));

        Protection protection = health.protection();
        Optional<Comparison> comparison = Optional.empty();
        if (Comparison.isDue(folder)) {
            comparison = protection.isBiddingPaused() ? comparison : Comparison.make(folder, AmountNotation.TERMINAL);
            if (folder.hasOldCopies()
                    || comparison.filter(found -> !found.missing().isEmpty()).isPresent()) {
                problems.addAll(advise(folder, comparison));
            }
        }
        List<String> lines =
                new ArrayList<>(List.of((EventSentences.of(health) + ". " + EventSentences.advice(health)).strip()));
        for (EventHealth.Row row : health.computers()) {
            lines.add("  " + row.computer().name() + (row.own() ? " (this computer)" : "") + ": "
                    + EventSentences.of(row.state()).toLowerCase(Locale.ROOT));
        }
        lines.addAll(problems);
        String command = "'gavel-node event continue " + folder.name() + "'";
        String awaited = EventSentences.names(protection.computers());
        switch (health.nextStep()) {
            case NONE -> {}
            case GIVE_UP -> lines.add("If " + awaited + " will not come back, run " + command + ".");
            case REPLACE -> lines.add("To replace " + awaited + " with this computer, run " + command + ".");
            case CONTINUE -> lines.add("To continue with what is left, run " + command + ".");
        }
        print(
                Json.add(
                        toJson(folder),
                        "protection",
                        protection.level().word(),
                        "sentence",
                        EventSentences.of(health),
                        "computers",
                        Json.array(health.computers(), EventStatusCommand::rowJson),
                        "problems",
                        Json.array(problems, problem -> problem),
                        "nextStep",
                        health.nextStep().word(),
                        "missing",
                        comparison
                                .map(found -> Json.array(found.missing(), line -> line))
                                .orElse(null)),
                lines.toArray(String[]::new));
    }

    private static JsonObject rowJson(EventHealth.Row row) {
        return Json.object(
                "name",
                row.computer().name(),
                "own",
                row.own(),
                "connected",
                row.connected(),
                "state",
                row.state().word());
    }

    private static EventHealth read(EventFolder folder) throws InterruptedException {
        SavedEvent event = folder.read();
        try (GavelClient client = EventClients.open(folder)) {
            return Waiting.on(EventHealth.read(client, event.computer(), WebAddresses::storedPictures));
        } catch (NoClusterException | NoAnswerException e) {
            EventCommands.stoppedAdvice(folder).ifPresent(advice -> {
                throw new NoClusterException(advice);
            });
            return EventHealth.unreachable(EventProfile.NONE, event.computer());
        }
    }
}
