package org.gavel.node.cli.verification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.options.RangeConverter;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.node.verification.simulation.campaign.Campaign;
import org.gavel.node.verification.simulation.campaign.CampaignSettings;
import org.gavel.node.verification.simulation.campaign.Mode;
import org.gavel.node.verification.simulation.campaign.Run;
import org.gavel.node.verification.simulation.campaign.RunResult;
import org.gavel.node.verification.simulation.campaign.RunSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(name = "simulate", description = {"Runs whole clusters on a simulated network, with a different mix of faults for each seed, and checks all invariants after every step.",
    "If a run fails, shows how to repeat it, searches for a smaller run that also fails, and exits with 1."},
    footer = {"", "Examples:", "  gavel-node simulate --seeds 1..2000 --minutes 10 --nodes 8..16 --auctions 3 --clients 6", "  gavel-node simulate --seeds 17 --minutes 2.5 --nodes 9",
        "  gavel-node simulate --seeds 17 --minutes 2.5 --nodes 9 --faults 3,7",
        "  gavel-node simulate --seeds 17 --minutes 2.5 --nodes 9 --history run.jsonl"})
public final class SimulateCommand extends BoundedCommand {
    private static final int NODES_MIN = 4;
    private static final int NODES_MAX = 100;
    private static final int AUCTIONS_MAX = 20;
    private static final int CLIENTS_MAX = 100;
    private static final double MINUTES_MAX = 24 * 60;
    private static final int EVENTS_MAX = 1_000_000;
    /** This is the heaviest loss that a planned fault causes. */
    private static final int WIFI_LOSS_PERCENT_MAX = 30;
    private static final int SHRINK_RUNS = 400;
    private static final List<String> NOT_FOR_EVENTS = List.of("--nodes", "--nodes-per-machine", "--auctions", "--clients", "--sales", "--catalogue", "--guests", "--shared-nodes", "--wifi", "--history");

