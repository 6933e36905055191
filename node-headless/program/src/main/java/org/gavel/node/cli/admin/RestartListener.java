package org.gavel.node.cli.admin;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.options.CliException;
import org.gavel.node.runtime.supervisor.Downtime;
import org.gavel.node.server.api.DownedNode;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;

/**
 * Runs a {@link DownedNode} in the supervisor's process, on the nodes' network. A passphrase from standard input has
 * already been read.
 */
record RestartListener(ClusterOptions cluster) implements Downtime.Listener {
    @Override
    public synchronized Closeable listen(Downtime downtime, Runnable restart) throws IOException {

        try {
            UdpHost host = UdpHost.open(UdpHostSettings.of(Surroundings.bind(cluster), cluster.port())
                    .withSparePort()
                    .withPeers(cluster.peers())
                    .withDaemon(true)
                    .withAdmission(cluster.admission(InputStream.nullInputStream())));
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
