package org.gavel.node.cli.event;

import com.google.gson.JsonObject;
import java.util.Optional;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.protocol.wire.ClusterListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds this computer to an event that runs on the network. */
@Command(
        name = "join",
        description = "Joins an event on the network, and starts this computer's node in the background.")
final class JoinEventCommand extends EventCommand {
    @Parameters(paramLabel = "NAME", description = "the event's name or title, as 'clusters --bind lan' shows it")
    String name;

    @Mixin
    PassphraseOption passphrase;

    @Option(names = "--no-nodes", description = "use this computer only as a desk or a projector")
    boolean noNodes;

    @Mixin
    NetworkOptions where;

    @Override
    void run(Events events) throws InterruptedException {
        EventNetwork network = where.network();
        ClusterListing listing = events.find(name, network);
        EventFolder folder =
                events.join(listing, passphrase.read(context, "'" + listing.title() + "'"), !noNodes, network);
        Optional<String> own = noNodes ? Optional.empty() : Events.computerName(folder);
        JsonObject joined = toJson(folder);
        own.ifPresent(computer -> joined.addProperty("computer", computer));
        printStarted(
                folder,
                joined,
                own.stream()
                        .map(computer -> "This computer is called " + computer + ".")
                        .toArray(String[]::new));
    }
}