    @Option(names = "--seeds", paramLabel = "A..B", converter = RangeConverter.class, defaultValue = "1..100", description = "the random seeds to run, one run each (default: ${DEFAULT-VALUE})")
    RangeConverter.Range seeds;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "10", description = "simulated minutes per run; the last 30 s are free of faults (default: ${DEFAULT-VALUE})")
    double minutes;

    @Option(names = "--nodes", paramLabel = "A..B", converter = RangeConverter.class, defaultValue = "8..16", description = "number of server nodes at the start (default: ${DEFAULT-VALUE})")
    RangeConverter.Range nodes;

    @Option(names = "--nodes-per-machine", paramLabel = "N", description = "put N nodes on each machine, and add the fault of losing a whole machine (default: the seed places the nodes)")
    Integer nodesPerMachine;

    @Option(names = "--auctions", paramLabel = "N", defaultValue = "3", description = "number of concurrent auctions (default: ${DEFAULT-VALUE})")
    int auctions;

    @Option(names = "--clients", paramLabel = "N", defaultValue = "6", description = "number of bidders (default: ${DEFAULT-VALUE})")
    int clients;

    @Option(names = "--sales", paramLabel = "N", defaultValue = "0", description = "number of concurrent sales of many lots, each with a clerk and its own bidders (default: ${DEFAULT-VALUE})")
    int sales;

    @Option(names = "--catalogue", description = "keep the items in a simulated database that is slow, fails and is shared with a rival cluster")
    boolean catalogue;

    @Option(names = "--guests", description = "add guests who bid through web nodes that crash and who may be blocked, and let all bidders use maximum bids and buy now")
    boolean guests;

    @Option(names = "--shared-nodes", description = "let each node serve several auctions, as an event of version 0.4 does")
    boolean sharedNodes;

    @Option(names = "--wifi", paramLabel = "PERCENT", description = "lose at least PERCENT (1 to 30) of the datagrams and delay the others by 2 to 30 ms, also after the faults have ended (default: a wired network)")
    Integer wifiLossPercent;

    @Option(names = "--mode", paramLabel = "MODE", description = {"faults: faults come and go, and the cluster must recover (default)",
        "disasters: most machines are wiped or removed; the cluster may stop, but must neither destroy data nor hide that some is missing",
        "liveness: a majority of the machines is healed and must keep working, while the faults of the others are permanent",
        "events: the computers of a hosted event join, leave and fail, and what they say about its protection must be true"})
    Mode chosenMode;

    @Option(names = "--disasters", description = "the same as --mode disasters")
    boolean disasters;

    @Option(names = "--secured", description = "give the cluster a passphrase, so that all datagrams are encrypted")
    boolean secured;

    @Option(names = "--faults", paramLabel = "LIST", description = "inject only these faults of the seed's plan, by number, or 'none' (default: all)")
    String faults;

    @Option(names = "--jobs", paramLabel = "N", description = "number of parallel runs (default: the number of processors)")
    Integer jobs;

    @Option(names = "--keep-going", description = "report every failing seed instead of stopping at the first")
    boolean keepGoing;

    @Option(names = "--history", paramLabel = "FILE", description = "save the clients' requests and answers of a single seed, for 'check-history' (see docs/reference/history-checker.md)")
    Path history;

    @Option(names = "--events", paramLabel = "N", defaultValue = "" + Run.RECENT_EVENTS, description = "how many recent events to show for a failure (default: ${DEFAULT-VALUE})")
    int events;

    @Option(names = "--no-shrink", description = "do not search for a smaller run that fails in the same way")
    boolean noShrink;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() throws InterruptedException {
        CampaignSettings settings = settings();
        requirePlanned(settings);
        if (history != null) {
            write("");
        }
        SimulationReport report = new SimulationReport(context.lines()::out, context.interactive());
        AtomicReference<String> lines = new AtomicReference<>("");
        Campaign campaign = new Campaign(settings, report, run -> {
            RunResult result = Run.of(run, events);
            if (history != null && run.equals(settings.spec(seeds.first()))) {
                lines.set(result.history()); // not those of the smaller runs that a failure is sought in
            }
            return result;
        });
        report.begin(settings);
        List<RunResult> failures = campaign.run();
        if (history != null) {
            write(lines.get());
        }
        report.end(campaign.summary(), failures, campaign.missing());
        return failures.isEmpty() && campaign.missing().isEmpty() ? ExitCode.DONE : ExitCode.UNEXPECTED;
    }

    private void write(String lines) {
        try {
            Files.writeString(history, lines);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "the history " + SystemText.name(history) + " cannot be written (" + FileTrouble.reason(e) + ")", e);
        }
    }

    private CampaignSettings settings() {
        require(minutes * 60_000 > RunSpec.HEALING_MS && minutes <= MINUTES_MAX, "--minutes must be above 0.5 (the last 30 s are free of faults) and at most " + (long) MINUTES_MAX);
        require(nodes.first() >= NODES_MIN && nodes.last() <= NODES_MAX, "--nodes must be " + NODES_MIN + " to " + NODES_MAX);
        require(nodesPerMachine == null || nodesPerMachine >= 1 && nodesPerMachine <= nodes.first(), "--nodes-per-machine must be 1 to " + nodes.first() + ", the number of nodes");
        require(sales >= 0 && sales <= AUCTIONS_MAX, "--sales must be 0 to " + AUCTIONS_MAX);
        require(auctions >= (sales == 0 ? 1 : 0) && auctions <= AUCTIONS_MAX, "--auctions must be 1 to " + AUCTIONS_MAX + ", or 0 with --sales");
        require(clients >= 1 && clients <= CLIENTS_MAX, "--clients must be 1 to " + CLIENTS_MAX);
        require(wifiLossPercent == null || wifiLossPercent >= 1 && wifiLossPercent <= WIFI_LOSS_PERCENT_MAX,
            "--wifi must be 1 to " + WIFI_LOSS_PERCENT_MAX + ", the percentage of datagrams that are lost; leave it out for a wired network");
        Mode mode = chosenMode != null ? chosenMode : disasters ? Mode.DISASTERS : Mode.FAULTS;
        require(!disasters || mode == Mode.DISASTERS, "--disasters cannot be combined with --mode " + mode + "; run them one after the other");
        require(mode != Mode.DISASTERS || !catalogue, "--disasters cannot be combined with --catalogue; run them one after the other");
        for (String option : mode == Mode.EVENTS ? NOT_FOR_EVENTS : List.<String>of()) {
            require(!spec.commandLine().getParseResult().hasMatchedOption(option), option + " cannot be combined with --mode events, where the seed chooses the computers and the sales; leave it out");
        }
        require(events >= 0 && events <= EVENTS_MAX, "--events must be 0 to " + EVENTS_MAX);
        int threads = jobs == null ? Math.min(Campaign.JOBS_MAX, Runtime.getRuntime().availableProcessors()) : jobs;
        require(threads >= 1 && threads <= Campaign.JOBS_MAX, "--jobs must be 1 to " + Campaign.JOBS_MAX);
        require(history == null || seeds.first() == seeds.last(), "--history needs a single seed, such as --seeds 17, because different runs use the same auction names");
        return new CampaignSettings(seeds.first(), seeds.last(), Math.round(minutes * 60_000), (int) nodes.first(), (int) nodes.last(), auctions, clients, faultNumbers(),
            threads, keepGoing, noShrink ? 0 : SHRINK_RUNS, sales, nodesPerMachine == null ? 0 : nodesPerMachine, catalogue, guests, mode, secured, sharedNodes,
            wifiLossPercent == null ? 0 : wifiLossPercent);
    }

    private List<Integer> faultNumbers() {
        if (faults == null) {
            return null;
        }
        require(faults.equals("none") || faults.matches("\\d{1,6}(,\\d{1,6})*"), "--faults must be a list of numbers such as 3,7 or 'none', not '" + faults + "'");
        if (faults.equals("none")) {
            return List.of();
        }
        require(seeds.first() == seeds.last(), "--faults needs a single seed, such as --seeds 17, because every seed has its own plan");
        return Arrays.stream(faults.split(",")).map(Integer::valueOf).toList();
    }

    private void requirePlanned(CampaignSettings settings) {
        if (settings.faults() != null && !settings.faults().isEmpty()) {
            int planned = settings.plannedFaults(seeds.first());
            require(settings.faults().stream().allMatch(f -> f >= 1 && f <= planned), "seed " + seeds.first() + " has " + planned + " faults in that time, numbered from 1: --faults "
                + faults + " is out of range");
        }
    }
}
