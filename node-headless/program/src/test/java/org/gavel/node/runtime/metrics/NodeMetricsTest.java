package org.gavel.node.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.DurableState;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries a real single-node cluster as Prometheus and a service manager would. */
class NodeMetricsTest {
    private static final String CLUSTER = "measured";
    private static final long TIMEOUT_S = 60;
    private static final Pattern METRIC = Pattern.compile("gavel_[a-z_]+");
    /** Matches names with a unit that is not a Prometheus base unit. */
    private static final Pattern OTHER_UNIT =
            Pattern.compile(".*_(ms|milliseconds|micros|minutes|hours|kb|kilobytes|mb|percent).*");

    @TempDir
    private Path disk;

    private final HttpClient client = HttpClient.newHttpClient();
    private final CountDownLatch joined = new CountDownLatch(1);
    private NodeMetrics metrics;
    private FileStore store;
    private UdpHost host;
    private ServerNode node;

    @BeforeEach
    void createNode() throws IOException {
        metrics = NodeMetrics.open(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
        host = UdpHost.open(
                UdpHostSettings.of(BindAddress.resolve("loopback"), NodeProcesses.freePort()),
                new DurableState(
                        thread -> store = FileStore.open(disk, null, Fsync.SYSTEM, thread, damage -> {}, failure -> {}),
                        1));
        NodeSettings settings = new NodeSettings(
                CLUSTER,
                new Uid(42),
                1,
                "amber",
                host.process(),
                NodeSettings.HEARTBEAT_MS,
                2,
                3,
                0,
                false,
                true,
                true,
                null,
                false);
        node = new ServerNode(settings, host, ItemCatalogue.samples().items(), sentence -> {});
        metrics.start(host, node, CLUSTER, "1.0");
        host.traceTo(this::onTrace, false);
    }

    private void onTrace(TraceEvent event) {
        metrics.onTrace(event);
        if (event.kind().equals("joined")) {
            joined.countDown();
        }
    }

    @AfterEach
    void tearDown() throws IOException {
        metrics.close();
        host.close();
        store.close();
    }

    private void startTheNode() {
        host.start(node.receiver());
        host.execute(node::start);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(metrics.url()).resolve(path)).build(), BodyHandlers.ofString());
    }

    @Test
    void shouldBeReadyOnceItsRingHasAManager() throws Exception {
        startTheNode();
        assertThat(get("/healthz").statusCode()).isEqualTo(200);
        HttpResponse<String> early = get("/readyz");
        assertThat(early.statusCode()).isEqualTo(503);
        assertThat(early.body()).isEqualTo("this node is searching for its ring\n");

        assertThat(joined.await(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();

        assertThat(get("/readyz").body()).isEqualTo("ok\n");
        assertThat(get("/metrics").body())
                .contains(
                        "gavel_node_info{cluster=\"measured\",name=\"amber\",uid=\"000000000000002a\",version=\"1.0\"} 1",
                        "gavel_node_duty{duty=\"inm\"} 1",
                        "gavel_leaderships_total{group=\"ring\"} 1",
                        "gavel_ring_members 1")
                .doesNotContain("gavel_disk_force_seconds_count 0\n");
    }

    /** The node's thread is not running, as if it were frozen or in an endless loop. */
    @Test
    void shouldNotBeHealthyWhileTheNodeDoesNotAnswer() throws Exception {
        assertThat(get("/healthz").statusCode()).isEqualTo(503);
        assertThat(get("/elsewhere").statusCode()).isEqualTo(404);
    }

    /** These are the rules that {@code promtool check metrics} applies. */
    @Test
    void shouldNameAndExplainEachMetricAsPrometheusAdvises() throws Exception {
        startTheNode();
        List<String> lines = get("/metrics").body().lines().toList();
        Set<String> explained = lines.stream()
                .filter(line -> line.matches("# HELP \\S+ \\S.*"))
                .map(line -> line.split(" ")[2])
                .collect(Collectors.toSet());

        for (String line :
                lines.stream().filter(line -> line.startsWith("# TYPE ")).toList()) {
            String name = line.split(" ")[2];
            assertThat(explained).contains(name);
            assertThat(name).matches(METRIC).doesNotMatch(OTHER_UNIT);
            assertThat(name.endsWith("_total")).as(line).isEqualTo(line.endsWith(" counter"));
            assertThat(name.endsWith("_seconds")).as(line).isEqualTo(line.endsWith(" histogram"));
        }
        assertThat(lines.stream()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.substring(0, line.lastIndexOf(' '))))
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldServeEveryMetricOfTheDashboard() throws Exception {
        startTheNode();
        Set<String> served = get("/metrics")
                .body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]")[0])
                .collect(Collectors.toSet());
        Path file = Path.of("../../docs/grafana.json");
        JsonObject dashboard = JsonParser.parseString(Files.readString(file)).getAsJsonObject();

        Set<String> shown = new TreeSet<>();
        for (JsonElement panel : dashboard.getAsJsonArray("panels")) {
            for (JsonElement target : panel.getAsJsonObject().getAsJsonArray("targets")) {
                METRIC.matcher(target.getAsJsonObject().get("expr").getAsString())
                        .results()
                        .map(MatchResult::group)
                        .forEach(shown::add);
            }
        }

        assertThat(shown).hasSizeGreaterThan(10);
        assertThat(served).containsAll(shown);
    }

    @Test
    void shouldReportAPortInUse() {
        URI taken = URI.create(metrics.url());
        assertThatThrownBy(() -> NodeMetrics.open(new InetSocketAddress(taken.getHost(), taken.getPort())))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot serve metrics at 127.0.0.1:" + taken.getPort())
                .hasMessageEndingWith("; give --metrics another port");
    }
}
