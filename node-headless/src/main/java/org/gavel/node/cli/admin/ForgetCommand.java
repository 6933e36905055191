package org.gavel.node.cli.admin;

import java.util.List;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "forget", description = "Permanently removes a dead node, so that it no longer counts towards the quorum. Data that only this node has may be lost.",
        footer = {"", "Examples:", "  gavel-node forget amber", "  gavel-node forget 3fa9 --yes"})
public final class ForgetCommand extends ClientCommand {
    @Parameters(paramLabel = "NODE", description = "the node's name, the first digits of its node ID, or its address")
    String node;

    @Option(names = "--yes", description = "do not ask for confirmation")
    boolean yes;

    @Override
    public Integer call() {
        if (!yes) {
            Question.requireSomebody(context, DataLossWarning.beforeForget(node, List.of()));
        }
        return super.call();
    }

    @Override
    public int run(AuctionHouse house) {
        if (!yes) {
            ClusterStatus status = await(house.status());
            String name = status.resolve(node).name();
            Question.ask(context, DataLossWarning.beforeForget(name, status.auctions()), "Forget " + name + "?");
        }
        NodeInfo forgotten = await(house.forget(node));
        out(Json.object("forgotten", forgotten.uid(), "node", forgotten.name()), forgotten.name() + " (" + Tables.shortUid(forgotten.uid()) + ") was removed from the cluster");
        return ExitCode.DONE;
    }
}
