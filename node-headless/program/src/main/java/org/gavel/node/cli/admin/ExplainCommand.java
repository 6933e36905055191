package org.gavel.node.cli.admin;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.recording.Moment;
import org.gavel.node.recording.TraceFile;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.trace.TraceEvent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = {
            "Explains how each manager and auctioneer was elected: one line per election, the newest last.",
            "The nodes remember past elections, so this also works after the event."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node explain",
            "  gavel-node explain lamp-3 --last 1 --events",
            "  gavel-node explain ring --watch"
        })
public final class ExplainCommand extends ClientCommand {
    private static final String RING = "ring";
    /** The command stops waiting for further nodes when none has answered for this long. */
    private static final long RESPONSE_TIMEOUT_MS = 3_000;

    private static final long POLL_PERIOD_MS = 250;

    @Parameters(
            paramLabel = "AUCTION|ring",
            arity = "0..1",
            description =
                    "show only this auction's elections, or with 'ring' only those of the Idle Node Manager (INM) (default: all)")
    String which;

    @Option(names = "--last", paramLabel = "N", description = "show only the last N elections")
    Integer last;

    @Option(
            names = "--events",
            description =
                    "also show what each node did during the election, with the real time and the Lamport time (L)")
    boolean events;

    @Option(names = "--watch", description = "keep printing new elections until Ctrl-C")
    boolean watch;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "read a recording that the desktop app exported instead of asking a running cluster")
    Path file;

    private final NodeNameIndex names = new NodeNameIndex();
    private final ElectionLines lines = new ElectionLines(names, ZoneId.systemDefault());
    private ElectionAccounts accounts;

    /** Pairs an election with its events, which may have left the buffer by the time it is printed. */
    private record Election(ElectionAccount account, List<TraceEvent> events) {}

    @Override
    public Integer call() {
        if (last != null && last < 1) {
            throw CliException.usage("--last must be at least 1, not " + last);
        }
        if (watch && context.shell() != null) {
            throw CliException.usage("--watch does not work in the shell; run it in a separate terminal");
        }
        if (watch && file != null) {
            throw CliException.usage("--watch needs a running cluster and cannot be combined with --file");
        }
        accounts = new ElectionAccounts(); // a shell reuses this object, and each run starts afresh
        return file == null ? super.call() : ofRecording();
    }

    private int ofRecording() {
        try {
            List<Moment> moments = TraceFile.read(file).moments();
            moments.stream().map(Moment::status).filter(Objects::nonNull).forEach(names::learn);
            print(elections(
                    moments.stream().map(Moment::event).filter(Objects::nonNull).toList(),
                    Long.MAX_VALUE,
                    account -> which == null
                            || Names.isSame(which, account.isOfRing() ? RING : names.auction(account.group()))));
            return ExitCode.DONE;
        } catch (FileSystemException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the recording " + SystemText.name(file) + " cannot be read (" + FileTrouble.reason(e) + ")",
                    e);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    @Override
    public int run(AuctionHouse house) {
        ClusterStatus status = status(house);
        Long group = which == null ? null : group(status);
        Predicate<ElectionAccount> selected = account -> group == null || account.group() == group;
        ClusterOptions where =
                context.shell() == null ? options.cluster : context.shell().cluster();
        try (WatchedCluster cluster = WatchedCluster.open(
                Surroundings.bind(where),
                where.port(),
                where.peers(),
                where.cluster(),
                where.admission(context.in()))) {
            recall(cluster, status);
            // Every node has sent its history, so no election has to be held back for late events.
            print(elections(ofCluster(status, cluster.newEvents()), Long.MAX_VALUE, selected));
            if (watch) {
                follow(cluster, house, status, selected);
            }
            return ExitCode.DONE;
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        } catch (InterruptedException e) {
            throw new CliException(ExitCode.INTERRUPTED, "interrupted while waiting for the answer", e);
        }
    }

    /** Returns an empty status if no manager answers, because the nodes can still explain how that happened. */
    private ClusterStatus status(AuctionHouse house) {
        try {
            ClusterStatus status = await(house.status());
            names.learn(status);
            return status;
        } catch (NoAnswerException e) {
            if (which != null && !which.equalsIgnoreCase(RING)) {
                throw e; // only the manager knows the group numbers of auctions
            }
            return ClusterStatus.of("", "", null, List.of(), List.of(), null);
        }
    }

    /** Returns the requested group. An item's ID or title also selects its auction, if it has only one. */
    private long group(ClusterStatus status) {
        if (which.equalsIgnoreCase(RING)) {
            return Links.RING_GROUP;
        }
        List<AuctionInfo> selected = status.auctions().stream()
                .filter(a -> Names.isSame(which, a.auctionId()))
                .toList();
        if (selected.isEmpty()) {
            selected = status.auctions().stream()
                    .filter(a -> Names.isSame(which, a.itemId()) || Names.isSame(which, a.title()))
                    .toList();
        }
        if (selected.size() == 1) {
            return selected.get(0).group();
        }
        List<String> known = new ArrayList<>(
                status.auctions().stream().map(AuctionInfo::auctionId).toList());
        known.add(RING);
        throw new RefusedException(
                selected.isEmpty()
                        ? UnknownId.AUCTION.sentence(which) + Spelling.suggestion(which, known)
                        : "'" + which + "' could mean "
                                + String.join(
                                        " or ",
                                        selected.stream()
                                                .map(AuctionInfo::auctionId)
                                                .toList()) + "; choose one");
    }

    // ---------------------------------------------------------------- the nodes' election histories

    private void recall(WatchedCluster cluster, ClusterStatus status) throws InterruptedException {
        Set<String> expected = new TreeSet<>(status.nodes().stream()
                .filter(node -> !node.isMissing())
                .map(NodeInfo::uid)
                .toList());
        cluster.recall();
        long until = System.nanoTime() + options.timeoutMs * 1_000_000;
        int answered = -1;
        while (answered < cluster.recalled().size() && System.nanoTime() < until) {
            answered = cluster.recalled().size();
            int before = answered;
            cluster.await(c -> haveAllAnswered(c, expected) || c.recalled().size() > before, RESPONSE_TIMEOUT_MS);
            if (haveAllAnswered(cluster, expected)) {
                break;
            }
        }
        if (cluster.recalled().isEmpty()) {
            throw new NoAnswerException(
                    "no node sent its election history; the nodes may be starting or overloaded, so try again");
        }
        cluster.statuses().forEach(names::learn);
        List<String> unresponsive = status.nodes().stream()
                .filter(node -> !cluster.recalled().contains(node.uid()))
                .map(NodeInfo::name)
                .toList();
        if (!unresponsive.isEmpty()) {
            context.lines()
                    .err(Tables.plain("the election history of " + NodeSummary.joinNames(unresponsive)
                            + " is missing because no answer arrived"));
        }
    }

    /** Drops the events of a second cluster with the same name, which the watcher also receives. */
    private static List<TraceEvent> ofCluster(ClusterStatus status, List<TraceEvent> received) {
        return status.warning() == null
                ? received
                : received.stream().filter(event -> isOfMember(status, event)).toList();
    }

    private static boolean isOfMember(ClusterStatus status, TraceEvent event) {
        String uid = event.node().toString();
        return status.nodes().stream().anyMatch(node -> node.uid().equals(uid));
    }

    private static boolean haveAllAnswered(WatchedCluster cluster, Set<String> expected) {
        return !expected.isEmpty() && cluster.recalled().containsAll(expected);
    }

    private List<Election> elections(List<TraceEvent> remembered, long untilMs, Predicate<ElectionAccount> selected) {
        remembered.forEach(names::learn);
        List<Election> elections = new ArrayList<>();
        accounts.addAll(remembered, account -> elections.add(withEvents(account)));
        elections.addAll(take(untilMs));
        elections.removeIf(election -> !selected.test(election.account));
        elections.sort(Comparator.comparingLong(
                election -> election.account.atMs())); // followers report a crashed leader slightly later
        return elections;
    }

    private List<Election> take(long untilMs) {
        return accounts.take(untilMs).stream().map(this::withEvents).toList();
    }

    private Election withEvents(ElectionAccount account) {
        return new Election(account, events ? accounts.events(account) : List.of());
    }

    private void print(List<Election> elections) {
        elections.stream()
                .skip(last == null ? 0 : Math.max(0, elections.size() - last))
                .forEach(this::print);
        if (elections.isEmpty() && !watch) {
            context.lines()
                    .err((file == null ? "no node remembers an election" : "the recording contains no election")
                            + (which == null ? "" : " of " + which));
        }
    }

    private void print(Election election) {
        if (json()) {
            out(lines.json(election.account, events ? election.events : null));
        } else {
            lines.text(election.account, election.events, LocalDate.now()).forEach(this::out);
        }
    }

    private void follow(
            WatchedCluster cluster, AuctionHouse house, ClusterStatus first, Predicate<ElectionAccount> selected)
            throws InterruptedException {
        ClusterStatus status = first;
        // Ctrl-C is the way to end a watch, not a failure: leave with 0 instead of 130.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(ExitCode.DONE), "watch-end"));
        while (!Thread.currentThread().isInterrupted()) {
            cluster.await(c -> false, POLL_PERIOD_MS);
            List<TraceEvent> received = cluster.newEvents();
            ClusterStatus known = status;
            if (received.stream().anyMatch(event -> event.isOfLeadership() && !isOfMember(known, event))) {
                status = status(house); // that node has joined since, or belongs to another cluster
            }
            for (TraceEvent event : ofCluster(status, received)) {
                names.learn(event);
                accounts.add(event);
            }
            List<Election> elections = take(System.currentTimeMillis()).stream()
                    .filter(election -> selected.test(election.account))
                    .toList();
            if (!elections.isEmpty()) {
                status(house); // learns the names of auctions that started in the meantime
                cluster.statuses().forEach(names::learn);
                elections.forEach(this::print);
            }
        }
    }
}
