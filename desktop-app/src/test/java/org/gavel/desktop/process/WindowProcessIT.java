package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gavel.desktop.feed.DemoCluster;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.host.udp.BindAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How the program begins and ends, and that it leaves no process behind. */
@Tag("ci")
class WindowProcessIT {
    private static final int DEMO_NODES = 7;
    /** Those and the window itself, which is the second of two processes: the first has bounded its memory. */
    private static final int UNDER_IT = DEMO_NODES + 1;
    private static final int USAGE = 2;
    /** What the Java machine reports of a process that signal 9 has ended: 128 + 9. */
    private static final int KILLED = 137;

    @TempDir
    Path home;

    @Tag("release")
    @Test
    void shouldTakeItsNodesAlongWhenItIsKilled() throws Exception {
        // Without a cache folder, the app runs from a temporary copy.
        Files.createFile(WindowProcess.cache(home));
        try (WindowProcess window = WindowProcess.start(home, true, "--demo")) {
            List<ProcessHandle> all = window.awaitChildren(UNDER_IT);
            ProcessHandle node = all.stream().filter(WindowProcessIT::isNode).findFirst().orElseThrow();
            try (WatchedCluster watched = WatchedCluster.open(BindAddress.resolve("loopback"), port(node), List.of(), DemoCluster.CLUSTER)) {
                assertThat(watched.await(cluster -> cluster.isSettled(DEMO_NODES), WindowProcess.PATIENCE_S * 1_000)).as("a ring of seven").isTrue();
            }
            assertThat(copies()).hasSize(1);
            window.kill();
            window.awaitChildrenGone();
        }
        assertThat(copies()).as("the program's copy, once both that knew of it are gone").isEmpty();
    }

