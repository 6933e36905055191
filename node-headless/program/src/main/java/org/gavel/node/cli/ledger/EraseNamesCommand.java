package org.gavel.node.cli.ledger;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.SavedEvents;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes the guests' names from every node's disk, and says what remains. */
@Command(
        name = "erase-names",
        description = {
            "Removes the names and contact details of guests from every node's disk, and says what remains.",
            "Paddles and amounts stay, and all phones are signed out. This cannot be undone, so save the results first.",
            "It exits with 5 if a node, a computer, another version of the event or the database may still have the names."
        },
        footer = {"", "Example:", "  gavel-node results --save results.csv", "  gavel-node erase-names"})
public final class EraseNamesCommand extends ClientCommand {
    private static final String RISK =
            "Erasing the guests' names signs out all phones, and cannot be undone. If you still need the names, "
                    + "save them first with 'results --save FILE'.";
    private static final List<String> REMAINS = List.of(
            "paddles, bidder IDs, amounts and times",
            "the lots with their donors' names, and the texts of extra charges",
            "the names of operators and nodes",
            "backups, other computers' versions of a restored event, console logs, recordings, guest lists, and saved results, bills and cards",
            "whatever is stored on each bidder's and clerk's own computer",
            "deleted data that a recovery tool may find on a disk that is not encrypted");

    @Option(names = "--yes", description = "erase without asking")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        Ledger ledger = await(house.ledger());
        for (SaleResult sale : ledger.sales()) {
            if (!sale.finished()) {
                throw new CliException(
                        ExitCode.REFUSED,
                        SaleTitles.quoted(sale.title()) + " is still running; erase the names after it has ended");
            }
        }
        warn(ledger.unpaid().size(), "unpaid");
        warn(ledger.refundsDue().size(), "due a refund");
        if (!yes) {
            Question.ask(context, RISK, "Erase the names?");
        }
        EventProfile event = await(house.currentWebDirectory()).event();
        Erasure erasure = await(house.eraseNames());
        StrayCopies computers = StrayCopies.after(erasure, event);
        ClusterStatus status = await(house.status());
        List<String> versions = SavedEvents.ofUser(
                        context.environment(), Computer.Platform.current(), SystemText.home())
                .otherVersionsOf(status.cluster());
        CatalogueStatus database = status.catalogue();
        boolean databaseWaits = database != null && database.waitingResults() > 0;
        boolean isComplete =
                erasure.isComplete() && computers.names().isEmpty() && !databaseWaits && versions.isEmpty();
        report(erasure, computers, isComplete);
        versions.forEach(name -> context.lines()
                .err("This computer also has " + name + ", another version of this event, whose names were not erased."
                        + " Remove it with 'gavel-node event delete " + name + "'."));
        if (databaseWaits) {
            context.lines()
                    .err("gavel_results still has winners' names, until 'status' shows no waiting results"
                            + (database.isAvailable() ? "" : ": " + PlainText.line(database.problem())));
        }
        return isComplete ? ExitCode.DONE : ExitCode.INCOMPLETE;
    }

    private void warn(int bills, String state) {
        if (bills > 0) {
            context.lines()
                    .err(Plurals.count(bills, "bill is", "bills are") + " " + state
                            + " (see 'checkout'). Without names, only the paddle identifies the guest.");
        }
    }

    private void report(Erasure erasure, StrayCopies computers, boolean isComplete) {
        List<String> departed = erasure.departed().stream().map(NodeRef::name).toList();
        if (json()) {
            out(
                    Json.object(
                            "confirmed", Json.array(erasure.confirmed(), NodeInfo::name),
                            "unconfirmed",
                                    Json.array(
                                            Stream.concat(
                                                            erasure.unconfirmed().stream()
                                                                    .map(NodeInfo::name),
                                                            departed.stream())
                                                    .toList(),
                                            name -> name),
                            "unreachedComputers", Json.array(computers.names(), name -> name),
                            "remains", Json.array(REMAINS, line -> line),
                            "incomplete", isComplete ? null : true),
                    "");
            return;
        }
        out(
                isComplete
                        ? "The guests are now called Guest A, Guest B and so on, and their contact details are gone."
                        : "The guests are now called Guest A, Guest B and so on, but the names are not erased everywhere.");
        out(Erasure.SIGNED_OUT);
        if (!erasure.confirmed().isEmpty()) {
            out("Erased on: " + names(erasure.confirmed()));
        }
        if (!erasure.unconfirmed().isEmpty()) {
            out("Not confirmed by: " + names(erasure.unconfirmed()) + ". Switch them on and run this command again.");
        }
        if (!departed.isEmpty()) {
            out(PlainText.line("Left the cluster with the names: " + String.join(", ", departed)
                    + ". Start each of these nodes and run this command again, or delete its data folder. Gavel cannot see a"
                    + " deletion, and keeps listing that node."));
        }
        EventSentences.of(computers).forEach(paragraph -> out(PlainText.line(paragraph)));
        out("What remains:");
        REMAINS.forEach(line -> out("- " + line));
    }

    private static String names(List<NodeInfo> nodes) {
        return nodes.stream().map(NodeInfo::name).collect(Collectors.joining(", "));
    }
}
