package org.gavel.node.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.StoredLogs;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.simulation.DiskImage;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares a copy of a sale with the same sale in the event, after each has taken its own commands. */
class DifferenceTest {
    private static final String ID = "fair-1";
    private static final Uid CLERK = new Uid(1);
    private static final Uid ANN = new Uid(2);
    private static final Uid BOB = new Uid(3);

    private final World world =
            new World(1, WorldSettings.DEFAULTS.asEvent().withLasting(true).withFounders(1));
    private AuctionHouse clerk;
    private AuctionHouse ann;
    private AuctionHouse bob;
    private List<Store.KeptLog> copy;
    private DiskImage before;

    @BeforeEach
    void openSale() {
        world.startNodes(1);
        assertThat(world.runUntil(world::isSettled, 10_000)).isTrue();
        connect();
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, TimeUnit.DAYS.toMillis(1), 0, 0, 0, "€", Steps.USUAL);
        await(clerk.startSale(SaleRequest.of("fair", "Fair", terms)));
        say(
                clerk,
                SaleWord.lots(List.of(new SaleLot(
                        "1", LotTexts.of("Lamp", ""), Pricing.of("1", new Bidding(100, 100, 0, 0), 0, 0), 0))));
        say(clerk, SaleWord.begin());
        say(ann, SaleWord.bid("1", 100_00, 0));
        world.run(1_000);
        before = world.nodes().get(0).host().copyDisk();
    }

    private void connect() {
        clerk = client("Clerk", CLERK);
        ann = client("Ann", ANN);
        bob = client("Bob", BOB);
    }

    private AuctionHouse client(String name, Uid uid) {
        SimulatedClient client = world.newClient(name, uid);
        return new ConfinedClient(client.host()::execute, client.client(), "the client is closed");
    }

    private <T> T await(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, 30_000)).isTrue();
        return call.join();
    }

    private void say(AuctionHouse house, SaleWord command) {
        assertThat(await(house.say(ID, command)).accepted()).as("%s", command).isTrue();
    }

    /** Keeps the logs as the copy, and takes the event back to its first bid. */
    private void loseWhatFollowed() {
        SimulatedNode node = world.nodes().get(0);
        world.clients().forEach(client -> client.host().crash());
        node.kill();
        copy = StoredLogs.of(node.host());
        node.host().restoreDisk(before);
        world.restart(node, true, true);
        connect();
    }

    private List<String> missing() throws MalformedException {
        return new Difference(copy, await(clerk.eventSnapshot()))
                .commands().stream()
                        .map(Difference.Command::line)
                        .map(line -> line.bidder().name() + " " + line.kind() + " " + line.amountCents())
                        .toList();
    }

    @Test
    void shouldFindNothingInAnEarlierCopy() throws MalformedException {
        loseWhatFollowed();
        say(bob, SaleWord.bid("1", 120_00, 0));

        assertThat(missing()).isEmpty();
    }

    @Test
    void shouldListALostUndoAndALostWithdrawal() throws MalformedException {
        say(clerk, SaleWord.undo("1", ""));
        say(clerk, SaleWord.pause());
        say(clerk, SaleWord.withdraw("1", "broken"));
        loseWhatFollowed();

        assertThat(missing()).containsExactly("Ann UNDO 10000", " COMMAND 0", " WITHDRAWN 0");
    }

    @Test
    void shouldListAPaperBidAndAMaximumOnceAndWarnOfThePaddlesNewHolder() throws MalformedException {
        await(clerk.record(await(clerk.ledger()).changes().name(47, "Noa"), ""));
        say(clerk, SaleWord.bid("1", 120_00, 47));
        say(clerk, SaleWord.maximum("1", 300_00, 48));
        loseWhatFollowed();
        copy = Stream.concat(copy.stream(), copy.stream()).toList();
        await(clerk.record(await(clerk.ledger()).changes().name(47, "Kim"), ""));

        Difference difference = new Difference(copy, await(clerk.eventSnapshot()));

        assertThat(difference.commands())
                .extracting(
                        one -> one.line().bidder().label() + " " + one.line().amountCents())
                .containsExactly("Noa (47) 12000", "paddle 48 30000");
        assertThat(difference.otherHolders()).containsExactly(new Difference.OtherHolder(47, "Noa", "Kim"));
    }

    @Test
    void shouldFindNothingOnceTheSaleHasEnded() throws MalformedException {
        say(bob, SaleWord.maximum("1", 300_00, 0));
        copy = StoredLogs.of(world.nodes().get(0).host());
        say(clerk, SaleWord.closeLots(""));
        world.run(40_000);

        assertThat(missing()).isEmpty();
    }

    @Test
    void shouldListALostChangeOfTheDirectory() throws MalformedException {
        await(clerk.setPictures(ID, Map.of("1", "a".repeat(32))));
        loseWhatFollowed();

        assertThat(new Difference(copy, await(clerk.eventSnapshot())).requests().values())
                .singleElement()
                .isInstanceOf(EventStateCommand.Web.class);
    }

    private List<Store.KeptLog> ringAsSnapshot() throws MalformedException {
        Store.Recovered log = copy.stream()
                .filter(kept -> kept.group() == Links.RING_GROUP)
                .findFirst()
                .orElseThrow()
                .log();
        SnapshotImage end = ReplayedLog.replay(log, new RingState(), (entry, outcome) -> {})
                .orElseThrow()
                .end();
        return List.of(new Store.KeptLog(
                Links.RING_GROUP,
                new Store.Recovered(
                        log.promisedEpoch(),
                        log.logId(),
                        end.index(),
                        end.index(),
                        end.encode(),
                        end.index() + 1,
                        List.of())));
    }

    private Collection<RingCommand> missingRequests(List<Store.KeptLog> logs) throws MalformedException {
        return new Difference(logs, await(clerk.eventSnapshot())).requests().values();
    }

    @Test
    void shouldListABlockInASnapshotOnce() throws MalformedException {
        await(clerk.block(47, true));
        loseWhatFollowed();

        assertThat(missingRequests(ringAsSnapshot()))
                .map(request -> ((EventStateCommand.Web) request).change())
                .containsExactly(new WebChange.Block(47, true));
        assertThat(missingRequests(
                        Stream.concat(ringAsSnapshot().stream(), copy.stream()).toList()))
                .hasSize(1);
    }

    @Test
    void shouldNotListABlockThatTheEventHasLifted() throws MalformedException {
        await(clerk.block(47, true));
        copy = StoredLogs.of(world.nodes().get(0).host());
        await(clerk.block(47, false));

        assertThat(missingRequests(ringAsSnapshot())).isEmpty();
    }

    @Test
    void shouldListAnErasureInASnapshot() throws MalformedException {
        say(clerk, SaleWord.closeLots(""));
        world.run(40_000);
        await(clerk.eraseNames());
        loseWhatFollowed();

        assertThat(missingRequests(ringAsSnapshot())).singleElement().isInstanceOf(ClusterCommand.Erase.class);
    }

    @Test
    void shouldListEveryLostBid() throws MalformedException {
        say(bob, SaleWord.bid("1", 120_00, 0));
        say(ann, SaleWord.bid("1", 150_00, 0));
        loseWhatFollowed();

        assertThat(missing()).containsExactly("Bob BID 12000", "Ann BID 15000");
    }

    @Test
    void shouldListALostBidOfAGuestWhoHasBidLowerSince() throws MalformedException {
        say(bob, SaleWord.bid("1", 150_00, 0));
        loseWhatFollowed();
        say(bob, SaleWord.bid("1", 120_00, 0));

        assertThat(missing()).containsExactly("Bob BID 15000");
    }

    @Test
    void shouldListALostMaximumAfterAnotherGuestHasWon() throws MalformedException {
        say(ann, SaleWord.maximum("1", 500_00, 0));
        loseWhatFollowed();
        say(bob, SaleWord.bid("1", 120_00, 0));
        say(clerk, SaleWord.closeLots("1"));
        world.run(5_000);

        assertThat(missing()).containsExactly("Ann MAXIMUM 50000");
    }
}
