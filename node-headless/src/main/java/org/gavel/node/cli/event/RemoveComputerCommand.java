package org.gavel.node.cli.event;

import java.util.List;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.event.ComputerRemoval;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a computer out of an event. */
@Command(
        name = "remove-computer",
        description = "Removes a computer from an event permanently, whether it is on or off.")
final class RemoveComputerCommand extends SavedEventCommand {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMPUTER",
            description = "its name, as 'event status' shows it")
    List<String> computer;

    @Option(names = "--yes", description = "do not ask, even if the latest bids may be lost")
    boolean yes;

    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        try (GavelClient client = EventClients.open(folder)) {
            EventProfile profile = Waiting.on(client.currentWebDirectory()).event();
            String typed = String.join(" ", computer);
            Computer chosen = profile.named(typed)
                    .orElseThrow(() -> new CliException(
                            ExitCode.REFUSED,
                            "the event has no computer '" + PlainText.line(typed) + "'; 'event status' lists them"));
            ComputerRemoval removal = ComputerRemoval.plan(Waiting.on(client.status()), profile, chosen);
            if (removal.mayLoseData() && !yes) {
                Question.ask(context, removal.consequences(), "Continue without them?");
            }
            Waiting.on(removal.run(client));
            print(
                    Json.object("removed", Json.array(removal.computers(), Computer::name)),
                    removal.mayLoseData() ? "The event continues." : removal.consequences());
        }
    }
}
