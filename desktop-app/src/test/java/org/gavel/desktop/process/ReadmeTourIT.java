package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.desktop.ObservedDesktop;
import org.gavel.desktop.feed.DemoCluster;
import org.gavel.desktop.feed.RivalBidder;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.WatchedCluster;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's tour on real GTK with real key presses. The C library overwrites freed memory here, so a native window
 * that is used after it was freed crashes the app every time. Monocle, which the other tests use, has no such windows.
 */
@EnabledOnOs(OS.LINUX)
@Tag("release")
class ReadmeTourIT {
    private static final int NODES = 7;
    /** Seven JVMs start at once, which takes long on an overloaded machine. */
    private static final long RING_MS = 180_000;

    @TempDir
    Path home;

    private VirtualDisplay display;
    private WindowProcess app;

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void shouldStartAnAuctionBidKillTheAuctioneerAndBidAgain() throws Exception {
        try (VirtualDisplay x = VirtualDisplay.start(home);
                WindowProcess demo = startDemo(x)) {
            display = x;
            app = demo;
            app.await("the window or the app's end", () -> !observed("focus").isEmpty() || !app.isAlive());
            assumeFalse(!app.isAlive() && app.output().contains("GTK 3 is missing"), "GTK 3 is not installed");
            display.press(VirtualDisplay.MAXIMISE);
            await("the window is maximised", () -> observed("maximised").equals("true"));
            int maximisedFrom = app.output().length();

            int port = demoPort();
            BindAddress loopback = BindAddress.resolve("loopback");
            ClientSettings reader = ClientSettings.defaults(DemoCluster.CLUSTER, new Uid(1), "reader");
            try (WatchedCluster cluster = WatchedCluster.open(loopback, port, List.of(), DemoCluster.CLUSTER);
                    GavelClient client = GavelClient.open(loopback, port, List.of(), reader)) {
                assertThat(cluster.await(nodes -> nodes.isSettled(NODES), RING_MS))
                        .as("the nodes form a ring; they report %s", cluster.statuses())
                        .isTrue();
                doStep(ClusterIds.GUIDE_START);
                bidWithAName();
                awaitAuction(
                        client,
                        "the rival bids back",
                        auction -> auction.bidding().bids() == 2
                                && RivalBidder.NAME.equals(auction.bidding().leader()));

                await("the auction has an auctioneer", () -> auctioneer(cluster).isPresent());
                String killed = auctioneer(cluster).orElseThrow();
                doStep(ClusterIds.GUIDE_KILL);
                awaitFocus(Ids.no(Ids.Cluster.QUESTION));
                display.press("Tab", "Return");
                await(
                        "another node takes over",
                        () -> cluster.status(killed).isEmpty()
                                && auctioneer(cluster).isPresent());
                await("the result card appears", () -> observed("result").contains("crashed"));
                bidBesideTheRing("9000");
                awaitAuction(
                        client,
                        "the new auctioneer adds the bid to the earlier two",
                        auction -> auction.bidding().bids() >= 3
                                && auction.bidding().priceCents() >= 900_000);
            }
            assertThat(app.output().substring(maximisedFrom)).doesNotContain("maximised=false");

            display.press("ctrl+q");
            awaitFocus(Ids.no(Ids.LEAVING));
            display.press("Tab", "Return");
            assertThat(app.awaitExit()).as(app.output()).isZero();
            assertThat(app.output()).doesNotContain("Exception");
            app.awaitChildrenGone();
        }
    }

