package org.gavel.node.cli.admin;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.runtime.supervisor.Downtime;
import org.gavel.node.server.api.DownedNode;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;

/**
 * Runs a {@link DownedNode} in the supervisor's process, on the nodes' network.
 *
 * @param passphrase the line that was read from standard input, or null
 */
record RestartListener(ClusterOptions cluster, String passphrase) implements Downtime.Listener {
    @Override
    public synchronized Closeable listen(Downtime downtime, Runnable restart) throws IOException {
        byte[] input = (passphrase + "\n").getBytes(StandardCharsets.ISO_8859_1);
        try {
            UdpHost host = UdpHost.open(UdpHostSettings.of(Surroundings.bind(cluster), cluster.port())
                    .withSparePort()
                    .withPeers(cluster.peers())
                    .withDaemon(true)
                    .withAdmission(cluster.admission(new ByteArrayInputStream(input))));
            DownedNode node =
                    new DownedNode(host, cluster.cluster(), downtime.uid(), downtime.name(), downtime.forMs(), restart);
            host.start(node.receiver());
            host.execute(node::announce);
            return host::close;
        } catch (CliException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
