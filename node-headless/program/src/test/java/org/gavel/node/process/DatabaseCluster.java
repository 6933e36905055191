package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.catalogue.postgres.TemporaryPostgres;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.protocol.identity.Uid;

/** Runs real nodes whose catalogue is in PostgreSQL. Each node's complete standard error is kept in a folder. */
final class DatabaseCluster implements AutoCloseable {
    private static final long UID_STEP = 0x0100_0000_0000_0000L;

    private final ProcessCluster cluster = new ProcessCluster();
    private final Map<String, Integer> metricsPorts = new HashMap<>();
    private final TemporaryPostgres database;
    private final Path folder;
    private final boolean inspected;

    /**
     * Prepares a cluster without nodes.
     *
     * @param inspected true if the nodes are to store their data in the folder, log in detail and serve metrics
     */
    DatabaseCluster(TemporaryPostgres database, Path folder, boolean inspected) throws IOException {
        this.database = database;
        this.folder = Files.createDirectories(folder);
        this.inspected = inspected;
    }

    ProcessCluster cluster() {
        return cluster;
    }

    /** Starts the nodes and waits until they are one ring. */
    void start(int nodes) throws Exception {
        for (int i = 0; i < nodes; i++) {
            startNode();
        }
        for (LocalNode node : cluster.processes().living()) {
            node.awaitReady(PATIENCE_MS);
        }
        cluster.awaitSettled(nodes);
    }

    /** Each node gets a lower ID than those before it, so that a replacement does not displace the manager. */
    private void startNode() throws IOException {
        int number = metricsPorts.size() + 1;
        String name = "node" + number;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            metricsPorts.put(name, free.getLocalPort());
        }
        List<String> options = new ArrayList<>(List.of("--catalogue", database.url()));
        options.addAll(
                List.of("--catalogue-password-file", database.passwordFile().toString()));
        if (inspected) {
            options.add("--verbose");
            options.addAll(List.of("--data", folder.resolve(name).toString()));
            options.addAll(List.of("--metrics", String.valueOf(metricsPorts.get(name))));
        }
        List<String> redirect = List.of(
                "sh",
                "-c",
                "exec \"$@\" 2>\"$0\"",
                folder.resolve(name + ".err").toString());
        Uid uid = new Uid((100 - number) * UID_STEP);
        cluster.processes()
                .start(new NodeLaunch(
                        redirect,
                        "loopback",
                        cluster.name(),
                        cluster.port(),
                        uid,
                        name,
                        JvmFlags.SMALL_FOOTPRINT,
                        options));
    }

    /** Kills the manager, and starts a new node to keep the cluster's size. */
    void killManager() throws Exception {
        LocalNode manager = manager();
        manager.kill();
        assertThat(manager.awaitEnd(PATIENCE_MS)).isTrue();
        startNode();
    }

    private LocalNode manager() throws InterruptedException {
        return cluster.process(cluster.watched()
                .awaitStatus(
                        status -> status.uid().equals(status.inm())
                                && cluster.processes()
                                        .byUid(Uid.parseHex(status.uid()))
                                        .isPresent(),
                        PATIENCE_MS)
                .orElseThrow(() -> new AssertionError("there is no manager: " + cluster.describe())));
    }

    /** Returns the manager's metrics. */
    String metrics() throws Exception {
        URI page = URI.create("http://127.0.0.1:" + metricsPorts.get(manager().name()) + "/metrics");
        try (InputStream in = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
