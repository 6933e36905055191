package org.gavel.node.cli;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.ConsoleAccess;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.faults.FaultConsole;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;

/** Runs a cluster of production nodes on the test's thread. Simulated time advances only while a command waits. */
public final class SimulatedHouse {
    private static final long TIMEOUT_MS = 600_000;

    private final World world;
    private final Map<String, Uid> people = new HashMap<>();
    /** Runs for each command's client before it sends anything. */
    Consumer<SimulatedClient> onOpen = client -> {};

    public SimulatedHouse(int nodes) {
        this(new World(1).startNodes(nodes));
    }

    public SimulatedHouse(World world) {
        this(world, world::isSettled);
    }

    /** Uses a cluster that may never settle, such as one without a quorum. */
    SimulatedHouse(World world, BooleanSupplier isReady) {
        this.world = world;
        world.clientTimeoutMs(ClientSettings.TIMEOUT_MS);
        runUntil(isReady);
    }

    private void runUntil(BooleanSupplier condition) {
        if (!world.runUntil(condition, TIMEOUT_MS)) {
            throw new AssertionError("the cluster never answers: " + world.recentEvents());
        }
    }

    /** Opens a new session for the named bidder, as a separate process would. */
    public AuctionHouse open(ClientOptions options) {
        SimulatedClient client = world.newClient(
                options.as(), people.computeIfAbsent(options.as(), name -> new Uid(0xa0 + people.size())));
        // A command reads a time of day by the real clock, which its client has to share.
        client.host().jumpWallClock(System.currentTimeMillis() - client.host().wallClockMs());
        onOpen.accept(client);
        ConfinedClient house = new ConfinedClient(Runnable::run, client.client(), "this client is closed");
        return new WrappedHouse(house) {
            @Override
            public <T> CompletableFuture<T> call(HouseCall<T> call) {
                CompletableFuture<T> answer = super.call(call);
                runUntil(answer::isDone);
                return answer;
            }

            @Override
            public void close() {
                super.close();
                client.host().crash(); // The command's process exits.
            }
        }.on(HouseCall.Join.class, join -> {
            EndListener ending = new EndListener(join.listener());
            CompletableFuture<JoinResult> joined = house.join(join.auctionId(), ending);
            runUntil(() -> ending.ended || joined.isCompletedExceptionally());
            return joined;
        });
    }

    /** Opens a fault console, as a separate process would. */
    public ConsoleAccess console() {
        SimulatedHost host = world.newHost("console");
        FaultConsole console = new FaultConsole(host, ClientSettings.TIMEOUT_MS, (self, listener) -> {
            LinkLayer links = new LinkLayer(host, self, world.settings().cluster(), listener);
            host.start(links);
            return links;
        });
        return new ConsoleAccess() {
            @Override
            public <T> CompletableFuture<T> call(Function<FaultConsole, CompletableFuture<T>> work) {
                CompletableFuture<T> answer =
                        CompletableFuture.completedFuture(console).thenComposeAsync(work, host);
                runUntil(answer::isDone);
                return answer;
            }

            @Override
            public void close() {
                host.crash();
            }
        };
    }

    /** Notes the end of the event stream, which {@code join} waits for in a terminal. */
    private static final class EndListener implements AuctionListener {
        private final AuctionListener listener;
        private boolean ended;

        private EndListener(AuctionListener listener) {
            this.listener = listener;
        }

        @Override
        public void onEvent(AuctionEvent event) {
            listener.onEvent(event);
        }

        @Override
        public void onSale(SaleInfo sale) {
            listener.onSale(sale);
        }

        @Override
        public void onNotice(NoticeKind kind, String sentence) {
            listener.onNotice(kind, sentence);
        }

        @Override
        public void onEnd(ClientException failure) {
            ended = true;
            listener.onEnd(failure);
        }
    }
}
