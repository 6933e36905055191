package org.gavel.node.cli.admin;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.Wsl;
import org.gavel.protocol.wire.ClusterListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Lists every cluster that answers, so that a user need not know its name. */
@Command(
        name = "clusters",
        description = "Lists the clusters that answer, whatever their names and passphrases.",
        footer = {"", "Examples:", "  gavel-node clusters", "  gavel-node clusters --bind lan"})
public final class ClustersCommand implements Callable<Integer> {
    @Mixin
    ClusterOptions where;

    @Option(names = "--json", description = "print one JSON object for each cluster")
    boolean json;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() throws InterruptedException {
        List<BindAddress> networks;
        List<ClusterListing> found;
        try {
            networks = BindAddress.candidates(where.bind);
            found = ClusterSearch.find(networks, where.port(), where.peers());
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
        if (found.isEmpty()) {
            throw new NoClusterException("no cluster answered on port " + where.port() + advice(networks.get(0)));
        }
        if (json) {
            found.forEach(cluster -> context.lines().out(ClientCommand.GSON.toJson(cluster)));
        } else {
            print(found);
        }
        return ExitCode.DONE;
    }

    private static String advice(BindAddress searched) {
        if (searched.isLoopback()) {
            return " of this machine; use --bind lan to search the network";
        }
        return Wsl.isCutOff()
                ? ". " + Wsl.NAT.advice()
                : "; if a firewall or the network drops broadcasts, name a machine with --peer HOST"
                        + Wsl.current().map(wsl -> ". " + wsl.advice()).orElse("");
    }

    private void print(List<ClusterListing> found) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("CLUSTER", "NODES", "MACHINES", "ACCESS", "NOTE")));
        found.forEach(cluster -> rows.add(List.of(
                cluster.name(),
                Integer.toString(cluster.nodes()),
                Integer.toString(cluster.machines()),
                cluster.secured() ? "secured" : "open",
                cluster.compatible()
                        ? (cluster.isEvent() ? "event: " + cluster.title() : "")
                        : "runs another version of Gavel")));
        TerminalColumns.aligned(rows, 4).forEach(context.lines()::out);
    }
}