    private WindowProcess startDemo(VirtualDisplay x) throws Exception {
        Path observer = Path.of(ObservedDesktop.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ProcessBuilder builder = x.program(List.of(
                OwnProcess.java(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + home,
                "-Duser.home=" + home,
                "-cp",
                WindowProcess.builtJar() + File.pathSeparator + observer,
                ObservedDesktop.class.getName(),
                "--demo"));
        builder.environment().put("GLIBC_TUNABLES", "glibc.malloc.tcache_count=0");
        builder.environment().put("MALLOC_PERTURB_", "165");
        return WindowProcess.start(builder);
    }

    /** Reads the port that the demo chose from the command line of one of its nodes. */
    private int demoPort() {
        // The window runs in a second process beside the nodes.
        app.awaitChildren(NODES + 1);
        await("a node has its command line", () -> portOfANode().isPresent());
        return portOfANode().orElseThrow();
    }

    private Optional<Integer> portOfANode() {
        return ProcessHandle.of(app.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .flatMap(process -> process.info().arguments().stream())
                .map(List::of)
                .filter(arguments -> arguments.contains("--port"))
                .map(arguments -> Integer.valueOf(arguments.get(arguments.indexOf("--port") + 1)))
                .findFirst();
    }

    /**
     * Goes to the guide and presses this step. The story of the last step covers the guide. On an overloaded machine, a
     * change of manager can withdraw the step or cover the guide at any moment, so the key is pressed again after each
     * change until the step has the focus.
     */
    private void doStep(String id) throws Exception {
        BooleanSupplier offered = () -> observed("guide").equals(id);
        BooleanSupplier covered =
                () -> !observed("result").isEmpty() || observed("steps").equals("true");
        BooleanSupplier ready =
                () -> offered.getAsBoolean() && observed("focus").equals(id);
        do {
            await("the guide offers " + id, () -> offered.getAsBoolean() || covered.getAsBoolean());
            int seen = app.output().length();
            display.press("g");
            await("the app reacts", () -> ready.getAsBoolean() || app.output().length() > seen);
        } while (!ready.getAsBoolean());
        display.press("Return");
    }

    /** The first bid asks for a name. The question is cancelled once, to close a dialog with each key. */
    private void bidWithAName() throws Exception {
        doStep(ClusterIds.GUIDE_BID);
        awaitFocus(Ids.NAME_FIELD);
        display.press("Escape");
        awaitFocus(ClusterIds.GUIDE_BID);
        display.press("Return");
        awaitFocus(Ids.NAME_FIELD);
        display.type("mika");
        display.press("Return");
    }

    /** The amount is far above the asking price, so the form asks before it sends the bid. */
    private void bidBesideTheRing(String amount) throws Exception {
        display.press("b");
        awaitFocus(Ids.Auctions.AMOUNT);
        display.press("ctrl+a");
        display.type(amount);
        display.press("ctrl+Return");
        awaitFocus(Ids.Auctions.BID_NO);
        display.press("Tab", "space");
    }

    private void awaitAuction(GavelClient client, String what, Predicate<AuctionInfo> wanted) {
        await(what, () -> client.list()
                .thenApply(list -> list.auctions().stream().anyMatch(wanted))
                .exceptionally(unanswered -> false)
                .join());
    }

    private static Optional<String> auctioneer(WatchedCluster cluster) {
        return cluster.statuses().stream()
                .filter(node -> node.role() == Duty.ACTIVE)
                .map(NodeStatus::uid)
                .findFirst();
    }

    private void awaitFocus(String id) {
        await("the focus is on " + id, () -> observed("focus").equals(id));
    }

    private void await(String what, BooleanSupplier condition) {
        app.await(what, () -> !app.isAlive() || condition.getAsBoolean());
        assertThat(app.isAlive())
                .as("the app runs while waiting until %s; it said:%n%s", what, app.output())
                .isTrue();
    }

    /** Returns a field of the newest line from {@link ObservedDesktop}, or an empty string before the first line. */
    private String observed(String field) {
        String newest = app.output()
                .lines()
                .filter(line -> line.startsWith(ObservedDesktop.PREFIX))
                .reduce("", (older, newer) -> newer);
        return Stream.of(newest.split("\t"))
                .filter(pair -> pair.startsWith(field + "="))
                .map(pair -> pair.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }
}
