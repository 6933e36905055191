package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.monitor.TracedDelivery;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows an auctioneer's multicast from the simulated network to the app's model and its Timeline. */
class DrawnDeliveriesTest {
    private final WatchedWorld watched = new WatchedWorld(142);
    private final World world = watched.world();
    private final List<TraceEvent> events = new ArrayList<>();
    private String auction;
    private long cents = 100_00;

    @BeforeEach
    void startAuction() {
        world.startNodes(5);
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        CompletableFuture<StartResult> started = world.newClient("Seller").start("lamp", 60_000);
        run(3_000);
        auction = started.join().auctionId();
    }

    @Test
    void shouldDrawAnArrowToEveryClientAndReportWhatEachHas() {
        SimulatedClient anna = join("Anna");
        join("Ben");
        world.newClient("Cleo").client().watch(auction, event -> {});
        run(1_000);
        events.clear();

        long index = bid(anna);

        assertThat(diagram().arrows())
                .filteredOn(arrow -> arrow.from().entry().is(TraceKind.DELIVERED_SENT))
                .extracting(arrow -> arrow.to().entry().client())
                .containsExactlyInAnyOrder("Anna", "Ben", "Cleo");
        assertThat(bidders().rows())
                .extracting(row -> row.name() + " " + row.part() + " " + row.acknowledged())
                .containsExactly("Anna BIDDER " + index, "Ben BIDDER " + index, "Cleo WATCHER " + index);
        assertThat(of(TraceKind.DELIVERY_ACKNOWLEDGED))
                .extracting(TraceEvent::peer)
                .containsExactlyInAnyOrderElementsOf(
                        bidders().rows().stream().map(AuctionBidders.Row::uid).toList());
    }

    @Test
    void shouldDrawEachLossAndItsResendAndKeepTheOrder() {
        List<SimulatedClient> clients = List.of(join("Anna"), join("Ben"));
        List<Long> heldBack = new ArrayList<>();
        clients.get(0).client().onHeldBack(entry -> heldBack.add(entry.index()));
        loseToBidders();
        events.clear();

        for (int i = 0; i < 20; i++) {
            clients.get(i % 2).bid(auction, cents += 10_00);
            run(300);
        }
        run(8_000);

        List<SpaceTimeDiagram.Arrow> arrows = diagram().arrows();
        assertThat(arrows)
                .filteredOn(SpaceTimeDiagram.Arrow::isLost)
                .hasSize((int) events.stream()
                        .filter(event -> TracedDelivery.of(event).lost())
                        .count())
                .hasSizeGreaterThan(5)
                .allMatch(arrow -> arrow.to() == null);
        assertThat(arrows)
                .anyMatch(arrow -> arrow.from().entry().is(TraceKind.DELIVERED_REPAIRED) && arrow.to() != null);
        assertThat(heldBack).isNotEmpty();
        for (AuctionBidders.Row row : bidders().rows()) {
            assertThat(row.resent()).isNotEmpty();
            assertThat(of(TraceKind.DELIVERY_ACKNOWLEDGED))
                    .filteredOn(event -> event.peer().equals(row.uid()))
                    .extracting(event -> event.entry().index())
                    .hasSizeGreaterThanOrEqualTo(20)
                    .endsWith(row.acknowledged())
                    .isSorted();
        }
    }

    @Test
    void shouldSeeTheLastAcknowledgementOfAClientThatClosesAtOnce() {
        SimulatedClient terminal = world.newClient("Ben");
        terminal.bid(auction, cents).thenRun(() -> {
            terminal.client().close();
            terminal.host().atFlush(terminal.host()::crash);
        });
        run(500);

        assertThat(of(TraceKind.DELIVERY_ACKNOWLEDGED)).hasSize(2);
        assertThat(bidders().rows()).isEmpty();
        bid(join("Anna"));
        assertThat(of(TraceKind.DELIVERED_REPAIRED)).isEmpty();
    }

    @Test
    void shouldGiveOneRowToAnAppThatHasWatchedBeforeItsUserGaveAName() {
        Uid anna = new Uid(7);
        world.newClient("", anna).client().watch(auction, event -> {});
        run(500);

        bid(world.newClient("Anna", anna));

        assertThat(bidders().rows()).extracting(AuctionBidders.Row::name).containsExactly("Anna");
        assertThat(of(TraceKind.DELIVERED_SENT))
                .extracting(TraceEvent::peerName)
                .containsOnly("Anna");
    }

    @Test
    void shouldFollowAnEntryOnlyToItsSenderInACrowd() {
        List<SimulatedClient> clients =
                IntStream.range(0, 12).mapToObj(i -> join("Student " + i)).toList();
        events.clear();

        bid(clients.get(11));
        run(2_000);

        assertThat(of(TraceKind.DELIVERED_SENT))
                .extracting(TraceEvent::peerName)
                .containsExactly("Student 11");
        assertThat(bidders().rows()).hasSize(DeliveryReport.CLIENTS_MAX);
        assertThat(bidders().crowd()).isEqualTo(4);
    }

    @Test
    void shouldTraceTheClosingEntryToEveryBidder() {
        join("Anna");
        join("Ben");
        events.clear();

        run(60_000);

        assertThat(of(TraceKind.DELIVERY_ACKNOWLEDGED))
                .extracting(TraceEvent::peerName)
                .containsExactlyInAnyOrder("Anna", "Ben");
    }

    private void loseToBidders() {
        Uid auctioneer = world.active(auction).uid();
        world.active(auction)
                .inject(FaultPlans.lossToBidders(List.of(auctioneer), 40, 6_000).get(auctioneer));
        run(100);
    }

    private SimulatedClient join(String name) {
        SimulatedClient client = world.newClient(name);
        client.join(auction);
        run(500);
        return client;
    }

    private long bid(SimulatedClient client) {
        client.bid(auction, cents += 10_00);
        run(500);
        return of(TraceKind.SUBMIT_RECEIVED).get(0).entry().index();
    }

    private void run(long ms) {
        watched.run(ms, tick -> events.addAll(tick.events()));
    }

    private List<TraceEvent> of(TraceKind kind) {
        return events.stream().filter(event -> event.is(kind)).toList();
    }

    private AuctionBidders bidders() {
        return AuctionBidders.of(watched.view(), auction);
    }

    private SpaceTimeDiagram diagram() {
        TimelineModel model = new TimelineModel();
        model.add(events);
        model.update();
        return model.diagram();
    }
}
