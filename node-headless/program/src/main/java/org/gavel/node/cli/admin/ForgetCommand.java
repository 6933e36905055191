package org.gavel.node.cli.admin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "forget", description = "Permanently removes a dead node, so that it no longer counts towards the quorum. Data that only this node has may be lost.",
        footer = {"", "Examples:", "  gavel-node forget amber", "  gavel-node forget 3fa9 --yes"})
public final class ForgetCommand extends ClientCommand {
    private static final int MANAGER_POLLS = 12;
    private static final long MANAGER_POLL_MS = 250;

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
        offerRecovery(house);
        return ExitCode.DONE;
    }

    private boolean hasManagerSoon(AuctionHouse house) {
        for (int poll = 0; poll < MANAGER_POLLS; poll++) {
            ClusterStatus status = await(house.status());
            if (status.inm() != null && !status.inm().isEmpty()) {
                return true;
            }
            await(new CompletableFuture<Boolean>().completeOnTimeout(true, MANAGER_POLL_MS, TimeUnit.MILLISECONDS));
        }
        return false;
    }

    /** A script is only told how to recover, because its {@code --yes} was not given for that. */
    private void offerRecovery(AuctionHouse house) {
        List<SurvivingReplica> replicas;
        try {
            replicas = await(house.survivingReplicas());
            if (replicas.isEmpty() || !hasManagerSoon(house)) {
                return; // If more nodes have to be forgotten, the offer comes after the last one.
            }
        } catch (ClientException | CliException e) {
            return; // The node is removed all the same, and 'status' names the auctions that are still paused.
        }
        for (SurvivingReplica replica : replicas) {
            String risk = replica.auctionId() + " still has no quorum. " + Tables.plain(replica.describe());
            if (!yes && Question.isYes(context, risk, RecoverCommand.question(replica))) {
                await(house.recover(replica));
                context.lines().err(replica.auctionId() + " continues");
            } else {
                context.lines().err((yes ? risk + " " : "") + "If its other nodes never come back, 'recover " + replica.auctionId() + "' continues it.");
            }
        }
    }
}
