package org.gavel.node.cli.event;

import java.util.List;
import java.util.Optional;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.node.event.Removals;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command that changes which computers an event counts, and asks first if that may lose bids. */
abstract class RemovalCommand extends SavedEventCommand {
    @Option(names = "--yes", description = "do not ask, even if the latest bids may be lost")
    boolean yes;

    abstract ComputerRemoval plan(GavelClient client, Uid own) throws InterruptedException;

    @Override
    final void run(Events events, EventFolder folder) throws InterruptedException {
        try (GavelClient client = EventClients.open(folder)) {
            ComputerRemoval removal = plan(client, folder.read().computer());
            if (removal.kind() == ComputerRemoval.Kind.GIVE_UP && !yes) {
                Question.ask(context, Removals.consequences(removal), Removals.question(removal));
            }
            Waiting.on(Removals.run(client, removal));
            Optional<Continuation> kept = removal.continuation().map(ComputerRemoval.Plan::outcome);
            print(
                    Json.object(
                            "removed", Json.array(removal.computers(), Computer::name),
                            "recovered",
                                    Json.array(
                                            kept.map(Continuation::sales).orElse(List.of()),
                                            SurvivingReplica::auctionId),
                            "lost",
                                    Json.array(
                                            kept.map(Continuation::lost).orElse(List.of()),
                                            Continuation.LostSale::auctionId)),
                    Removals.outcome(removal).lines().toArray(String[]::new));
        }
    }

    /** Continues an event that has no majority. */
    @Command(
            name = "continue",
            description = "Continues a paused event with the computers that answer, from the best copies that they can"
                    + " read. All others are removed.")
    static final class Continue extends RemovalCommand {
        @Override
        ComputerRemoval plan(GavelClient client, Uid own) throws InterruptedException {
            return Waiting.on(Removals.planContinuation(client, own));
        }
    }
}
