package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.SaleInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client reports on its own thread, so the window may look between any two of its reports. */
class EndOfSaleTest {
    private static final String SALE = "evening-1";

    private final SampleSale lots = SampleSale.waiting("silent", 1, Auctions.ME).open(1);
    private final List<AuctionListener> listeners = new ArrayList<>();
    private final BoardModel model = new BoardModel(Auctions.ME, "mika", (id, one) -> listeners.add(one));
    private AuctionListener listener;
    private long nowMs;

    @BeforeEach
    void follow() {
        tick("running");
        listener = listeners.get(0);
        listener.onSale(lots.info());
        tick("running");
    }

    private void tick(String state) {
        nowMs += 1_000;
        AuctionInfo listed = Auctions.silentSale(SALE, state, 0);
        model.tick(Auctions.view(nowMs, Auctions.market(nowMs, listed)));
    }

    private void close() {
        listener.onEvent(Auctions.event(SALE, 9, 60_000, "{\"type\":\"closed\",\"result\":\"accepted\"}"));
    }

    @Test
    void shouldTakeTheFinalStateThatFollowsTheClosingEvent() {
        close();
        tick("running");
        listener.onSale(lots.end(1, "passed").state("finished").info());
        listener.onEnd(null);
        tick("finished");

        assertThat(model.sales().get(SALE).isOver()).isTrue();
        assertThat(model.salesToLookUp()).isEmpty();
    }

    @Test
    void shouldLookUpASaleThatClosedWithoutItsFinalState() {
        close();
        listener.onEnd(null);
        tick("finished");

        assertThat(model.salesToLookUp()).containsExactly(SALE);
    }

    @Test
    void shouldLookUpASaleThatEndedWhileItWasNotFollowed() {
        listener.onEnd(new NoAnswerException("no node answers"));
        tick("finished");
        assertThat(model.salesToLookUp()).containsExactly(SALE);

        model.lookedUp(lots.end(1, "passed").state("finished").info(), nowMs);

        assertThat(model.sales().get(SALE).isOver()).isTrue();
        assertThat(model.salesToLookUp()).isEmpty();
    }

    @Test
    void shouldAskAgainUntilTheAnswerIsTheFinalState() {
        List<CompletableFuture<SaleInfo>> requests = new ArrayList<>();
        SaleLookUps lookUps = new SaleLookUps(
                model,
                id -> {
                    requests.add(new CompletableFuture<>());
                    return requests.get(requests.size() - 1);
                },
                Runnable::run,
                () -> {});
        listener.onEnd(new NoAnswerException("no node answers"));
        tick("finished");
        lookUps.tick(nowMs);
        lookUps.tick(nowMs + SaleLookUps.RETRY_MS);
        assertThat(requests).as("one request at a time").hasSize(1);

        requests.get(0).complete(lots.info());
        lookUps.tick(nowMs + SaleLookUps.RETRY_MS);
        assertThat(requests).as("a pause after an earlier state").hasSize(1);
        lookUps.tick(nowMs + 2 * SaleLookUps.RETRY_MS);
        requests.get(1).completeExceptionally(new NoAnswerException("no node answers"));
        lookUps.tick(nowMs + 3 * SaleLookUps.RETRY_MS);
        requests.get(2).complete(lots.end(1, "passed").state("finished").info());
        lookUps.tick(nowMs + 4 * SaleLookUps.RETRY_MS);

        assertThat(model.sales().get(SALE).isOver()).isTrue();
        assertThat(requests).hasSize(3);
    }
}
