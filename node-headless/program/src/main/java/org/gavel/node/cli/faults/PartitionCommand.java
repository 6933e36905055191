package org.gavel.node.cli.faults;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.options.CliException;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "partition",
        description = {
            "Splits the nodes into sides that cannot reach each other. The nodes that you do not name form the last"
                    + " side. Bidders, the desktop app and new nodes still reach every side.",
            ConsoleCommand.NEEDS
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node partition amber,birch",
            "  gavel-node partition 192.168.1.2 --for 30s",
            "  gavel-node partition amber --one-way"
        })
public final class PartitionCommand extends ConsoleCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "SIDE",
            description = "nodes, or the IP addresses of whole machines, joined by commas")
    List<String> named;

    @Option(names = "--one-way", description = "drop only the datagrams from the first of two sides to the second")
    boolean oneWay;

    @Mixin
    FaultDuration duration;

    @Override
    void run(FoundNodes nodes) {
        List<List<Uid>> sides = sides(nodes);
        if (oneWay && sides.size() > 2) {
            throw CliException.usage(
                    "--one-way needs two sides, not " + sides.size() + "; join the nodes of one side with commas");
        }
        inject(
                nodes,
                oneWay
                        ? FaultPlans.oneWay(sides.get(0), sides.get(1), duration.ms)
                        : FaultPlans.partition(sides, duration.ms));
        List<List<String>> names = sides.stream().map(nodes::names).toList();
        List<String> lists = names.stream().map(side -> String.join(", ", side)).toList();
        out(
                new Result("partition", names, oneWay, duration.ms),
                oneWay
                        ? lists.get(0) + " cannot send to " + lists.get(1) + " " + duration
                        : "the network is split " + duration + ": " + String.join(" | ", lists));
    }

    private List<List<Uid>> sides(FoundNodes nodes) {
        List<List<Uid>> sides = new ArrayList<>();
        List<Uid> rest = new ArrayList<>(nodes.all());
        for (String list : named) {
            List<Uid> side = nodes.named(list);
            for (Uid node : side) {
                if (!rest.remove(node)) {
                    throw CliException.usage(nodes.of(node).node().name() + " is on two sides; name each node once");
                }
            }
            sides.add(side);
        }
        sides.add(rest);
        sides.removeIf(List::isEmpty);
        if (sides.size() < 2) {
            throw CliException.usage("all nodes are on one side; leave some out, and they form the other");
        }
        return sides;
    }

    private record Result(String fault, List<List<String>> sides, boolean oneWay, long forMs) {}
}