    private List<Path> copies() throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            return files.filter(file -> file.getFileName().toString().startsWith("gavel-window-")).toList();
        }
    }

    @Tag("release")
    @Test
    void shouldTakeItsNodesAlongWhenOnlyTheWindowsOwnProcessIsKilled() throws Exception {
        try (WindowProcess window = WindowProcess.start(home, true, "--demo")) {
            List<ProcessHandle> all = window.awaitChildren(UNDER_IT);
            all.stream().filter(process -> !isNode(process)).findFirst().orElseThrow().destroyForcibly();
            window.awaitChildrenGone();
            assertThat(window.awaitExit()).as("it tells that it was killed").isEqualTo(KILLED);
        }
    }

    @Tag("release")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no zombie processes")
    void shouldEndWithTheFirstProcessThoughNobodyCollectsIt() throws Exception {
        try (WindowProcess window = WindowProcess.startUncollected(home, "--port", String.valueOf(NodeProcesses.freePort()))) {
            // One of them has started the other. Whoever reads the program's output to its end, as shells do, collects the first only after the second.
            ProcessHandle second = window.awaitChildren(2).stream().filter(process -> process.parent().flatMap(ProcessHandle::parent).map(ProcessHandle::pid)
                .equals(Optional.of(window.pid()))).findFirst().orElseThrow();
            second.parent().orElseThrow().destroyForcibly();
            window.awaitEnd(second);
        }
    }

    private static boolean isNode(ProcessHandle process) {
        return Arrays.asList(process.info().arguments().orElseThrow()).contains("node");
    }

    /** Of the demo's cluster, which it has chosen by itself. */
    private static int port(ProcessHandle node) {
        List<String> arguments = Arrays.asList(node.info().arguments().orElseThrow());
        return Integer.parseInt(arguments.get(arguments.indexOf("--port") + 1));
    }

    @Tag("release")
    @Test
    void shouldTakeItsNodesAlongWhenItIsAskedToEndWhileTheyStart() throws Exception {
        try (WindowProcess window = WindowProcess.start(home, true, "--demo")) {
            window.awaitChildren(UNDER_IT);
            window.terminate();
            window.awaitExit();
            window.awaitChildrenGone();
        }
    }

    @Tag("release")
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Windows and macOS always have a display")
    void shouldPlayTheDemoInTheTerminalWithoutADisplayAndSaySo() throws Exception {
        try (WindowProcess demo = WindowProcess.start(home, false, "--demo")) {
            demo.awaitOutput("There is no display (neither DISPLAY nor WAYLAND_DISPLAY is set): the demo runs in the terminal.");
            demo.awaitOutput("Gavel demo: " + DEMO_NODES + " node processes");
            demo.awaitChildren(DEMO_NODES);
            demo.kill();
            demo.awaitChildrenGone();
        }
    }

    @Tag("release")
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Windows and macOS always have a display")
    void shouldSayWhatCanBeDoneWithoutADisplay() throws Exception {
        try (WindowProcess window = WindowProcess.start(home, false)) {
            assertThat(window.awaitExit()).isEqualTo(USAGE);
            assertThat(window.output()).contains("There is no display").contains("--snapshot FILE.png").contains("--demo");
        }
        try (WindowProcess window = WindowProcess.startAt(":4711", home)) {
            assertThat(window.awaitExit()).isEqualTo(USAGE);
            assertThat(window.output()).contains("There is no display (DISPLAY is :4711").contains("--snapshot FILE.png").doesNotContain("Exception");
        }
    }

    @Test
    void shouldPrintHelpWithoutFillingTheCache() throws Exception {
        try (WindowProcess window = WindowProcess.start(home, true, "--help")) {
            assertThat(window.awaitExit()).isZero();
            assertThat(window.output()).contains("--snapshot");
        }
        assertThat(WindowProcess.cache(home)).doesNotExist();
    }

    @Tag("release")
    @Test
    void shouldNameAWrongCardInsteadOfDrawingAnEmptyWindow() throws Exception {
        Path picture = home.resolve("nothing.png");
        try (WindowProcess window = WindowProcess.start(home, false, "--snapshot", picture.toString(), "--bind", "nosuch0")) {
            assertThat(window.awaitExit()).isEqualTo(USAGE);
            assertThat(window.output()).contains("there is no network interface 'nosuch0'");
        }
        assertThat(picture).doesNotExist();
    }

    @Tag("release")
    @Test
    void shouldLookWhereTheSettingsThatStaySayThoughTheirWordsAreForOthers() throws Exception {
        Files.writeString(Files.createDirectories(WindowProcess.settingsFolder(home)).resolve("config"), "bind = nosuch0\npassphrase-file = " + home.resolve("not-for-everybody"));
        try (WindowProcess window = WindowProcess.start(home, false, "--snapshot", home.resolve("nothing.png").toString())) {
            assertThat(window.awaitExit()).isEqualTo(USAGE);
            assertThat(window.output()).contains("there is no network interface 'nosuch0'");
        }
    }

    @Tag("release")
    @Test
    void shouldDrawAScreenWithoutADisplayWhileItsJarIsReplacedInAFolderWithAnOddName() throws Exception {
        Path picture = home.resolve("auctions.png");
        Path jar = Files.createDirectory(home.resolve("new #1 50% off!")).resolve("gavel.jar");
        Files.copy(WindowProcess.builtJar(), jar);
        try (WindowProcess window = WindowProcess.startFrom(jar, home, "--snapshot", picture.toString(), "--screen", "auctions", "--theme", "dark", "--size", "1000x700",
            "--port", String.valueOf(NodeProcesses.freePort()))) {
            window.awaitChildren(1);
            // As 'cp' does it: the same file with other bytes.
            Files.write(jar, new byte[(int) Files.size(jar)], StandardOpenOption.WRITE);
            assertThat(window.awaitExit()).as(window.output()).isZero();
            assertThat(window.output()).as("what the Java machine thinks of its flags").doesNotContainIgnoringCase("warning");
        }
        BufferedImage drawn = ImageIO.read(picture.toFile());
        assertThat(drawn.getWidth()).isEqualTo(1_000);
        assertThat(drawn.getHeight()).isEqualTo(700);
        int[] pixels = drawn.getRGB(0, 0, drawn.getWidth(), drawn.getHeight(), null, 0, drawn.getWidth());
        assertThat(Arrays.stream(pixels).distinct().count()).as("more than an empty window").isGreaterThan(10);
        assertThat(Arrays.stream(pixels).map(rgb -> rgb >> 8 & 0xFF).average().orElseThrow()).as("dark").isLessThan(100);
    }
}
