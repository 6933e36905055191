package org.gavel.node.cli.admin;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.gavel.node.runtime.NodeConfig;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.identity.Uid;

/**
 * Derives one node's options from those of its machine. The first node takes them as they are, so a machine that ran a
 * single node keeps that node and its data when it gets a second one. Every method passes null on, which means that the
 * option was not given.
 *
 * @param number counts the machine's nodes from 1
 */
record MachinePlan(int number) {
    /** Three machines are the fewest that survive the loss of one. */
    static final int USUAL_MACHINES = 3;

    /** Returns a majority of all nodes, which only one side of a network partition can have, and at least three. */
    static int founders(int machines, int nodesEach) {
        return Math.max(NodeSettings.FOUNDERS, machines * nodesEach / 2 + 1);
    }

    String name(String given) {
        return given == null || number == 1 ? given : given + "-" + number;
    }

    /** The other nodes get random IDs, because the next higher ones may belong to other machines. */
    Uid uid(Uid given) {
        return number == 1 ? given : null;
    }

    /** The other nodes use subfolders, because the given folder may be a mount point or the only writable place. */
    Path data(Path given) {
        return given == null || number == 1 ? given : given.resolve("node-" + number);
    }

    /** Returns the number of the first default folder to try. Nodes without names share one series of folders. */
    int firstFolder(String givenName) {
        return givenName == null ? number : 1;
    }

    /** Port 0 means any free port. */
    Integer listen(Integer given) {
        return given == null || given == 0 ? given : Integer.valueOf(given + number - 1);
    }

    NodeConfig.Web web(NodeConfig.Web given) {
        return given == null ? null : new NodeConfig.Web(given.address(), listen(given.port()));
    }

    InetSocketAddress metrics(InetSocketAddress given) {
        return given == null ? null : new InetSocketAddress(given.getAddress(), given.getPort() + number - 1);
    }
}
