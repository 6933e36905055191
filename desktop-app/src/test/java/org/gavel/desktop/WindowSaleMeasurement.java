package org.gavel.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.LocalNodes;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long an app that joins a sale at lot 400 of 800 takes from the click on 'Auctions' until the whole sale
 * is shown, both right after start-up and a little later. The five nodes and the app are separate processes.
 *
 * <p>It is not part of the build. Run it with {@code mvn -pl desktop-app -am test -Dtest=WindowSaleMeasurement
 * -Dsurefire.failIfNoSpecifiedTests=false}.
 */
class WindowSaleMeasurement {
    private static final String CLUSTER = "sale-measured";
    private static final int NODES = 5;
    private static final int LOTS = 800;
    private static final int OPENINGS = 10;
    /** A user needs at least this long to find the button. */
    private static final int REACTION_MS = 3_000;

    @TempDir
    Path home;

    @Test
    void measure() throws IOException, InterruptedException {
        int port = NodeProcesses.freePort();
        try (LocalNodes nodes = LocalNodes.ofDemo(
                        JvmLauncher.current(),
                        new FeedSettings(CLUSTER, port, FeedSettings.LOOPBACK, List.of(), Uid.NOBODY, "", null));
                GavelClient clerk = GavelClient.open(
                        BindAddress.resolve("loopback"),
                        port,
                        List.of(),
                        ClientSettings.defaults(CLUSTER, new Uid(2), "clerk")
                                .withTimeoutMs(TimeUnit.MINUTES.toMillis(2)))) {
            for (int node = 1; node <= NODES; node++) {
                nodes.startNode(new Uid(((long) node << 60) | node), "node-" + node)
                        .join();
            }
            while (clerk.status().join().nodes().size() < NODES) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
            sellHalf(clerk);
            measure("a while after the start", REACTION_MS, port);
            measure("as soon as the window has content and hears the cluster", 0, port);
        }
    }

    private static void sellHalf(GavelClient clerk) {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, TimeUnit.HOURS.toMillis(6), 0, 0, 0, "", Steps.USUAL);
        String sale = clerk.startSale(SaleRequest.of("evening", "An evening", terms))
                .join()
                .auctionId();
        List<SaleLot> lots = IntStream.rangeClosed(1, LOTS)
                .mapToObj(lot -> aLot(Integer.toString(lot), "Thing number " + lot)
                        .description("as good as new")
                        .start(1_000)
                        .build())
                .toList();
        List<SaleWord> commands = new ArrayList<>(List.of(SaleWord.lots(lots), SaleWord.begin()));
        IntStream.range(1, LOTS / 2).forEach(lot -> commands.addAll(List.of(SaleWord.passed(""), SaleWord.next(""))));
        commands.forEach(command -> assertThat(clerk.say(sale, command).join().accepted())
                .as(command.type())
                .isTrue());
    }

    private void measure(String when, int pauseMs, int port) throws IOException, InterruptedException {
        List<Long> tookMs = new ArrayList<>();
        for (int i = 0; i < OPENINGS; i++) {
            tookMs.add(open(pauseMs, port));
        }
        Collections.sort(tookMs);
        System.out.printf(
                Locale.ROOT,
                "%s: the sale is whole after %d ms (median), %d to %d ms, %d openings%n",
                when,
                tookMs.get(OPENINGS / 2),
                tookMs.get(0),
                tookMs.get(OPENINGS - 1),
                OPENINGS);
    }

    private long open(int pauseMs, int port) throws IOException, InterruptedException {
        List<String> flags = List.of("-D" + OpenedSale.PAUSE + "=" + pauseMs, "-D" + OpenedSale.LOT + "=" + LOTS / 2);
        ProcessBuilder builder = OwnProcess.drawingIntoMemory(
                        flags, OpenedSale.class, List.of("--cluster", CLUSTER, "--port", String.valueOf(port)))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("XDG_STATE_HOME", home.toString());
        builder.environment().put("DISPLAY", ":0");
        Process process = builder.start();
        try (BufferedReader out = process.inputReader()) {
            long tookMs = Long.parseLong(out.readLine());
            process.toHandle().destroy();
            // The output ends only when the second process has exited too.
            assertThat(out.lines()).isEmpty();
            process.waitFor();
            return tookMs;
        }
    }
}
