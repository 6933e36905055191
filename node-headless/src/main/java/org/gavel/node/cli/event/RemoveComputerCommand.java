package org.gavel.node.cli.event;

import java.util.List;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.StrandedSales;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Events;
import org.gavel.node.event.Removals;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a computer out of an event. */
@Command(
        name = "remove-computer",
        description =
                "Removes a computer from an event permanently, whether it is on or off. A sale that was waiting for it continues from the best surviving copy.")
final class RemoveComputerCommand extends SavedEventCommand {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMPUTER",
            description = "its name, as 'event status' shows it")
    List<String> computer;

    @Option(names = "--yes", description = "do not ask, even if the latest bids may be lost")
    boolean yes;

    @Option(
            names = "--forget",
            description = "make a computer that is on forget the event and its passphrase (default: it remains a desk)")
    boolean forget;

    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        try (GavelClient client = EventClients.open(folder)) {
            ComputerRemoval removal =
                    Waiting.on(Removals.plan(client, find(client))).forgetting(forget);
            if (removal.kind() == ComputerRemoval.Kind.GIVE_UP && !yes) {
                Question.ask(
                        context,
                        Removals.consequences(removal),
                        "Continue without " + EventSentences.names(removal.computers()) + "?");
            }
            StrandedSales sales = Waiting.on(Removals.run(client, removal));
            print(
                    Json.object(
                            "removed",
                            Json.array(removal.computers(), Computer::name),
                            "recovered",
                            Json.array(sales.survivors(), SurvivingReplica::auctionId),
                            "lost",
                            Json.array(sales.lost(), AuctionInfo::auctionId),
                            "unlisted",
                            Json.array(sales.unlisted(), SurvivingReplica::auctionId)),
                    Removals.outcome(removal, sales).lines().toArray(String[]::new));
        }
    }

    private Computer find(GavelClient client) throws InterruptedException {
        String typed = String.join(" ", computer);
        return Waiting.on(Removals.find(client, typed))
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED,
                        "the event has no computer '" + PlainText.line(typed) + "'; 'event status' lists them"));
    }
}
