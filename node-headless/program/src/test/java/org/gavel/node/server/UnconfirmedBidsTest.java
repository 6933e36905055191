package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that readers are shown only committed prices, and the further stored bids apart from them. */
@Tag("ci")
class UnconfirmedBidsTest {
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", TestProfile.size(3, 12));
    private static final String LAMP = "lamp-1";
    private static final int STEPS = 40;

    private SimulatedCluster cluster;
    private Bidder reader;
    private Running auctioneer;

    /** What a reader is shown of an auction. */
    private record Shown(long priceCents, String leader, long bids) {
        static Shown of(Standing standing) {
            return new Shown(standing.priceCents(), standing.leaderName(), standing.bids());
        }

        static Shown of(AuctionInfo info) {
            return new Shown(
                    info.bidding().priceCents(),
                    Objects.requireNonNullElse(info.bidding().leader(), ""),
                    info.bidding().bids());
        }
    }

    private Bidder begin(long seed) {
        cluster = new SimulatedCluster(seed).lasting();
        reader = cluster.bidder("reader");
        Bidder ada = cluster.bidder("Ada");
        cluster.sellLamp(6, 3_600_000, ada);
        assertThat(cluster.bid(ada, LAMP, 190_00).accepted()).isTrue();
        cluster.await("three complete replicas", () -> cluster.isWhole(LAMP), 10_000);
        auctioneer = cluster.active(LAMP);
        return ada;
    }

    private ClusterStatus status() {
        return cluster.await("a status", reader.client.status(), 20_000);
    }

    private Bidder bidWithoutFollowers(BidKind kind) {
        begin(1);
        Bidder prof = cluster.bidder("Prof");
        cluster.join(prof, LAMP);
        cluster.followers(LAMP).forEach(node -> node.host.crash());
        prof.client.say(LAMP, SaleWord.bid(kind, "", 200_00, 0));
        cluster.run(20_000);
        return prof;
    }

    @Test
    void shouldShowTheCommittedPriceAndTheStoredBidApart() {
        bidWithoutFollowers(BidKind.BID);
        ClusterStatus status = status();
        AuctionInfo lamp = status.auctions().get(0);
        Uid prof = Uid.parseHex(lamp.nodes().copies().unconfirmed().bidderId());

        assertThat(Shown.of(lamp)).isEqualTo(new Shown(190_00, "Ada", 1));
        assertThat(Tables.status(status, List.of(), Uid.NOBODY))
                .contains("1 more bid is stored but not confirmed: 200.00 by Prof.");
        assertThat(Tables.status(status, List.of(), prof))
                .anyMatch(line -> line.endsWith("by you. Your bid waits for a quorum."));
        assertThat(DataLossWarning.beforeRelease("lamp", status.auctions()))
                .contains("190.00 by Ada", "200.00 by Prof");
    }

    @Test
    void shouldNameNoAmountOfAStoredMaximum() {
        bidWithoutFollowers(BidKind.MAXIMUM);

        assertThat(status().auctions().get(0).unconfirmedSentence(""))
                .isEqualTo("1 more bid is stored but not confirmed: a bid by Prof.");
    }

    @Test
    void shouldNameTheLastStoredBidOfALoneNodeAfterAPowerCut() {
        bidWithoutFollowers(BidKind.BID);
        cluster.nodes.forEach(node -> node.host.powerOff());
        cluster.run(60_000);
        cluster.restartWithDisk(auctioneer);
        cluster.run(12_000);

        AuctionInfo lamp = status().auctions().get(0);

        assertThat(Shown.of(lamp)).isEqualTo(new Shown(190_00, "Ada", 1));
        assertThat(lamp.unconfirmedSentence("")).isEqualTo("1 more bid is stored but not confirmed: 200.00 by Prof.");
    }

