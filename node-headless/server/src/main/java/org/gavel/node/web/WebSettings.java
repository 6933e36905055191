package org.gavel.node.web;

import java.net.InetAddress;
import java.util.List;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;

/**
 * Says where a web node listens, and how it reaches its cluster.
 *
 * @param address the address to listen at, or null for the node's own
 * @param port the TCP port, or 0 for any free one
 * @param admission the node's own, because a secured cluster takes a node's address only from that node's key
 */
public record WebSettings(
        InetAddress address,
        int port,
        String cluster,
        Admission admission,
        BindAddress bind,
        int discoveryPort,
        List<Address> peers,
        long heartbeatMs) {}
