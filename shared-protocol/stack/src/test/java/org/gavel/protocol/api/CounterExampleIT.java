package org.gavel.protocol.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README with real processes, which run its commands on a discovery port of their own. */
class CounterExampleIT {
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    private record Node(Process process, Path output) {
        void type(String line) throws IOException {
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        }

        void awaitLine(String line) {
            Eventually.USUALLY.sees(line, () -> Files.readAllLines(output), lines -> lines.contains(line));
        }
    }

    @AfterEach
    void stopNodes() throws InterruptedException {
        for (Node node : nodes) {
            node.process().destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldKeepTheCountWhenTheReaderKillsTheManager() throws IOException {
        List<String> commands = Files.readAllLines(Path.of("README.md")).stream()
                .filter(line -> line.startsWith("java "))
                .toList();
        assertThat(commands).hasSize(3);
        int port = freePort();
        Node coral = start(commands.get(0), port);
        coral.awaitLine("count 0, manager coral, ring [coral]");
        Node birch = start(commands.get(1), port);
        Node amber = start(commands.get(2), port);
        nodes.forEach(node -> node.awaitLine("count 0, manager coral, ring [amber, birch, coral]"));

        amber.type("five");
        amber.type("5");
        nodes.forEach(node -> node.awaitLine("count 5, manager coral, ring [amber, birch, coral]"));
        amber.awaitLine("Type a whole number of up to nine digits, such as 5.");

        coral.process().destroy();
        amber.awaitLine("count 5, manager birch, ring [amber, birch]");
        amber.type("2");
        birch.awaitLine("count 7, manager birch, ring [amber, birch]");
    }

    private Node start(String command, int port) throws IOException {
        List<String> words = new ArrayList<>(List.of(command.replace("\"", "").split(" ")));
        words.set(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(1, List.of("-XX:TieredStopAtLevel=1", "-Dport=" + port));
        Path output = folder.resolve(nodes.size() + ".txt");
        Node node = new Node(
                new ProcessBuilder(words)
                        .directory(new File("../.."))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
        nodes.add(node);
        return node;
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