    @Test
    void shouldNameTheLastBidOfALoneFollowerAfterAPowerCut() {
        Bidder ada = begin(1);
        IntStream.range(20, 60).forEach(tens -> cluster.bid(ada, LAMP, tens * 10_00L));
        Running lone = cluster.followers(LAMP).get(0);
        cluster.nodes.forEach(node -> node.host.powerOff());
        cluster.run(60_000);
        cluster.restartWithDisk(lone);
        cluster.run(12_000);

        AuctionInfo lamp = status().auctions().get(0);

        assertThat(lamp.unconfirmedSentence("")).as("%s", lamp).contains("stored but not confirmed", "590.00 by Ada");
        assertThat(lamp.bidding().bids() + lamp.nodes().copies().unconfirmed().bids())
                .isEqualTo(41);
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowOnlyCommittedPrefixesThroughPartitionsAndLostQuorums(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Bidder> bidders = List.of(begin(seed), cluster.bidder("Ben"), cluster.bidder("Cleo"));
        bidders.subList(1, 3).forEach(bidder -> cluster.join(bidder, LAMP));
        cluster.net.faults(new Faults(random.nextInt(6), 1, 1, 50_000, 3_000_000, true, 0));
        Set<Shown> committed = watchCommittedStates();
        List<String> untrue = new ArrayList<>();
        List<AuctionInfo> shown = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            disturb(random);
            // Only a maximum ends in 7 cents.
            boolean isMaximum = random.nextInt(3) == 0;
            long cents = 300_00 + step * 20_00L + (isMaximum ? 50_07 : 0);
            Bidder bidder = bidders.get(random.nextInt(bidders.size()));
            bidder.client.say(LAMP, SaleWord.bid(isMaximum ? BidKind.MAXIMUM : BidKind.BID, "", cents, 0));
            cluster.run(random.nextInt(5_000));
            (random.nextBoolean()
                            ? bidder.client.status().thenApply(ClusterStatus::auctions)
                            : reader.client.list().thenApply(AuctionList::auctions))
                    .thenAccept(auctions -> auctions.stream()
                            .filter(AuctionInfo::isReported)
                            .forEach(info -> {
                                shown.add(info);
                                if (!committed.contains(Shown.of(info))) {
                                    untrue.add(Shown.of(info) + " at " + cluster.net.nowMs());
                                }
                            }));
        }
        cluster.run(10_000);

        assertThat(untrue)
                .as("what was shown before any replica had it as committed")
                .isEmpty();
        assertThat(shown).isNotEmpty().noneMatch(info -> info.unconfirmedSentence("")
                .contains(".07 "));
    }

    /** A replica applies only committed entries. */
    private Set<Shown> watchCommittedStates() {
        Set<Shown> committed = new HashSet<>(Set.of(new Shown(40_00, "", 0)));
        cluster.net.afterStep(() -> cluster.nodes.stream()
                .map(node -> cluster.group(node, LAMP))
                .filter(Objects::nonNull)
                .forEach(replica ->
                        committed.add(Shown.of(replica.machine().state().standing()))));
        return committed;
    }

    private void disturb(SplittableRandom random) {
        Running one = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        auctioneer = Objects.requireNonNullElse(cluster.active(LAMP), one);
        switch (random.nextInt(12)) {
            case 0 ->
                cluster.net.partition(
                        List.of(auctioneer.host, one.host),
                        cluster.nodes.stream()
                                .filter(node -> node != auctioneer && node != one)
                                .map(node -> node.host)
                                .toList());
            case 1 -> cluster.followers(LAMP).forEach(node -> node.host.pause(random.nextInt(20_000)));
            case 2 -> cluster.followers(LAMP).forEach(node -> node.host.crash());
            case 3 ->
                cluster.alive().stream().filter(node -> random.nextInt(4) > 0).forEach(node -> node.host.powerOff());
            case 4, 5, 6, 7 -> {
                cluster.net.heal();
                List.copyOf(cluster.nodes).stream()
                        .filter(node -> !node.host.isAlive() && random.nextInt(4) > 0)
                        .forEach(cluster::restartWithDisk);
            }
            default -> {}
        }
    }
}
