package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a client knows of a single auction from its own replica. */
class QuoteTest {
    private static final Uid MIKA = new Uid(0x77);
    private static final Uid NOA = new Uid(0xaa);
    private static final Uid SELLER = new Uid(0x11);

    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(2));
    private final FakeHouse house = new FakeHouse(network);
    private final FakeHouse.Node first = house.node("amber").manages().leads();
    private final TestClient mika = new TestClient(network, "mika");
    private final AuctionState state = new AuctionState();

    /** The auction ends after a second, which is the time of the log's eleventh entry. */
    @BeforeEach
    void open() {
        Item lamp = Item.of("lamp", "Lamp", null, 1_000, 500, null);
        house.append(
                state,
                Uid.NOBODY,
                AuctionCommand.open(new AuctionTerms(FakeHouse.AUCTION, lamp, SELLER, "sam", 1_000, 0)));
        house.snapshot = () -> state.snapshot().toJson();
    }

    private Quote quote() {
        return mika.get(mika.call(c -> c.quote(FakeHouse.AUCTION)));
    }

    private void deliver(Runnable append) {
        first.host.execute(() -> {
            append.run();
            first.deliver(house.log.size());
        });
        network.run(100);
    }

    private void happens(Uid sender, byte[] command) {
        deliver(() -> house.append(state, sender, command));
    }

    private List<SaleInfo> watch(boolean asSale) {
        List<SaleInfo> seen = new ArrayList<>();
        mika.get(mika.call(c -> {
            c.watch(FakeHouse.AUCTION, new AuctionListener() {
                @Override
                public void onEvent(AuctionEvent event) {}

                @Override
                public void onSale(SaleInfo sale) {
                    seen.add(sale);
                }

                @Override
                public boolean seesAuctionAsSale() {
                    return asSale;
                }
            });
            return c.quote(FakeHouse.AUCTION);
        }));
        return seen;
    }

    @Test
    void shouldReturnTheLatestPriceWithoutJoining() {
        assertThat(quote()).as("from the snapshot").isEqualTo(new Quote(1_000, 1_000, false, null, null));
        happens(NOA, AuctionCommand.bid(5_000, null));
        assertThat(quote()).isEqualTo(new Quote(5_000, 5_500, false, null, null));
        happens(MIKA, AuctionCommand.bid(5_500, null));
        assertThat(quote()).isEqualTo(new Quote(5_500, 6_000, true, null, null));
        deliver(house::appendEmpty);
        assertThat(quote()).isEqualTo(new Quote(5_500, 6_000, true, null, null));
        assertThat(house.log).as("nothing was asked of the auction").hasSize(4);
    }

    @Test
    void shouldShowASingleAuctionAsASaleOnlyToListenersThatAskForIt() {
        List<SaleInfo> plain = watch(false);
        List<SaleInfo> asSale = watch(true);
        happens(MIKA, SaleWord.maximum("", 9_000, 0).toBytes());

        assertThat(plain).isEmpty();
        SaleInfo sale = asSale.get(asSale.size() - 1);
        assertThat(sale.desk().clerks()).containsExactly(SELLER.toString());
        assertThat(sale.lots()).hasSize(1);
        assertThat(sale.quote(sale.inFront())).isEqualTo(new Quote(1_000, 1_500, true, 9_000L, null));
    }

    @Test
    void shouldLearnTheTermsFromTheOpeningIfItAttachedEarlier() {
        house.log.clear();
        house.outcomes.clear();
        state.restore(new AuctionState().snapshot());
        List<SaleInfo> seen = watch(true);
        assertThat(seen).isEmpty();

        deliver(this::open);

        assertThat(seen.get(0).desk().clerks()).containsExactly(SELLER.toString());
        assertThat(seen.get(0).terms().steps().above(0)).isEqualTo(500);
    }

    @Test
    void shouldReloadAReplicaThatDiffersFromTheNodes() {
        quote();
        deliver(() -> {
            house.append(state, NOA, AuctionCommand.bid(5_000, null));
            house.outcomes.set(1, house.outcomes.get(1).replace("5000", "5001"));
        });

        assertThat(first.got)
                .filteredOn(AuctionMessage.Attach.class::isInstance)
                .hasSize(2);
        assertThat(quote()).isEqualTo(new Quote(5_000, 5_500, false, null, null));
    }

    @Test
    void shouldSendTheCurrentStateToLateListeners() {
        house.append(state, MIKA, AuctionCommand.bid(5_000, null));
        quote();
        mika.get(mika.join());
        network.run(100);
        assertThat(mika.types()).startsWith("snapshot");
    }

    @Test
    void shouldKnowNothingOfAnAuctionThatIsOver() {
        quote();
        while (!state.phase().isOver()) {
            happens(Uid.NOBODY, AuctionCommand.close());
        }
        assertThat(quote()).isEqualTo(Quote.UNKNOWN);
    }

    @Test
    void shouldFailLikeABidWhereThereIsNoSuchAuction() {
        assertThat(mika.failure(mika.call(c -> c.quote("lmap-3")))).isInstanceOf(RefusedException.class);
    }
}
