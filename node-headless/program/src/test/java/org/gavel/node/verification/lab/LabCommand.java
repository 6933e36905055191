package org.gavel.node.verification.lab;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code lab}: see the package. */
@Command(name = "lab", description = {"Runs auctions on six hosts under real faults and checks the results. Start it as root with node-headless/lab/run,",
    "which creates the hosts (network namespaces), passes on all options and removes the hosts afterwards."})
public final class LabCommand extends BoundedCommand {
    static final int ROUNDS_MAX = 1_000;
    private static final int ITEMS = ItemCatalogue.ITEMS_MAX;
    private static final int PORT = 42_424;
    private static final long EVERY_MS_MIN = 1;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "print this help and exit")
    boolean help;

    @Option(names = "--list", description = "print the scenarios and exit")
    boolean list;

    @Option(names = "--scenario", paramLabel = "NAME", description = "run only this scenario; may be repeated (default: all)")
    List<String> names = new ArrayList<>();

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "1", description = "rounds of each scenario (default: ${DEFAULT-VALUE})")
    int rounds;

    @Option(names = "--every", paramLabel = "MS", defaultValue = "20", description = "ms between two bids of each client (default: ${DEFAULT-VALUE})")
    long everyMs;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "1",
        description = "length of a round of the scenario calm (default: ${DEFAULT-VALUE})")
    int minutes;

    @Option(names = "--already-busy", description = "the scenario calm starts no load, because other programs keep the cores busy")
    boolean alreadyBusy;

    @Option(names = "--seed", paramLabel = "N", description = "random seed that chooses the nodes affected by faults (default: random)")
    Long seed;

    @Option(names = "--json", paramLabel = "FILE", description = "append the result of every round to FILE, one JSON object per line")
    Path json;

    @Option(names = "--logs", paramLabel = "DIR", description = "write the nodes' logs and the rounds' histories to DIR")
    Path logs;

    @Option(names = "--namespaces", hidden = true, description = "prefix of the hosts' names; given by lab/run")
    String prefix;

    @Option(names = "--network", hidden = true, description = "first three numbers of the hosts' addresses; given by lab/run")
    String net;

    private final Consumer<String> out;
    private final Figures figures = new Figures();
    private LabCluster cluster;
    private Scenario.Nodes clusterOf;
    private int clusters;
    private int sold;

    /** @param out where lines go */
    public LabCommand(Consumer<String> out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Scenario> all = Scenarios.all(new CalmScenario(minutes, !alreadyBusy));
        if (list) {
            all.forEach(scenario -> out.accept(String.format(Locale.ROOT, "%-15s %s", scenario.name(), scenario.description())));
            return 0;
        }
        require(prefix != null && net != null, "the lab needs its hosts: run node-headless/lab/run instead, as root");
        require(rounds >= 1 && rounds <= ROUNDS_MAX, "--rounds must be from 1 to " + ROUNDS_MAX + ", not " + rounds);
        require(everyMs >= EVERY_MS_MIN, "--every must be at least " + EVERY_MS_MIN + " ms");
        require(minutes >= 1 && minutes <= CalmScenario.MINUTES_MAX,
            "--minutes must be from 1 to " + CalmScenario.MINUTES_MAX + ", not " + minutes);
        for (String name : names) {
            require(all.stream().anyMatch(scenario -> scenario.name().equals(name)), "there is no scenario '" + name + "'; --list shows them");
        }
        makeLogs();
        List<Scenario> chosen = all.stream().filter(scenario -> names.isEmpty() || names.contains(scenario.name())).toList();
        long drawn = seed == null ? new Random().nextLong() : seed;
        out.accept("seed " + drawn + ", " + chosen.size() + " scenarios, " + rounds + " rounds");
        Path files = Files.createTempDirectory("gavel-lab");
        try {
            Files.writeString(files.resolve("items.json"), items());
            return run(chosen, drawn, files);
        } finally {
            closeCluster();
            delete(files);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void makeLogs() {
        if (logs != null) {
            try {
                Files.createDirectories(logs);
            } catch (IOException e) {
                throw new ParameterException(spec.commandLine(), "--logs " + logs + " is not a directory and cannot be created; choose another path", e);
            }
        }
    }

    private int run(List<Scenario> chosen, long drawn, Path files) throws IOException, InterruptedException {
        LabNetwork network = new LabNetwork(prefix, net, LabNetwork::runInSystem);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> figures.table().forEach(out), "lab-figures"));
        for (int number = 1; number <= rounds; number++) {
            for (Scenario scenario : chosen) {
                Random random = new Random(drawn * 31 + number * 1_009L + scenario.name().hashCode());
                clusterFor(scenario, network, files, random);
                RoundResult result = new Round(cluster, network, scenario, number, random).run();
                tell(result);
                if (!result.held()) {
                    closeCluster();
                }
            }
        }
        return figures.allHeld() ? 0 : 1;
    }

    /** The one before, if it is whole and of the right kind. */
    private void clusterFor(Scenario scenario, LabNetwork network, Path files, Random random) throws IOException, InterruptedException {
        if (cluster != null && (clusterOf != scenario.nodes() || ++sold >= ITEMS)) {
            closeCluster();
        }
        if (cluster != null) {
            return;
        }
        network.heal();
        if (scenario.nodes() == Scenario.Nodes.BY_SEEDS) {
            network.blockBroadcasts();
        }
        clusters++;
        sold = 0;
        LabCluster.Settings settings = new LabCluster.Settings(prefix + "-" + clusters, PORT, scenario.nodes(), everyMs, files, logs);
        cluster = new LabCluster(settings, network, random);
        clusterOf = scenario.nodes();
        cluster.start();
    }

    private void closeCluster() throws InterruptedException {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    private void tell(RoundResult result) throws IOException {
        figures.add(result);
        out.accept(String.format(Locale.ROOT, "%-15s %3d/%d %-6s %d bids, %d accepted; failover ms %s, healed ms %s, wait ms %s; %s",
            result.scenario(), result.number(), rounds,
            result.held() ? "held" : "FAILED", result.sent(), result.accepted(), result.takeOverMs(), result.healMs(), result.waitMs(),
            String.join("; ", result.notes())));
        result.complaints().forEach(complaint -> out.accept("    " + complaint));
        if (json != null) {
            Files.writeString(json, new Gson().toJson(result) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static String items() {
        JsonArray items = new JsonArray();
        for (int i = 1; i <= ITEMS; i++) {
            items.add(Json.object("id", String.format(Locale.ROOT, "lot%04d", i), "title", "Lot " + i, "startPriceCents", 100, "incrementCents", 1));
        }
        return items.toString();
    }
}
