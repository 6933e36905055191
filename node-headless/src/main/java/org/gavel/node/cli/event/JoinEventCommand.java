package org.gavel.node.cli.event;

import java.nio.file.Path;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.StandardInput;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.Passphrases;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.ClusterListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds this computer to an event that runs on the network. */
@Command(
        name = "join",
        description = "Joins an event on the network, and starts this computer's nodes in the background.")
final class JoinEventCommand extends EventCommand {
    @Parameters(paramLabel = "NAME", description = "the event's name or title, as 'clusters --bind lan' shows it")
    String name;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "file with the event's passphrase; - reads it from standard input (default: ask)")
    Path passphraseFile;

    @Option(names = "--no-nodes", description = "use this computer only as a desk or a projector")
    boolean noNodes;

    @Mixin
    NetworkOptions where;

    @Override
    void run(Events events) throws InterruptedException {
        EventNetwork network = where.network();
        ClusterListing listing = events.find(name, network);
        EventFolder folder = events.join(listing, passphrase(listing), !noNodes, network);
        printStarted(folder, toJson(folder));
    }

    private Phrase passphrase(ClusterListing listing) {
        if (passphraseFile == null && !Question.isWelcome(context)) {
            throw CliException.usage("give the event's passphrase with --passphrase-file FILE");
        }
        try {
            if (passphraseFile == null) {
                return Passphrases.parse(
                        Question.secret(context, "Enter the passphrase of '" + listing.title() + "':"));
            }
            return passphraseFile.toString().equals("-")
                    ? Passphrases.parse(StandardInput.readLine(context.in()))
                    : Passphrases.read(passphraseFile);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
