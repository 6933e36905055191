package org.gavel.node.cli.faults;

import java.util.List;
import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.options.CliException;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "degrade",
        description = {"Loses or delays a share of the datagrams that the nodes receive.", ConsoleCommand.NEEDS},
        footer = {
            "",
            "Examples:",
            "  gavel-node degrade 20",
            "  gavel-node degrade 40 --bidders",
            "  gavel-node degrade 50 --delay 300ms --only amber,birch --for 30s"
        })
public final class DegradeCommand extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "PERCENT", description = "the share of the datagrams, 1 to 100")
    String share;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            preprocessor = DurationConverter.class,
            description = "deliver them this late, 10s at most, instead of losing them")
    Long delayMs;

    @Option(
            names = "--only",
            paramLabel = "NODES",
            description = "nodes, or the IP addresses of whole machines, joined by commas (default: all)")
    String only;

    @Option(
            names = "--bidders",
            description = "lose what auctioneers send to bidders instead, and slow the resends down")
    boolean toBidders;

    @Mixin
    FaultDuration duration;

    private int percent;

    @Override
    public Integer call() {
        String plain = Digits.field(share);
        percent = plain.matches("\\d{1,3} ?%?") ? Integer.parseInt(plain.replaceAll("\\D", "")) : 0;
        if (percent < 1 || percent > 100) {
            throw CliException.usage("the share must be a whole percentage from 1 to 100, not '" + share + "'");
        }
        if (delayMs != null && delayMs > InjectedFault.DELAY_MS_MAX) {
            throw CliException.usage("--delay must be at most 10s");
        }
        if (delayMs != null && toBidders) {
            throw CliException.usage("--bidders only loses datagrams; leave out --delay");
        }
        return super.call();
    }

    @Override
    void run(FoundNodes nodes) {
        List<Uid> hit = only == null ? nodes.running() : nodes.named(only);
        if (hit.isEmpty()) {
            throw new RefusedException("no running node was named or found; 'status' shows the nodes");
        }
        List<String> names = nodes.names(hit);
        if (toBidders) {
            inject(nodes, FaultPlans.lossToBidders(hit, percent, duration.ms));
            out(
                    new Result("lose-to-bidders", names, percent, null, duration.ms),
                    percent + "% of the datagrams from " + (only == null ? "auctioneers" : NodeSummary.joinNames(names))
                            + " to bidders are lost " + duration);
            return;
        }
        inject(
                nodes,
                delayMs == null
                        ? FaultPlans.loss(hit, percent, duration.ms)
                        : FaultPlans.delay(hit, percent, delayMs, duration.ms));
        out(
                new Result(delayMs == null ? "lose" : "delay", names, percent, delayMs, duration.ms),
                percent + "% of the datagrams to " + (only == null ? "all nodes" : NodeSummary.joinNames(names))
                        + (delayMs == null ? " are lost " : " arrive " + delayMs + " ms late ") + duration);
    }

    private record Result(String fault, List<String> nodes, int percent, Long delayMs, long forMs) {}
}
