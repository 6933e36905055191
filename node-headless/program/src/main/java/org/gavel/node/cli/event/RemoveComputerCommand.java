package org.gavel.node.cli.event;

import java.util.List;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.event.Removals;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a computer out of an event. */
@Command(
        name = "remove-computer",
        description =
                "Removes a computer from an event permanently, whether it is on or off. An event that was waiting for it continues from the best surviving copies.")
final class RemoveComputerCommand extends RemovalCommand {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMPUTER",
            description = "its name, as 'event status' shows it")
    List<String> computer;

    @Option(
            names = "--forget",
            description = "make a computer that is on forget the event and its passphrase (default: it remains a desk)")
    boolean forget;

    @Override
    ComputerRemoval plan(GavelClient client, Uid own) throws InterruptedException {
        String typed = String.join(" ", computer);
        Computer chosen = Waiting.on(Removals.find(client, typed))
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED,
                        "the event has no computer '" + PlainText.line(typed) + "'; 'event status' lists them"));
        return Waiting.on(Removals.plan(client, chosen, own)).forgetting(forget);
    }
}
