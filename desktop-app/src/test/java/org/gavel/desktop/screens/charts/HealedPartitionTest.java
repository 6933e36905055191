package org.gavel.desktop.screens.charts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manager learns of the bids beyond a partition all at once, when the network heals. */
@Tag("release")
class HealedPartitionTest {
    private static final String LAMP = "lamp-1";

    private final WatchedWorld watched = new WatchedWorld(1);
    private final World world = watched.world();
    private final ChartsModel charts = new ChartsModel();
    private long cents = 1_000_00;

    private void bidEverySecond(SimulatedClient bidder, int seconds) {
        for (int i = 0; i < seconds; i++) {
            cents += 100_00;
            bidder.bid(LAMP, cents);
            watched.run(1_000, tick -> charts.tick(tick.view()));
        }
    }

    @ParameterizedTest(name = "{0} followers are cut off with the auctioneer")
    @ValueSource(ints = {2, 3})
    void shouldNotDrawEarlierBidsAtTheTimeOfTheHeal(int followers) {
        world.startNodes(9);
        watched.run(4_000, tick -> {});
        SimulatedClient bidder = world.newClient("mika");
        world.newClient("sela").start("lamp", 600_000);
        watched.run(2_000, tick -> {});
        bidder.join(LAMP);
        watched.pollMarket(world.newClient("app").client());
        bidEverySecond(bidder, 10);
        List<SimulatedNode> far = new ArrayList<>(world.followers(LAMP).subList(0, followers));
        far.add(world.active(LAMP));
        world.partition(
                far.stream().map(SimulatedNode::host).toList(),
                world.nodes().stream()
                        .filter(node -> !far.contains(node))
                        .map(SimulatedNode::host)
                        .toList());
        bidEverySecond(bidder, 40);
        boolean drawnMeanwhile = charts.bids().isLive();
        world.heal();
        bidEverySecond(bidder, 20);

        assertThat(charts.bids().since(0)).extracting(TimeSeries.Point::value).allMatch(rate -> rate <= 2);
        assertThat(charts.bids().last().orElseThrow().value()).isBetween(0.5, 1.5);
        assertThat(drawnMeanwhile).as("an unknown rate is not drawn as 0").isFalse();
    }
}
