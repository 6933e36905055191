package org.gavel.node.runtime;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.catalogue.postgres.PostgresConnector;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;

/**
 * Holds everything that a {@link NodeProcess} is started with.
 *
 * @param name the node's name, or null to derive one from its ID
 * @param uid the requested node ID, or null to use the stored one or a random one
 * @param database the database that holds the items, or null for the built-in catalogue
 * @param web where the bidding page is served, or null for no page
 * @param parent a stream whose end stops the node, or null if no other program owns the node
 */
public record NodeConfig(
        String cluster,
        String name,
        Uid uid,
        Items items,
        PostgresConnector database,
        Network network,
        Storage storage,
        Protocol protocol,
        Reporting reporting,
        Web web,
        InputStream parent) {

    /**
     * Says what a new cluster sells.
     *
     * @param file the list of items, or null for the samples
     * @param unattended whether a supervisor or the system has started the node, so that nobody could act on a refusal
     */
    public record Items(Path file, boolean unattended) {}

    /**
     * Says where the node listens and whom it admits.
     *
     * @param listenPort the node's own port, or null for the first free one of the default range
     */
    public record Network(
            BindAddress bind, int discoveryPort, Integer listenPort, List<Address> peers, Admission admission) {}

    /**
     * Says where the node stores its state.
     *
     * @param folder the data folder, or null for the default
     * @param firstNumber the number of the first default folder to try, from 1
     * @param disabled whether the node stores nothing
     * @param moved whether the user confirms that no other node uses this folder or its original
     * @param environment the variables that locate the default folder
     */
    public record Storage(
            Path folder, int firstNumber, boolean disabled, boolean moved, Map<String, String> environment) {}

    /** Holds the parameters that are passed on to {@link NodeSettings}. */
    public record Protocol(
            long heartbeatMs,
            int minFollowers,
            int founders,
            long extendWindowMs,
            boolean allowFaults,
            boolean crashHints,
            boolean bootstraps,
            String eventTitle,
            Uid computer) {}

    /**
     * Says what the node reports about itself.
     *
     * @param status whether changes of membership and role go to the {@link NodeOutput}
     * @param verbose whether every trace event is logged
     * @param metrics where metrics are served, or null for no metrics
     * @param version the program's version, as the metrics show it
     */
    public record Reporting(boolean status, boolean verbose, InetSocketAddress metrics, String version) {}

    /**
     * Says where the bidding page is served.
     *
     * @param address the address to listen at, or null for the node's own, whichever that is at the time
     * @param port the TCP port, or 0 for any free one
     */
    public record Web(InetAddress address, int port) {}

    NodeSettings settings(Uid nodeId, long incarnation, ProcessIdentity process) {
        return new NodeSettings(
                cluster,
                nodeId,
                incarnation,
                name == null ? NodeNames.of(nodeId) : name,
                process,
                protocol.heartbeatMs,
                protocol.minFollowers,
                protocol.founders,
                protocol.extendWindowMs,
                protocol.allowFaults,
                protocol.crashHints,
                protocol.bootstraps,
                protocol.eventTitle,
                protocol.eventTitle != null);
    }
}
