package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.node.web.Phone.API;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.web.EventStream;
import org.gavel.node.web.Phone;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real jar as a node, with and without {@code --web}. */
@Tag("release")
class WebNodeIT {
    private static final String WEB = "web url=";

    @TempDir
    Path folder;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroy();
            ProcessCluster.exitCode(process);
        }
    }

    private Process start(JvmLauncher program, List<String> jvmFlags, String options) throws IOException {
        List<String> flags = new ArrayList<>(JvmFlags.SMALL_FOOTPRINT);
        flags.addAll(jvmFlags);
        return startWithOnly(program, flags, options);
    }

    private Process startWithOnly(JvmLauncher program, List<String> flags, String options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(("node " + options).split(" ")));
        Path settings = folder.resolve("config");
        arguments.addAll(List.of("--config", Files.exists(settings) ? settings.toString() : "none"));
        Process process = new ProcessBuilder(program.command(ProcessCluster.withHome(folder, flags), arguments))
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    private List<String> awaitUrls(int count) throws Exception {
        String expected = "(?s)(.*?" + WEB + "\\S+\\R){" + count + "}";
        Eventually.USUALLY.holds(
                "the web addresses are printed", () -> read("out").matches(expected));
        return read("out")
                .lines()
                .filter(line -> line.startsWith(WEB))
                .map(line -> line.substring(WEB.length()))
                .toList();
    }

    @Test
    void shouldLoadNoWebCodeWithoutTheOption() throws Exception {
        start(ProcessCluster.program(), List.of("-verbose:class"), "--port " + NodeProcesses.freePort());
        Eventually.USUALLY.holds("the node is the manager", () -> read("err").contains("this node is the manager"));

        assertThat(read("out"))
                .contains("org.gavel.node.server.ServerNode")
                .doesNotContain(WEB, "org.gavel.node.web.", "org.eclipse.jetty", "io.nayuki", "net.coobird")
                .doesNotContain("javax.imageio", "java.awt");
    }

    @Test
    void shouldShrinkTheHeapOfALoneWebNodeBeforeItJoins() throws Exception {
        assertThat(startWithCollectorLog("-Xshare:auto"))
                .containsPattern("(?s)System.gc\\V*M\\(\\d\\dM\\).*ready uid=");
    }

    @Test
    void shouldLeaveTheHeapToWhoeverHasTunedIt() throws Exception {
        assertThat(startWithCollectorLog("-Xms200m")).contains("Using G1").doesNotContain("System.gc");
    }

    /** Returns the output of a web node that has the collector of a large machine. */
    private String startWithCollectorLog(String flag) throws Exception {
        List<String> flags = List.of("-XX:+AlwaysActAsServerClassMachine", "-Xlog:gc", flag);
        startWithOnly(ProcessCluster.program(), flags, "--web 0 --port " + NodeProcesses.freePort());
        Eventually.USUALLY.holds("the page is served", () -> read("out").contains(WEB));
        return read("out");
    }

    @Test
    void shouldServeFromMemoryWhenTheSettingsAskForIt() throws Exception {
        Path jar = Files.copy(Path.of(System.getProperty("gavel.nodeJar")), folder.resolve("gavel-node.jar"));
        Files.writeString(folder.resolve("config"), "web = 0\n");
        Process node =
                start(JvmLauncher.of(jar.toString()), List.of(), "--founders 1 --port " + NodeProcesses.freePort());
        String url = awaitUrls(1).get(0);
        Files.write(jar, new byte[1]);
        Phone phone = new Phone(url).with("Accept-Encoding", "gzip");
        Eventually.USUALLY.holds("the node lists itself", () -> phone.servers().equals(List.of(url)));

        assertThat(read("out")).matches("ready uid=\\w+ address=\\S+\\Rweb url=http://127.0.0.1:\\d+\\R");
        assertThat(phone.get("/").text()).contains("<html");
        assertThat(phone.get("/" + "x".repeat(9_000)).problem()).isEqualTo("414 uri-too-long");
        try (EventStream stream = phone.checkIn("Anna").events(API + "/events")) {
            assertThat(stream.await("me").get("name").getAsString()).isEqualTo("Anna");
            node.destroy();
            assertThat(ProcessCluster.exitCode(node)).isEqualTo(OS.WINDOWS.isCurrentOs() ? 1 : 143);
        }
        assertThat(read("err")).doesNotContain("WARN", "Exception", "Error");
    }

    @Test
    void shouldExplainABusyPortBeforeItJoins() throws Exception {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String options = "--web " + busy.getLocalPort() + " --port " + NodeProcesses.freePort();

            assertThat(ProcessCluster.exitCode(start(ProcessCluster.program(), List.of(), options)))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(read("out")).isEmpty();
            assertThat(read("err")).contains("127.0.0.1:" + busy.getLocalPort(), "give --web another port");
        }
    }

    @Test
    void shouldServeOnEachNodeOfAMachineAndTellPhonesOfAnIsolation() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            String options = "--nodes 3 --name amber --web 0 --cluster " + cluster.name() + " --port " + cluster.port();
            start(ProcessCluster.program(), List.of(), options);
            List<String> urls = awaitUrls(3);
            Phone phone = new Phone(urls.get(0));
            Eventually.USUALLY.holds(
                    "all nodes are listed", () -> phone.servers().containsAll(urls));

            await(cluster.client("olga").fault("amber", "isolate", TimeUnit.MINUTES.toMillis(10)));
            try (EventStream stream = phone.events(API + "/events")) {
                stream.await("beat", beat -> !beat.get("connected").getAsBoolean());
            }
        }
    }

    @Test
    void shouldFollowItsMachineToAnotherAddress() throws Exception {
        try (VirtualLan lan = VirtualLan.orSkip(folder)) {
            lan.machine(1, "10.77.0.1");
            VirtualLan.Running node = lan.start(1, List.of(), "node --bind lan --open --founders 1 --web 8080");
            awaitAnswerAt(lan, "http://10.77.0.1:8080");
            lan.address(1, "10.77.0.9");
            awaitAnswerAt(lan, "http://10.77.0.9:8080");

            lan.awaitOutput(node, WEB + "http://10.77.0.9:8080");
        }
    }

    /** The command prints only an address that the ring lists and that answers. */
    private static void awaitAnswerAt(VirtualLan lan, String url) throws Exception {
        Eventually.USUALLY.holds(
                url + " is announced",
                () -> lan.run(1, "web-address --bind lan --json").out().contains(url));
    }
}
