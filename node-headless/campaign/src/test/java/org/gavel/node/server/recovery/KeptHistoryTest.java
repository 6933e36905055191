package org.gavel.node.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads a sale's history from a simulated event of three nodes, through all that it must survive. */
class KeptHistoryTest {

    private static final String ID = "fair-1";
    private static final HistoryQuery LAMP = HistoryQuery.of(ID, "1");

    private final World world =
            new World(1, WorldSettings.DEFAULTS.asEvent().withLasting(true).withFounders(1));
    private AuctionHouse clerk;
    private List<HistoryLine> twelve;

    @BeforeEach
    void takeTwelveBids() {
        world.startNodes(3);
        assertThat(world.runUntil(world::isSettled, 10_000)).isTrue();
        clerk = client("Clara", 1);
        await(clerk.startSale(
                SaleRequest.of("fair", "Fair", new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL))));
        say(SaleWord.lots(List.of(
                new SaleLot("1", LotTexts.of("Lamp", ""), Pricing.of("1", new Bidding(100, 100, 0, 0), 0, 0), 0))));
        say(SaleWord.begin());
        say(SaleWord.paddle(1, "Anna Berger"));
        IntStream.rangeClosed(1, 12).forEach(bid -> say(SaleWord.bid("1", bid * 100L, bid)));
        twelve = read().lines();
        assertThat(twelve).hasSize(12);
    }

    private AuctionHouse client(String name, long id) {
        SimulatedClient client = world.newClient(name, new Uid(id));
        return new ConfinedClient(client.host()::execute, client.client(), "the client is closed");
    }

    private <T> T await(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, 60_000)).isTrue();
        return call.join();
    }

    private BidResult say(SaleWord command) {
        BidResult result = await(clerk.say(ID, command));
        assertThat(result.accepted()).isTrue();
        return result;
    }

    private HistoryPage read() {
        return await(clerk.histories().all(LAMP));
    }

    private void cutPower() {
        List<SimulatedNode> nodes = world.livingNodes();
        nodes.forEach(SimulatedNode::powerOff);
        world.run(60_000);
        nodes.forEach(node -> world.restart(node, true, true));
        world.run(10_000);
    }

    private void endSale() {
        say(SaleWord.closeLots(""));
        world.run(60_000);
    }

    @Test
    void shouldSurvivePowerCutsAndTheEndWithTheTimeOfDay() {
        cutPower();
        long nowMs = world.nodes().get(0).host().wallClockMs();
        endSale();
        cutPower();

        HistoryPage page = await(client("late", 2).histories().all(LAMP));

        assertThat(page.status()).isEqualTo(HistoryPage.Status.OVER);
        assertThat(page.lines().subList(0, 12)).isEqualTo(twelve);
        assertThat(page.lines().subList(12, 14))
                .extracting(HistoryWords::what, HistoryWords::how)
                .containsExactly(tuple("bidding closed", "clerk Clara"), tuple("sold", "automatic"));
        assertThat(page.lines().get(12).atMs().orElseThrow()).isBetween(nowMs - 1_000, nowMs + 1_000);
    }

    @Test
    void shouldSurviveARestoreThatPausesTheSale() throws MalformedException {
        RestorableEvent backup = new RestorableEvent(await(clerk.eventSnapshot()));
        backup.pauseSales();

        AuctionMachine restored = new AuctionMachine();
        restored.restore(backup.storedStateOf(ID));

        assertThat(restored.state().history().lines()).containsAll(twelve);
    }

    @Test
    void shouldFollowNewBidsAndLaterStrikes() {
        HistoryPage page = await(clerk.histories().page(LAMP.limitedTo(5)));
        say(SaleWord.bid("1", 50_00, 1));
        page = await(clerk.histories().follow(page));
        assertThat(page.lines()).isEqualTo(read().lines().subList(7, 13));

        BidResult removal = say(SaleWord.removeBids(1, ""));
        page = await(clerk.histories().follow(page));

        assertThat(page.lines()).isEqualTo(read().lines().subList(7, 14));
        assertThat(removal.outcome().json()).doesNotContain("recomputed");
        assertThat(await(clerk.sale(ID)).lots().get(0).priceCents()).isEqualTo(12_00);
    }

    @Test
    void shouldSayThatAReplicaWithoutAQuorumMayBeBehind() {
        world.run(1_000);
        world.livingNodes().stream().skip(1).forEach(SimulatedNode::powerOff);
        world.run(20_000);

        assertThat(read())
                .extracting(HistoryPage::status, HistoryPage::lines)
                .containsExactly(HistoryPage.Status.PROVISIONAL, twelve);
    }

    @Test
    void shouldListALateAttemptOnceAndEraseAllNames() {
        say(SaleWord.undo("1", "Berger said so"));
        endSale();
        LateBid late = new LateBid(
                ID, "1", new HistoryLine.Person(new Uid(7), "Tom Berger", 507), HistoryLine.Source.PHONE, 99_00);
        await(clerk.histories().reportLate(late));
        await(clerk.histories().reportLate(late));
        assertThat(read().lines()).filteredOn(line -> line.kind().isRefusal()).hasSize(1);

        await(clerk.eraseNames());

        assertThat(read().lines()).hasSize(16).asString().doesNotContain("Berger", "Clara");
    }
}
