package org.gavel.node.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.StandardLines;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.GavelClient;
import org.gavel.node.credentials.IdentityException;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.node.verification.linearizability.HistoryFile;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.RecordedHouse;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;

/** The context of a real process. */
public final class Surroundings {
    private Surroundings() { }

    public static CommandContext ofProcess() {
        return new CommandContext(new StandardLines(), System.in, StandardStream.isTerminal(), SystemText.environment(), Surroundings::open, null, InteractiveCheck::isByHand);
    }

    private static AuctionHouse open(ClientOptions options) {
        Uid bidder = bidder(options, IdentityFile.ofPerson(SystemText.environment(), Computer.Platform.current(), SystemText.home()));
        ClientSettings settings = options.settings(bidder);
        try {
            HistoryRecorder recorder = options.history == null ? null : HistoryFile.append(options.history, options.as());
            GavelClient client = GavelClient.open(bind(options.cluster), options.cluster.port(), options.cluster.peers(), settings,
                    options.cluster.admission(System.in), System.err::println);
            return recorder == null ? client : new RecordedHouse(client, bidder, recorder, () -> close(recorder));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    private static void close(HistoryRecorder recorder) {
        try {
            HistoryFile.close(recorder);
        } catch (UncheckedIOException e) {
            throw new CliException(ExitCode.UNEXPECTED, e.getMessage(), e);
        }
    }

    /** Only a bidder's command needs a place to keep a name. The others also work on a borrowed machine, in a service or with a full disk. */
    static Uid bidder(ClientOptions options, IdentityFile identities) {
        Object command = options.command.userObject();
        if (command instanceof BidderCommand) {
            return identities.uidOf(options.typedName());
        }
        Uid stranger = new Uid(new SecureRandom().nextLong() | 1);
        try {
            return command instanceof PersonalCommand ? identities.known(options.typedName()).orElse(stranger) : stranger;
        } catch (IdentityException unusable) {
            return stranger;
        }
    }

    /** @throws CliException with a sentence if there is no such card or address */
    public static BindAddress bind(ClusterOptions options) {
        try {
            return ClusterSearch.locate(options.bind, options.cluster(), options.port(), options.peers());
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
