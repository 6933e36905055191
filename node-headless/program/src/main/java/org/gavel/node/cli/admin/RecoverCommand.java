package org.gavel.node.cli.admin;

import java.util.List;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code recover} command. */
@Command(
        name = "recover",
        description = "Continues an auction or a sale whose other nodes are lost permanently, from its best surviving"
                + " replica. It shows the last bid of that replica and asks first.",
        footer = {"", "Examples:", "  gavel-node recover lamp-1", "  gavel-node recover lamp-1 --yes"})
public final class RecoverCommand extends ClientCommand {
    @Parameters(paramLabel = "AUCTION", description = "the ID of the auction or the sale")
    String auctionId;

    @Option(names = "--yes", description = "do not ask for confirmation")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        ClusterStatus status = await(house.status());
        if (status.auctions().stream().noneMatch(auction -> auction.auctionId().equals(auctionId))) {
            throw UnknownId.AUCTION.refusal(auctionId, "'status' shows the auctions");
        }
        if (status.inm() == null || status.inm().isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "the ring has no manager, so nothing was changed; if the missing nodes that 'status' lists never come back, 'forget' them first");
        }
        List<SurvivingReplica> replicas = await(house.survivingReplicas());
        SurvivingReplica replica = replicas.stream()
                .filter(each -> each.auctionId().equals(auctionId))
                .findFirst()
                .orElseThrow(() -> new CliException(ExitCode.REFUSED, nothingToRecover(replicas)));
        if (!yes) {
            Question.ask(context, Tables.plain(replica.describe()), question(replica));
        }
        await(house.recover(replica));
        out(Json.object("recovered", auctionId, "node", replica.node().name(), "bids", replica.bids()), done(replica));
        return ExitCode.DONE;
    }

    static String question(SurvivingReplica replica) {
        return "Continue " + replica.auctionId() + " from this copy, on "
                + Tables.plain(replica.node().name()) + "?";
    }

    static String done(SurvivingReplica replica) {
        return replica.auctionId() + " continues. " + Tables.plain(replica.describe());
    }

    private String nothingToRecover(List<SurvivingReplica> replicas) {
        List<String> others = replicas.stream().map(SurvivingReplica::auctionId).toList();
        return auctionId + " cannot be recovered: it is running or over, or none of its nodes is reachable; "
                + (others.isEmpty()
                        ? "'status' shows the auctions and their nodes"
                        : "these can be recovered: " + String.join(", ", others));
    }
}
