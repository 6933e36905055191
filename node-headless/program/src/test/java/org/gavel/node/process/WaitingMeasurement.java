package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.gavel.node.client.GavelClient;
import org.gavel.node.web.browser.NewPhone;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what users wait for in a terminal, in the shell, on the page and in a Java program. Every process is new,
 * and is started with {@code java -jar}. It is not part of the build; measurements.md says how to run it.
 *
 * <p>The property {@code gavel.jars} lists the jars, separated by commas, which take turns. {@code gavel.rounds} sets
 * the number of rounds.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WaitingMeasurement {
    private static final int ROUNDS = Integer.getInteger("gavel.rounds", 3);
    /** A command is quick and its time varies much, so it runs this often in each round. */
    private static final int REPEATS = 3;
    /** New nodes warm up and compile for a few seconds, which would slow the commands beside them. */
    private static final long CALM_MS = 4_000;

    private static final List<Integer> LOTS = List.of(12, 1_000);
    private static final List<String> WORDS =
            List.of("oak brass linen signed old painted clock chair vase map dinner weekend".split(" "));

    private final List<TimedJar> jars = new ArrayList<>();

    /** Places one bid with the Java client. It takes the cluster's port and the amount in cents. */
    static final class OneBid {
        private OneBid() {}

        public static void main(String[] args) throws IOException {
            ClientSettings settings = ClientSettings.defaults("gavel", new Uid(42), "robot");
            int port = Integer.parseInt(args[0]);
            try (GavelClient client = GavelClient.open(BindAddress.resolve("loopback"), port, List.of(), settings)) {
                System.out.println(client.bid("lamp-1", Long.parseLong(args[1]), null)
                        .join()
                        .accepted());
            }
        }
    }

    @BeforeEach
    void giveEachJarAHome(@TempDir Path folder) throws IOException {
        for (String jar :
                System.getProperty("gavel.jars", "../target/gavel-node.jar").split(",")) {
            jars.add(new TimedJar(jar, Files.createTempDirectory(folder, "home")));
        }
    }

    @AfterEach
    void report() {
        jars.forEach(TimedJar::close);
        jars.forEach(TimedJar::report);
    }

    private static void awaitArchives(TimedJar jar) {
        Eventually.USUALLY.holds("the class archives are made", jar::hasArchives);
    }

    @Test
    void nodes() throws Exception {
        for (int round = 0; round <= ROUNDS; round++) {
            String first = round == 0 ? ", the first time" : "";
            for (TimedJar jar : jars) {
                jar.time("four nodes and their first auction" + first, () -> {
                    jar.time("node --nodes 4" + first, () -> jar.startNodes(4, "--nodes 4 --no-data"));
                    return jar.ask("start lamp --as sam");
                });
                awaitArchives(jar);
                jar.close();
                jar.time("node", () -> jar.startNodes(1, "--no-data"));
                jar.close();
            }
        }
    }

    @Test
    void commands() throws Exception {
        for (TimedJar jar : jars) {
            jar.startNodes(4, "--nodes 4 --no-data");
            awaitArchives(jar);
        }
        Thread.sleep(CALM_MS);
        for (TimedJar jar : jars) {
            jar.time("status, the first command", () -> jar.ask("status"));
            awaitArchives(jar);
            jar.ask("start lamp --duration 1h --as sam");
        }
        Thread.sleep(CALM_MS);
        for (int run = 1; run <= ROUNDS * REPEATS; run++) {
            int amount = 1_000 * run;
            for (TimedJar jar : jars) {
                jar.time("status", () -> jar.ask("status"));
                jar.time("bid", () -> jar.ask("bid lamp-1 " + amount + " --as mika"));
                if (run % REPEATS == 0) {
                    otherCommands(jar, amount);
                }
            }
        }
    }

    private static void otherCommands(TimedJar jar, int amount) throws Exception {
        jar.time("--version", () -> jar.run("--version"));
        jar.time("--help", () -> jar.run("--help"));
        jar.time("explain", () -> jar.ask("explain"));
        assertThat(jar.time("Java client, one bid", () -> jar.runClient(OneBid.class, (amount + 300) + "00")))
                .contains("true");
        jar.time("shell, one bid", () -> jar.askInShell("bid lamp-1 " + (amount + 600)));
    }

    @Test
    void sales() throws Exception {
        List<String> pages = new ArrayList<>();
        for (TimedJar jar : jars) {
            String lines = jar.startNodes(8, "--nodes 4 --web 0");
            pages.add(first("web url=(\\S+)", lines));
            jar.ask("status --timeout 1m");
            awaitArchives(jar);
        }
        try (NewPhone phone = new NewPhone()) {
            Thread.sleep(CALM_MS);
            for (int round = 0; round < ROUNDS; round++) {
                for (int lots : LOTS) {
                    for (TimedJar jar : jars) {
                        phone.reset(pages.get(jars.indexOf(jar)));
                        sell(jar, phone, lots, "Round" + round + "of" + lots);
                    }
                }
            }
        }
    }

    private static void sell(TimedJar jar, NewPhone phone, int lots, String mark) throws Exception {
        String size = ", " + lots + " lots";
        jar.write("lots.csv", list(lots, mark));
        jar.time("lots" + size, () -> jar.run("lots lots.csv"));
        String said =
                jar.time("sell" + size, () -> jar.ask("sell lots.csv --way silent --each 1h --as sam --name " + mark));
        String sale = first("sale (\\S+):", said);
        jar.time("page" + size, () -> {
            phone.showLots(mark);
            return null;
        });
        jar.time("sale" + size, () -> jar.ask("sale " + sale));
        jar.ask("cancel " + sale + " --yes --as sam");
    }

    /** Each title begins with the mark, so that the page of an earlier sale does not count. */
    private static String list(int lots, String mark) {
        SplittableRandom random = new SplittableRandom(mark.hashCode());
        StringBuilder list = new StringBuilder("Lot,Title,Description,Start price\n");
        for (int lot = 1; lot <= lots; lot++) {
            List<String> words = random.ints(random.nextInt(3, 25), 0, WORDS.size())
                    .mapToObj(WORDS::get)
                    .toList();
            list.append(String.join(
                    ",",
                    String.valueOf(lot),
                    mark + " " + words.get(0) + " " + lot,
                    String.join(" ", words),
                    random.nextInt(5, 500) + "\n"));
        }
        return list.toString();
    }

    private static String first(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
