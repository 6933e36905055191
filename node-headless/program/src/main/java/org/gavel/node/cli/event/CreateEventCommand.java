package org.gavel.node.cli.event;

import java.util.List;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hosts a new event. */
@Command(
        name = "create",
        description =
                "Creates an event, starts this computer's node in the background, and prints the event's name and passphrase.")
final class CreateEventCommand extends EventCommand {
    @Parameters(paramLabel = "TITLE", arity = "1..*", description = "the title that guests see")
    List<String> title;

    @Option(
            names = "--currency",
            paramLabel = "SIGN",
            required = true,
            description = "the currency of its sales, such as EUR")
    String currency;

    @Mixin
    NetworkOptions where;

    @Override
    void run(Events events) throws InterruptedException {
        EventFolder folder = events.create(String.join(" ", title), currency, where.network());
        String passphrase = folder.passphrase().toString();
        printStarted(
                folder,
                Json.add(toJson(folder), "passphrase", passphrase),
                "On other computers, run 'gavel-node event join "
                        + folder.read().name() + "' and type this passphrase:",
                passphrase);
        List<BindAddress> networks = BindAddress.localNetworks();
        if (folder.bind().equals(EventNetwork.LAN) && networks.size() > 1) {
            context.lines()
                    .err("This computer has several networks, and the event uses "
                            + networks.get(0).card()
                            + ". If the guests are on another one, run 'gavel-node event resume "
                            + folder.read().name()
                            + " --bind " + networks.get(1).card() + "'.");
        }
    }
}
