package org.gavel.node.web;

import java.net.InetAddress;
import java.util.List;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.ClusterKey;

/**
 * Says where a web node listens, and how it reaches its cluster.
 *
 * @param address the address to listen at, or null for the node's own
 * @param port the TCP port, or 0 for any free one
 * @param key the key of a secured cluster, or null
 */
public record WebSettings(
        InetAddress address,
        int port,
        String cluster,
        ClusterKey key,
        BindAddress bind,
        int discoveryPort,
        List<Address> peers,
        long heartbeatMs) {}
