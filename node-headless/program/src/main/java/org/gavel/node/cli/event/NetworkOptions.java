package org.gavel.node.cli.event;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.options.PeerConverter;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says where an event runs. The event remembers these options. */
final class NetworkOptions {
    @Spec(Spec.Target.MIXEE)
    CommandSpec command;

    @Option(
            names = "--bind",
            paramLabel = "WHERE",
            defaultValue = EventNetwork.LAN,
            description = "the network to prefer: lan (the default), loopback, or the name or address of an interface")
    String bind;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "" + UdpHostSettings.DISCOVERY_PORT,
            description = "UDP port on which nodes are discovered by broadcast (default: ${DEFAULT-VALUE})")
    int port;

    @Option(
            names = "--peer",
            paramLabel = "HOST[:PORT]",
            split = ",",
            converter = PeerConverter.class,
            description = "a computer that is contacted directly, for networks that block broadcasts; may be repeated")
    List<Address> peers = new ArrayList<>();

    /** Returns an event's network with only the typed options changed. */
    EventNetwork changing(EventNetwork saved) {
        Predicate<String> isTyped = command.commandLine().getParseResult()::hasMatchedOption;
        bind = isTyped.test("--bind") ? bind : EventNetwork.LAN; // A setting for other clusters must not be checked.
        EventNetwork typed = network();
        return new EventNetwork(
                isTyped.test("--bind") ? typed.bind() : saved.bind(),
                isTyped.test("--port") ? typed.port() : saved.port(),
                isTyped.test("--peer") ? typed.peers() : saved.peers());
    }

    EventNetwork network() {
        ClusterOptions.checkPort(command, port);
        ClusterOptions.checkPeers(command, peers);
        if (!bind.equals(EventNetwork.LAN)) {
            try {
                BindAddress.resolve(bind);
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, e.getMessage(), e);
            }
        }
        return new EventNetwork(bind, port, peers);
    }
}
