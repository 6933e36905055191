package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.NodeConfig;
import org.gavel.node.runtime.NodeOutput;
import org.gavel.node.runtime.NodeProcess;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.testing.Eventually;

/**
 * Runs a cluster with web nodes inside the test's own JVM, on real loopback sockets, which is much quicker than
 * processes. {@link Node#stop} closes a node's sockets without any notice, as a crash does. The fault {@code kill}
 * would end the JVM, so tests must not send it.
 */
public final class WebCluster implements AutoCloseable {
    /** Bounds the wait for what takes well under a second on an idle machine. */
    public static final long PATIENCE_MS = 60_000;
    /** One node is the manager, and an auction takes three. */
    public static final int NODES_FOR_ONE_SALE = 4;

    private final BindAddress bind = BindAddress.resolve("loopback");
    private final int port = NodeProcesses.freePort();
    private final String name;
    private final ClusterKey key;
    private final List<Node> nodes = new ArrayList<>();
    private final List<GavelClient> clients = new ArrayList<>();
    private final GavelClient clerk;

    /**
     * Starts nodes, of which the first ones serve the page, and waits until they list each other's addresses.
     *
     * @param key the key of a secured cluster with this name, or null
     */
    public WebCluster(String name, ClusterKey key, int nodeCount, int webNodes) throws Exception {
        this.name = name;
        this.key = key;
        for (int i = 0; i < nodeCount; i++) {
            add(i < webNodes, nodeCount);
        }
        clerk = client("clara");
        for (int i = 0; i < webNodes; i++) {
            Phone phone = phone(i);
            Eventually.USUALLY.holds(
                    "web node " + i + " lists all web nodes",
                    () -> phone.servers().size() == webNodes);
        }
        Eventually.USUALLY.holds(
                "all nodes have joined", () -> await(clerk.status()).nodes().size() == nodeCount);
    }

    /** Starts an open cluster. */
    public WebCluster(int nodeCount, int webNodes) throws Exception {
        this("web-test", null, nodeCount, webNodes);
    }

    /** Starts one more node, without waiting for it. */
    public Node add(boolean web) throws IOException {
        return add(web, nodes.size());
    }

    private Node add(boolean web, int founders) throws IOException {
        Node node = new Node("node" + nodes.size());
        NodeConfig config = new NodeConfig(
                name,
                node.name,
                null,
                new NodeConfig.Items(null, false),
                null,
                new NodeConfig.Network(bind, port, 0, List.of(), admission()),
                new NodeConfig.Storage(null, 1, true, false, Map.of()),
                new NodeConfig.Protocol(
                        ClientSettings.HEARTBEAT_MS, 2, Math.min(founders, 3), 0, true, true, true, null, Uid.NOBODY),
                new NodeConfig.Reporting(false, false, null, "test"),
                web ? new NodeConfig.Web(null, 0) : null,
                new PipedInputStream(node.lifeline));
        node.start(config);
        nodes.add(node);
        return node;
    }

    /** Each node and client has a key of its own, as it has on a machine of its own. */
    private Admission admission() {
        return Admission.to(name, key, new Operators(List.of(), key == null ? null : IdentityKey.make()), () -> {});
    }

    public Node node(int index) {
        return nodes.get(index);
    }

    /** Returns a phone without a token that talks to this node. */
    public Phone phone(int index) throws Exception {
        return new Phone(node(index).url());
    }

    /** Returns the client that starts sales and is their clerk. */
    public GavelClient clerk() {
        return clerk;
    }

    /** Returns a lot once it is as wanted in the clerk's copy, which may get a bid after the phones do. */
    public LotInfo awaitLot(String sale, String lot, Predicate<LotInfo> isWanted) {
        return Eventually.USUALLY.sees(
                "the clerk has the bids on lot " + lot,
                () -> await(clerk.sale(sale)).lot(lot),
                isWanted);
    }

    /** Opens a Java client, which is closed with the cluster. */
    public GavelClient client(String clientName) throws IOException {
        return client(clientName, new Uid(new SecureRandom().nextLong() | 1));
    }

    /** Opens a client that is the same person as all others that were opened this way under this name. */
    public GavelClient clientAs(String person) throws IOException {
        return client(person, new Uid(person.hashCode()));
    }

    private GavelClient client(String clientName, Uid bidder) throws IOException {
        ClientSettings settings =
                ClientSettings.defaults(name, bidder, clientName).withTimeoutMs(PATIENCE_MS);
        GavelClient client = GavelClient.open(bind, port, List.of(), settings, admission(), news -> {});
        clients.add(client);
        return client;
    }

    /** Starts a silent sale, whose lots are all open for an hour, and returns its ID. */
    public String startSale(List<SaleLot> lots) throws Exception {
        return startSale(new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "EUR", Steps.USUAL), lots);
    }

    /** Starts and begins a sale, and returns its ID. */
    public String startSale(SaleTerms terms, List<SaleLot> lots) throws Exception {
        String saleId = await(clerk.startSale(SaleRequest.of("evening", "Evening", terms)))
                .auctionId();
        command(saleId, SaleWord.lots(lots));
        command(saleId, SaleWord.begin());
        return saleId;
    }

    /** Sends a clerk's command, which must be accepted. */
    public BidResult command(String saleId, SaleWord command) throws Exception {
        BidResult result = await(clerk.say(saleId, command));
        assertThat(result.accepted()).as("%s: %s", command.type(), result).isTrue();
        return result;
    }

    public static <T> T await(CompletableFuture<T> answer) throws Exception {
        return answer.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() throws IOException {
        clients.forEach(GavelClient::close);
        for (Node node : nodes) {
            node.lifeline.close();
        }
        nodes.forEach(node -> node.exit.join());
    }

    /** Is one node, on threads of its own. */
    public static final class Node implements NodeOutput {
        private final String name;
        private final PipedOutputStream lifeline = new PipedOutputStream();
        private final CompletableFuture<String> url = new CompletableFuture<>();
        private final List<String> notices = new CopyOnWriteArrayList<>();
        private CompletableFuture<NodeProcess.Exit> exit;

        private Node(String name) {
            this.name = name;
        }

        private void start(NodeConfig config) {
            exit = CompletableFuture.supplyAsync(
                    new NodeProcess(config, this)::run, task -> new Thread(task, name).start());
            exit.whenComplete((reason, failure) ->
                    url.completeExceptionally(new IllegalStateException(name + " has exited: " + notices, failure)));
        }

        public String name() {
            return name;
        }

        /** Waits until the node serves the page, and returns its address. */
        public String url() throws Exception {
            return await(url);
        }

        /** Ends the node, and returns when its ports are closed. */
        public void stop() throws Exception {
            lifeline.close();
            await(exit);
        }

        @Override
        public void onReady(Uid uid, Address address) {}

        @Override
        public void onWebAddress(String address) {
            url.complete(address);
        }

        @Override
        public void onNotice(String message) {
            notices.add(message);
        }
    }
}
