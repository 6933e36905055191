package org.gavel.node.cli.event;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Events;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.SavedEvent;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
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
        List<String> lines = new ArrayList<>(List.of(EventSentences.withAdvice(protection)));
        for (EventHealth.Row row : health.computers()) {
            lines.add("  " + row.computer().name() + (row.own() ? " (this computer)" : "") + ": "
                    + (row.connected() ? "connected" : "not connected"));
        }
        lines.addAll(problems);
        if (protection.level() == Protection.Level.PAUSED
                && health.computers().stream().anyMatch(row -> !row.own() && !row.connected())) {
            lines.add("If a computer will never return, 'gavel-node event remove-computer' continues without it.");
        }
        print(
                Json.add(
                        toJson(folder),
                        "protection",
                        protection.level().word(),
                        "sentence",
                        EventSentences.of(protection),
                        "computers",
                        Json.array(health.computers(), EventStatusCommand::rowJson),
                        "problems",
                        Json.array(problems, problem -> problem)),
                lines.toArray(String[]::new));
    }

    private static JsonObject rowJson(EventHealth.Row row) {
        return Json.object("name", row.computer().name(), "own", row.own(), "connected", row.connected());
    }

    private static EventHealth read(EventFolder folder) throws InterruptedException {
        SavedEvent event = folder.read();
        try (GavelClient client = EventClients.open(folder)) {
            return Waiting.on(EventHealth.read(client, event.computer(), WebAddresses::storedPictures));
        } catch (NoClusterException | NoAnswerException e) {
            if (event.runsNodes() && !folder.isRunning()) {
                throw new NoClusterException(
                        "the event is stopped; 'gavel-node event resume " + event.name() + "' starts it");
            }
            return EventHealth.unreachable(EventProfile.NONE, event.computer());
        }
    }
}
